// Publishes the topic `orders` of one tenant to NATS JetStream. Run it under a supervisor that restarts it.
import { jetstream, jetstreamManager } from '@nats-io/jetstream'
import { connect, headers, nanos } from '@nats-io/transport-node'
import { openPostgresLog } from 'goethe/postgres'

const { TENANT: tenant = '', DATABASE_URL: database, NATS_URL: servers } = process.env
// The name becomes a part of a subject, where dots, spaces and wildcards have a meaning.
if (!/^[\w-]+$/.test(tenant) || !database || !servers) {
  console.error(
    'Usage: TENANT=acme DATABASE_URL=postgres://… NATS_URL=nats://HOST:4222 node relay.mjs',
  )
  process.exit(2)
}

const nats = await connect({ servers, maxReconnectAttempts: -1, reconnectTimeWait: 500 })
// The client gives up after some errors, such as a refused login. No later publish could succeed.
void nats.closed().then((error) => {
  if (error) throw error
})
const hourMs = 3_600_000
const manager = await jetstreamManager(nats)
await manager.streams.add({
  name: 'orders',
  subjects: ['orders.*'],
  duplicate_window: nanos(hourMs), // must outlast an outage of the relay or the broker
  max_age: nanos(7 * 24 * hourMs),
})
const broker = jetstream(nats)
const options = { schema: tenant, createSchema: false, requireSameLog: true }
const log = await openPostgresLog(database, options)
log.on('error', (error) => console.error(error.message))

//#region
// It has no `maxAttempts`, because later events would overtake a dead letter.
const worker = log.consumer('orders', 'relay', { hold: true, orderBy: 'order' })
process.once('SIGTERM', () => void worker.close({ timeoutMs: 20_000 }))

await worker.run(
  async (event) => {
    if (event.redacted) return
    // Two logs can have the same id, so the message id also names the tenant.
    const message = { msgID: `${tenant}:${event.id}`, headers: headersOf(event) }
    await broker.publish(`orders.${tenant}`, event.payload, message) // waits for the broker's ack
  },
  { concurrency: 64 },
)
//#endregion
await log.close()
await nats.close()

/** @param {import('goethe/core').LogEvent} event */
function headersOf({ type, tags }) {
  const all = headers()
  if (type !== undefined) all.set('Event-Type', type)
  all.set('Event-Tags', JSON.stringify(tags))
  return all
}
