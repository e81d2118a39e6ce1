//#region
import { once } from 'node:events'
import { stopping } from './open-log.mjs'

/**
 * Sends all events of a topic, and then each new one, as lines of JSON.
 *
 * @param {import('goethe/core').EventLogApi} log
 * @param {string} topic
 * @param {import('node:http').ServerResponse} response
 */
export async function sendLive(log, topic, response) {
  const gone = new AbortController()
  response.once('close', () => gone.abort())
  const signal = AbortSignal.any([gone.signal, stopping.signal])
  response.flushHeaders()
  try {
    for await (const event of log.read(topic, { follow: true, signal })) {
      const hasRoom = response.write(`${JSON.stringify(event)}\n`)
      if (!hasRoom) await once(response, 'drain', { signal })
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
  response.end()
}
//#endregion
