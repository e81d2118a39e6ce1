import { PermanentError } from 'goethe/core'
import { type Ledger, bookings } from './events.ts'

/** Posts events to `url`, at least once. The receiver knows a repetition by its key. */
export function startWebhooks(log: Ledger, url: string) {
  const consumer = log.consumer('ledger', 'webhooks', {
    match: { types: [...bookings, 'HoldExpired', 'OrderBounced'] },
  })
  const running = consumer.run(async ({ id, type, time, data }) => {
    const { ok, status, body } = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': String(id) },
      body: JSON.stringify({ type, time, ...data }),
      redirect: 'manual',
      signal: AbortSignal.timeout(10_000),
    })
    await body?.cancel()
    if (ok) return
    const message = `The receiver answered ${status}`
    const canRetryHelp = status >= 500 || status === 408 || status === 429
    throw canRetryHelp ? new Error(message) : new PermanentError(message)
  })
  return { consumer, running }
}
