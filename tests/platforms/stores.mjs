// Uses a log on the store that the first argument names.
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { EventLog } from 'goethe/core'
import { Projection, levelStore } from 'goethe/projections'
import { Level } from 'level'
import { ManyLevelGuest, ManyLevelHost } from 'many-level'
import { MemoryLevel } from 'memory-level'
import { RaveLevel } from 'rave-level'
import { SqliteLevel } from 'sqlite-level'

const name = process.argv[2]
const folder = mkdtempSync('data-')
const memory = new MemoryLevel()
const connect = {
  'memory-level': () => memory,
  level: () => new Level(folder, { compression: false }),
  'rave-level': () => new RaveLevel(folder),
  'sqlite-level': () => new SqliteLevel({ filename: join(folder, 'log.db') }),
  'many-level': () => {
    const guest = new ManyLevelGuest()
    const host = new ManyLevelHost(memory).createRpcStream()
    pipeline(host, guest.createRpcStream(), host, () => undefined)
    return guest
  },
}[name]

const soleWriter = !['memory-level', 'level'].includes(name)
if (soleWriter) await assert.rejects(EventLog.open(connect()), /soleWriter: true/)

// The log appends, reads and consumes at the same time, and the application writes too.
let database = connect()
let log = await EventLog.open(database, { soleWriter })
if (name === 'level') await assert.rejects(EventLog.open(connect()), { code: 'GOETHE_LOCKED' })
const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte)
const followed = log.read('Bücher', { follow: true, limit: 100 }).toArray()
const consumer = log.consumer('Bücher', 'mailer')
let handled = 0
const running = consumer.run(() => void handled++)
for (let count = 0; count < 100; count++) {
  await Promise.all([log.append('Bücher', bytes), log.topics(), database.put('count', `${count}`)])
}
assert.equal((await followed).length, 100)
await consumer.idle()
await consumer.close()
await running
assert.equal(handled, 100)
for await (const event of log.read('Bücher')) await log.append('copies', event.payload)
await log.append('people', { data: 'Lotte Buff', tags: ['user:1'] })
await log.close()

database = connect()
log = await EventLog.open(database, { soleWriter })
assert.equal((await log.append('Bücher', bytes)).firstSequence, 101)
await log.trim('copies', { before: 51 })
const copies = await log.read('copies').toArray()
assert.deepEqual(
  copies.map(({ payload }) => new Uint8Array(payload)),
  Array(50).fill(bytes),
)

const isInFiles = () =>
  readdirSync(folder).some((file) => readFileSync(join(folder, file)).includes('Lotte Buff'))
if (name === 'level') assert(isInFiles())
await log.redact('people', { match: { tags: ['user:1'] }, reason: 'asked', keepTags: [] })
await log.waitForErasure()
if (name === 'level') assert(!isInFiles())
for await (const step of log.verify()) assert.notEqual(step.type, 'problem', step.message)

const store = levelStore(name === 'sqlite-level' ? connect() : database, 'counts')
const projection = new Projection(log, 'copies', {
  store,
  skipTrimmed: true,
  apply: async (events, counts) =>
    counts.put('all', ((await counts.get('all')) ?? 0) + events.length),
})
await projection.catchUp()
await projection.close()
assert.deepEqual(await store.getMany(['all', 'none']), [50, undefined])

await database.clear()
await assert.rejects(log.append('Bücher', bytes), /The store was cleared/)
await log.close()

database = connect()
log = await EventLog.open(database.sublevel('log'), { soleWriter })
assert.equal((await log.append('Bücher', bytes)).firstSequence, 1)
const ended = assert.rejects(log.read('Bücher', { follow: true }).toArray(), /The store was closed/)
await database.close()
await ended
