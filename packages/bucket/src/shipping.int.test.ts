import { readFileSync } from 'node:fs'
import { GoetheError } from '@goethe/core'
import { openLog, repairLog } from '@goethe/store'
import { expect, test } from 'vitest'
import { filesWith } from '../../store/tests-support/files-with.js'
import { entriesIn, killed, newWorld, textsOf } from '../tests-support/world.js'
import { checkBucket, describeBucket } from './inspect.js'
import { restoreLog } from './restore.js'

const secret = { payload: `Gretchen ${'x'.repeat(2000)}`, tags: ['person:1'] }
const redaction = { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] }

test.each(['fsync', 'bucket'] as const)(
  'a kill at any request loses nothing that was confirmed, with %s',
  async (durability) => {
    const stride = Number(process.env['GOETHE_KILL_STRIDE'] ?? 13)
    for (let at = 1, isKilled = true; isKilled; at += stride) {
      await using world = await newWorld()
      const connection = world.memory.connect()
      connection.fault = ({ number }) =>
        number < at ? undefined : number > at ? killed : at % 2 === 0 ? 'lost' : 'late'
      const options = { durability, bucket: { limits: { objectBytes: 3000, rollLinks: 2 } } }
      const all = ['a', 'b'.repeat(4000), 'c', 'd']
      let confirmed = 0
      try {
        const log = await world.open('one', { ...options, connection })
        for (const text of all) {
          await log.append('t', text)
          if (durability === 'fsync') await log.bucket.flush()
          if (++confirmed === 2) await log.bucket.purge()
        }
        await log.close()
      } catch {
        await world.killAll()
      }
      isKilled = connection.requests.length >= at
      await world.memory.deliver()
      // The disk is lost in one round, and survives in the next.
      const name = at % 4 < 2 ? 'one' : 'two'
      const log = await world.open(name, options)
      const texts = await textsOf(log)
      expect(texts).toEqual(all.slice(0, Math.max(confirmed, texts.length)))
      await log.append('t', 'e')
      await log.close()
      expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path(name)))
    }
  },
)

test('erasure and reclaim during an outage leave the copy exact', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { segmentBytes: 32 * 1024, durability: 'os' })
  log.connection.fault = () => 'refused'
  await log.append('people', secret)
  for (let at = 0; at < 200; at++) await log.append(`t${at % 5}`, `${at} `.repeat(at * 2))
  await log.cursor('t1', 'reader').commit((await log.seek('t1', 3))!)
  await log.trim('t0', { before: 30 })
  await log.deleteTopic('t2')
  await log.redact('people', redaction)
  const erased = log.waitForErasure()
  await expect(log.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  expect(log.status().pendingErasures).toBeGreaterThan(0)
  log.connection.fault = () => undefined
  await erased
  expect(filesWith(world.path('one'), 'Gretchen')).toEqual([])
  await log.close()
  expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
  await checkBucket(world.place())
})

test('an existing log joins, and an erasure without the bucket leads to a checkpoint', async () => {
  await using world = await newWorld()
  const plain = await openLog(world.path('one'))
  await plain.append('people', secret)
  await plain.close()
  await (await world.open('one')).close()
  expect(readFileSync(world.path('one/segments/state'), 'utf8')).toContain('"format":2')
  const alone = await openLog(world.path('one'))
  await alone.append('t', 'kept')
  await alone.redact('people', redaction)
  await alone.waitForErasure()
  await alone.close()
  await (await world.open('one')).close()
  expect(world.memory.names('checkpoints/')).toHaveLength(2)
  expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
})

test('after a long outage the log gives up its hold, says so, and sends a checkpoint', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  log.connection.fault = () => 'refused'
  await log.append('t', 'a')
  world.time.set(world.time.now() + 25n * 3_600_000_000_000n)
  await expect(log.bucket.flush()).rejects.toThrow('full copy')
  log.connection.fault = () => undefined
  await log.close()
  expect(world.memory.names('checkpoints/')).toHaveLength(2)
  expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
})

test('a restore reaches an earlier time until a purge, which leaves no secret', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { bucket: { limits: { rollLinks: 8 } } })
  await log.append('people', secret)
  await log.bucket.flush()
  const at = new Date(Number(world.time.now() / 1_000_000n))
  world.time.advance(10)
  await log.redact('people', redaction)
  await log.bucket.flush()
  await using earlier = await openLog(await world.restore({ at }))
  expect(await textsOf(earlier)).toEqual([secret.payload])
  const latest = await world.restore()
  await using restored = await openLog(latest)
  await restored.waitForErasure()
  expect(filesWith(latest, 'Gretchen')).toEqual([])
  expect(await world.objectsWith('Gretchen')).not.toEqual([])
  await log.bucket.purge()
  await log.close()
  expect(await world.objectsWith('Gretchen')).toEqual([])
  await expect(world.restore({ at })).rejects.toThrow('reaches back only')
  expect(await describeBucket(world.place())).toMatchObject({ logId: log.id, isReleased: true })
})

