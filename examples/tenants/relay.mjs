// Publishes the topic `orders` of one tenant to NATS JetStream. Run it under a supervisor that restarts it.
import { JetStreamApiCodes, jetstream, jetstreamManager } from '@nats-io/jetstream'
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
const { streams } = await jetstreamManager(nats)
/** @type {Promise<void> | undefined} */
let ensuring
await ensureStream()
const broker = jetstream(nats)
const options = { schema: tenant, createSchema: false }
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
    const message = { headers: headersOf(`${tenant}:${event.id}`, event) }
    try {
      await broker.publish(`orders.${tenant}`, event.payload, message) // waits for the broker's ack
    } catch (error) {
      // The broker may have come back without its stream.
      await ensureStream().catch(console.error)
      throw error
    }
  },
  { concurrency: 64 },
)
//#endregion
await log.close()
await nats.close()

/** Handlers that fail together share one request. */
function ensureStream() {
  return (ensuring ??= addMissingStream().finally(() => (ensuring = undefined)))
}

/** An operator may have changed the stream, and the broker then refuses to add it again. */
async function addMissingStream() {
  const stream = await streams.info('orders').catch((error) => {
    if (error.code !== JetStreamApiCodes.StreamNotFound) throw error
  })
  if (stream) return
  const hourMs = 3_600_000
  await streams.add({
    name: 'orders',
    subjects: ['orders.*'],
    duplicate_window: nanos(hourMs), // must outlast an outage of the relay or the broker
    max_age: nanos(7 * 24 * hourMs),
  })
  console.error("Added the stream 'orders'. If the broker has lost it, rewind the relays.")
}

/**
 * @param {string} messageId
 * @param {import('goethe/core').LogEvent} event
 */
function headersOf(messageId, { type, tags }) {
  const all = headers()
  // The id must come first, because NATS 2.9 looks for its name only once, also in the values.
  all.set('Nats-Msg-Id', messageId)
  if (type !== undefined) all.set('Event-Type', type)
  all.set('Event-Tags', JSON.stringify(tags))
  return all
}
