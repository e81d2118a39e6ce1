import { toEventStream } from 'goethe/event-stream'
import { openLog, stopping } from '../../../open-log.mjs'

/** @param {Request} request */
export async function GET(request) {
  const lastId = request.headers.get('last-event-id')
  const log = await openLog()
  const after = lastId ? BigInt(lastId) : ((await log.seek('orders', 'end'))?.id ?? 0n)
  const events = log.read('orders', { from: { after }, follow: true, signal: stopping.signal })
  const headers = { 'content-type': 'text/event-stream', 'cache-control': 'no-store, no-transform' }
  return new Response(toEventStream(events, { beginsAfter: after }), { headers })
}