test('removed events leave the bucket within about twice the history', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { bucket: { history: 800 } })
  await log.append('people', secret)
  await log.bucket.flush()
  await log.redact('people', redaction)
  const [holder] = await world.objectsWith('Gretchen')
  await expect
    .poll(() => (world.time.advance(100), world.memory.objects.has(holder!)), { interval: 1 })
    .toBe(false)
  expect(world.time.elapsedMs()).toBeGreaterThanOrEqual(1600)
})

test('a missing or damaged object is an error, and the unfinished directory does not open', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('t', 'a')
  await log.bucket.purge()
  await log.append('t', 'b')
  await log.close()
  const { objects } = world.memory
  const needed = [...world.memory.names('parts/'), world.memory.names('chain/').at(-2)!]
  for (const name of [...needed, ...world.memory.names('checkpoints/')]) {
    const intact = objects.get(name)!
    for (const bytes of [undefined, intact.bytes.subarray(0, -1)]) {
      if (bytes === undefined) objects.delete(name)
      else objects.set(name, { ...intact, bytes })
      const directory = name === needed[0] ? 'two' : `${name}${bytes?.length}`
      await expect(world.open(directory)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
    }
    objects.set(name, intact)
  }
  await expect(openLog(world.path('two'))).rejects.toThrow('unfinished restore')
  expect(await textsOf(await world.open('two'))).toEqual(['a', 'b'])
  objects.clear()
  await expect(world.open('one')).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})

test("a log refuses another log's prefix, and one with other objects", async () => {
  await using world = await newWorld()
  await (await world.open('one')).close()
  await (await openLog(world.path('two'))).close()
  const before = world.memory.names()
  await expect(world.open('two')).rejects.toThrow('another log')
  await expect(restoreLog(world.place(), world.path('two'))).rejects.toMatchObject({
    code: 'GOETHE_NOT_EMPTY',
  })
  expect(world.memory.names()).toEqual(before)
  world.memory.objects.clear()
  await world.memory.connect().put('photo.jpg', Buffer.of(1))
  await expect(world.open('three')).rejects.toThrow('other objects')
})

test("with durability 'bucket', appends share an upload, and nobody sees them before it", async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  const before = world.memory.names('chain/').length
  await Promise.all(Array.from({ length: 1000 }, (_, at) => log.append('t', `${at}`)))
  expect(world.memory.names('chain/').length - before).toBeLessThanOrEqual(2)
  log.connection.fault = () => 'lost'
  const doubtful = log.append('t', 'doubtful').catch((error: unknown) => error)
  await new Promise((resolve) => log.once('error', resolve))
  expect(await textsOf(log)).toHaveLength(1000)
  const closed = log.close()
  world.time.advance(30_000)
  expect(await doubtful).toMatchObject({ code: 'GOETHE_OUTCOME_UNKNOWN' })
  await closed
  expect((await textsOf(await world.open('one'))).at(-1)).toBe('doubtful')
})

test.each(['refused', 'lost', new GoetheError('GOETHE_UNAUTHENTICATED', 'expired')] as const)(
  "with durability 'bucket', appends wait while requests are %s, and then go on",
  async (fault) => {
    await using world = await newWorld()
    const log = await world.open('one', { durability: 'bucket' })
    log.connection.fault = () => fault
    const first = log.append('t', 'a')
    await new Promise((resolve) => log.once('error', resolve))
    expect(log.status().bucket).toMatchObject({ role: 'writer', error: {} })
    const second = log.append('t', 'b')
    log.connection.fault = () => undefined
    await Promise.all([first, second])
    expect(log.status().bucket!.error).toBeUndefined()
    await world.kill(log)
    expect(await textsOf(await world.open('two'))).toEqual(['a', 'b'])
  },
)

test('a program that ends without closing its log ships its last writes', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('t', 'a')
  const links = world.memory.names('chain/').length
  process.emit('beforeExit', 0)
  await world.memory.until(() => world.memory.names('chain/').length > links)
  await world.kill(log)
  expect(await textsOf(await world.open('two'))).toEqual(['a'])
})

