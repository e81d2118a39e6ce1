// What docs/reference/platforms.md promises for Node.js, Bun and Deno. The arguments are the gRPC and HTTP
// addresses of a server that runs on Node.js.
import assert from 'node:assert/strict'
import { openLog, readConfig, startServer } from 'goethe'
import { connect } from 'goethe/client'
import { EventLog } from 'goethe/core'
import { connect as connectOverHttp } from 'goethe/web'
import { MemoryLevel } from 'memory-level'

const [grpcAddress = '', httpAddress = ''] = process.argv.slice(2)

/** @type {string[]} */
const warnings = []
process.on('warning', ({ message }) => warnings.push(message))

await use('memory', await EventLog.open(new MemoryLevel()))
await use('directory', await openLog('./log'))
await reopen('./log')
assert.deepEqual(warnings, [])
await use('grpc', connect(grpcAddress))
await use('http', connectOverHttp(httpAddress))
await serve()
console.log('done')

/**
 * Appends, queries, decides, follows and consumes in a new topic. Then closes the log.
 *
 * @param {string} name
 * @param {import('goethe/core').BasicLogApi} log
 */
async function use(name, log) {
  const topic = `orders-${crypto.randomUUID()}`
  const tags = [`order:${topic}`]
  // This is large enough for a segment.
  const data = { text: 'Götz'.repeat(10_000) }
  await log.append(topic, { type: 'OrderPlaced', data, tags })
  const [placed] = await log.read('*', { match: { tags } }).toArray()
  assert.ok(placed)
  assert.deepEqual(placed.data, data)

  const ship = () =>
    log.append(
      topic,
      { type: 'OrderShipped', tags },
      { unless: { match: { tags }, after: placed.id } },
    )
  const types = []
  for await (const event of log.read(topic, { follow: true })) {
    if (types.push(event.type) === 2) break
    await ship()
  }
  assert.deepEqual(types, ['OrderPlaced', 'OrderShipped'])
  await assert.rejects(ship, { code: 'GOETHE_CONFLICT' })

  const sequences = []
  for await (const delivery of log.consumer(topic, 'billing')) {
    await delivery.ack()
    if (sequences.push(delivery.event.sequence) === 2) break
  }
  assert.deepEqual(sequences, [1, 2])
  await log.close()
  console.log(name)
}

/** @param {string} directory */
async function reopen(directory) {
  const log = await openLog(directory)
  await assert.rejects(openLog(directory), { code: 'GOETHE_LOCKED' })
  assert.equal((await log.read('*').toArray()).length, 2)
  for await (const step of log.verify()) assert.notEqual(step.type, 'problem')
  await log.close()
}

async function serve() {
  const flags = { data: './served', 'grpc.port': 0, 'http.port': 0, 'log.level': 'silent' }
  const server = await startServer(readConfig({ flags: { ...flags, 'disk.reserveBytes': 0 } }))
  await use('own grpc', connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`))
  await use('own http', connectOverHttp(`http://127.0.0.1:${server.addresses.http.port}`))
  await server.stop()
}
