import { Webhook } from 'standardwebhooks'

/**
 * Sends one signed webhook, and throws unless the merchant accepts it.
 *
 * @param {{ url: string, secret: string }} merchant
 * @param {import('goethe/core').LogEvent} event
 * @param {AbortSignal} signal
 */
export async function post({ url, secret }, event, signal) {
  //#region
  const [id, now] = [String(event.id), new Date()]
  const body = JSON.stringify({ type: event.type, timestamp: event.time, data: event.data })
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id, // the same in each attempt, so the merchant can skip a repetition
    'webhook-timestamp': String(Math.floor(now.getTime() / 1000)),
    'webhook-signature': new Webhook(secret).sign(id, now, body),
  }
  const response = await fetch(url, { method: 'POST', headers, body, signal, redirect: 'error' })
  await response.body?.cancel()
  if (!response.ok) throw new Error(`The merchant responded with ${response.status}`)
  //#endregion
}