test('during an outage a directory opens without its bucket, and ships later', async () => {
  await using world = await newWorld()
  await (await world.open('one')).close()
  const connection = world.memory.connect()
  connection.fault = () => 'refused'
  await expect(world.open('one', { connection })).rejects.toThrow('without the option')
  await expect(world.open('two', { connection })).rejects.toThrow(/refused$/)
  const alone = await openLog(world.path('one'), { create: false })
  await alone.append('t', 'a')
  await alone.close()
  await (await world.open('one')).close()
  expect(await textsOf(await world.open('two'))).toEqual(['a'])
})

test('a repaired log cannot continue its bucket, and joins a new one', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  await log.append('t', ['a', 'b'])
  await log.close()
  await repairLog(world.path('one'), { to: world.path('two') })
  const before = world.memory.names()
  await expect(world.open('two')).rejects.toThrow('prefix')
  expect(world.memory.names()).toEqual(before)
  const bucket = { url: world.url('bucket') }
  await (await world.open('two', { bucket })).close()
  expect(await textsOf(await world.open('three', { bucket }))).toEqual(['a', 'b'])
})

test('scheduled events outlive the disk, come once, and leave the bucket when redacted', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  await log.schedule('t', 'due', { key: 'due', delayMs: 60_000 })
  await log.schedule('people', secret, { key: 'secret', delayMs: 60_000 })
  await world.kill(log)
  const next = await world.open('two', { durability: 'bucket' })
  await next.redact('people', redaction)
  await next.bucket.purge()
  expect(await world.objectsWith('Gretchen')).toEqual([])
  world.time.advance(60_000)
  await next.appendDue()
  await world.kill(next)
  const last = await world.open('three')
  await last.appendDue()
  expect((await textsOf(last)).filter((text) => text !== '')).toEqual(['due'])
})

test('a replica that continues at a checkpoint erases what it had trimmed before', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('people', [secret, 'another'])
  await log.bucket.flush()
  const replica = await world.open('two', { readOnly: true })
  await log.trim('people', { before: 2 })
  await log.bucket.flush()
  await replica.bucket.flush()
  await log.redact('people', redaction)
  await log.waitForErasure()
  await log.bucket.purge()
  await replica.bucket.flush()
  for await (const finding of replica.verify()) expect(finding.type).not.toBe('problem')
  await replica.waitForErasure()
  expect(filesWith(world.path('two'), 'Gretchen')).toEqual([])
})

test('a replica wakes its readers, finds tags, follows a new beginning of a topic, and erases', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'os' })
  await log.append('again', ['a', 'b', 'c'])
  await log.append('people', secret)
  await log.bucket.flush()
  const replica = await world.open('two', { readOnly: true })
  await replica.describe('again')
  const live = replica.read('t', { follow: true })[Symbol.asyncIterator]()
  const first = live.next()
  for (let round = 0; round < 2; round++) {
    for (let at = 0; at < 400; at++)
      await log.append('t', { payload: `${at}`, tags: [`n:${at % 50}`] })
    await log.bucket.flush()
    await replica.bucket.flush()
  }
  expect((await first).value.sequence).toBe(1)
  for (let sequence = 2; sequence <= 800; sequence++)
    expect((await live.next()).value.sequence).toBe(sequence)
  await live.return?.()
  let tagged = 0
  for await (const _ of replica.read('t', { match: { tags: ['n:7'] } })) tagged++
  expect(tagged).toBe(16)
  await log.deleteTopic('again')
  await log.append('again', 'd')
  await log.redact('people', redaction)
  await log.bucket.flush()
  await replica.bucket.flush()
  expect(await replica.describe('again')).toEqual(await log.describe('again'))
  expect(await textsOf(replica)).toEqual(await textsOf(log))
  await replica.waitForErasure()
  expect(filesWith(world.path('two'), 'Gretchen')).toEqual([])
  await expect(replica.append('t', 'x')).rejects.toMatchObject({ code: 'GOETHE_READ_ONLY' })
  await expect(replica.confirm()).rejects.toMatchObject({ code: 'GOETHE_READ_ONLY' })
  await log.close()
  await replica.close()
  await (await world.open('two')).close()
})

test('a directory is a bucket', async () => {
  await using world = await newWorld()
  const bucket = { url: world.url('bucket') }
  const log = await world.open('one', { bucket })
  await log.append('t', 'a')
  await log.bucket.purge()
  await log.close()
  expect(await textsOf(await world.open('two', { bucket }))).toEqual(['a'])
  const missing = { url: world.url('no/bucket') }
  await expect(world.open('three', { bucket: missing })).rejects.toThrow('does not exist')
})
