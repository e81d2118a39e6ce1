/** A bucket that loses objects, or has foreign ones. */
import { cpSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { randomUUID } from 'node:crypto'
import { openLog } from '@goethe/store'
import { expect, test } from 'vitest'
import { ProcessClock, pass } from '../tests-support/process-clock.js'
import { type World, entriesIn, newWorld, textsOf } from '../tests-support/world.js'
import { checkBucket } from './inspect.js'
import type { BucketLog } from './open-bucket-log.js'
import { restoreLog } from './restore.js'

async function ship(log: BucketLog, ...texts: string[]): Promise<void> {
  for (const text of texts) {
    await log.append('t', text)
    await log.bucket.flush()
  }
}

async function restoredTexts(world: World, at?: Date): Promise<string[]> {
  await using log = await openLog(await world.restore({ at }))
  return await textsOf(log)
}

function damage({ memory }: World, name: string): void {
  const object = memory.objects.get(name)!
  memory.objects.set(name, { ...object, bytes: object.bytes.subarray(0, -1) })
}

const nextError = (log: BucketLog) => new Promise((resolve) => log.once('error', resolve))

test.each(['fsync', 'bucket'] as const)(
  'an idle writer reports an emptied bucket within seconds, and sends a full copy, with %s',
  async (durability) => {
    await using world = await newWorld()
    const log = await world.open('one', { durability })
    await ship(log, 'a')
    await log.bucket.purge()
    world.time.advance(1)
    await log.bucket.purge()
    world.memory.objects.clear()
    const reported = nextError(log)
    world.time.advance(2000)
    expect(await reported).toMatchObject({ code: 'GOETHE_CORRUPT' })
    await log.bucket.flush()
    expect(log.status().bucket).toMatchObject({ error: undefined, behindBytes: 0 })
    expect(await restoredTexts(world)).toEqual(['a'])
    await checkBucket(world.place())
  },
)

test.each(['flush', 'close'] as const)('%s does not trust an emptied bucket', async (call) => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  world.memory.objects.clear()
  await log.append('t', 'b')
  await (call === 'flush' ? log.bucket.flush() : log.close())
  expect(await restoredTexts(world)).toEqual(['a', 'b'])
})

test('flush does not trust a look that began before the bucket was emptied', async () => {
  await using world = await newWorld()
  const connection = world.memory.connect()
  const log = await world.open('one', { connection })
  await ship(log, 'a')
  const { get } = connection
  const answer = await new Promise<() => void>((asked) => {
    connection.get = async (name) => {
      const found = await get(name)
      if (name !== 'knock') return found
      connection.get = get
      await new Promise<void>(asked)
      return found
    }
    world.time.advance(2000)
  })
  world.memory.objects.clear()
  await log.append('t', 'b')
  const flushed = log.bucket.flush()
  answer()
  await flushed
  expect(await restoredTexts(world)).toEqual(['a', 'b'])
})

test('close finds a hole in the checkpoint of its writer', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  world.time.advance(1)
  await log.bucket.purge()
  world.memory.objects.delete(world.memory.names('parts/')[0]!)
  await log.close()
  expect(await restoredTexts(world)).toEqual(['a'])
})

test('a replica reports its lag although its clock was set back', async () => {
  await using world = await newWorld()
  await ship(await world.open('one'), 'a')
  const clock = new ProcessClock(world.time)
  const replica = await world.open('two', { readOnly: true, clock })
  clock.freeze()
  clock.offsetMs = -300_000
  world.time.advance(30_000)
  expect(replica.status().bucket?.behindMs).toBeGreaterThanOrEqual(30_000)
})

test('a restore refuses a directory with an unfinished restore of another log', async () => {
  await using world = await newWorld()
  await using other = await newWorld()
  await ship(await world.open('one'), 'a')
  await ship(await other.open('one'), 'b', 'c', 'd')
  const last = other.memory.names('chain/').at(-1)!
  damage(other, last)
  await expect(restoreLog(other.place(), world.path('new'))).rejects.toThrow(last)
  await expect(restoreLog(world.place(), world.path('new'))).rejects.toThrow('restore of another')
})

test('a writer finds a hole among its new links within a minute', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  world.time.advance(1)
  await log.bucket.purge()
  await ship(log, 'a', 'b')
  world.memory.objects.delete(world.memory.names('chain/').at(-2)!)
  const reported = nextError(log)
  world.time.advance(60_000)
  await reported
  await log.bucket.flush()
  expect(await restoredTexts(world)).toEqual(['a', 'b'])
})

test.each(['parts/', 'checkpoints/', 'chain/'])(
  'a short run mends what the bucket has lost in %s before it',
  async (folder) => {
    await using world = await newWorld()
    const log = await world.open('one')
    await log.bucket.purge()
    await ship(log, 'a', 'b')
    await log.close()
    world.memory.objects.delete(world.memory.names(folder).at(folder === 'chain/' ? -2 : 0)!)
    await (await world.open('one')).close()
    expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
  },
)

test('a writer stops if another log has begun in its emptied prefix', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  world.memory.objects.clear()
  const other = await world.open('two')
  await ship(other, 'x')
  await other.close()
  await expect(log.bucket.purge()).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  await expect(log.close()).rejects.toThrow('lacks its events')
  expect(await restoredTexts(world)).toEqual(['x'])
})

test('a directory that is unmounted for a moment gets no object, and loses no write', async () => {
  await using world = await newWorld()
  const bucket = { url: world.url('mount') }
  const log = await world.open('one', { bucket, durability: 'bucket' })
  await log.append('t', 'a')
  renameSync(world.path('mount'), world.path('away'))
  mkdirSync(world.path('mount'))
  const appended = log.append('t', 'b')
  expect(await nextError(log)).toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  expect(readdirSync(world.path('mount'))).toEqual([])
  renameSync(world.path('away'), world.path('mount'))
  await appended
  await log.close()
  expect(await textsOf(await world.open('two', { bucket }))).toEqual(['a', 'b'])
})

test.each(['parts/', 'checkpoints/'])(
  'a restore begins at an older checkpoint if the newest has damage in %s',
  async (folder) => {
    await using world = await newWorld()
    const log = await world.open('one', { bucket: { history: '1h' } })
    await ship(log, 'a')
    await log.bucket.purge()
    await ship(log, 'b')
    world.time.advance(3_600_000)
    await world.memory.until(() => world.memory.names('checkpoints/').length === 2)
    await ship(log, 'c')
    await log.close()
    damage(world, world.memory.names(folder).at(-1)!)
    expect(await restoredTexts(world)).toEqual(['a', 'b', 'c'])
    await expect(checkBucket(world.place())).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
  },
)

test('a restore needs no first link if it has a checkpoint', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  await log.bucket.purge()
  await log.close()
  damage(world, 'chain/0000000000000001')
  expect(await restoredTexts(world)).toEqual(['a'])
  world.memory.objects.delete('chain/0000000000000001')
  expect(await textsOf(await world.open('two'))).toEqual(['a'])
})

test('a restore that meets a hole names the time to which it can go', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  await ship(log, 'a')
  world.time.advance(10)
  await ship(log, 'b', 'c')
  await world.kill(log)
  world.memory.objects.delete(world.memory.names('chain/').at(-2)!)
  const { message } = await world.restore().then(
    () => new Error('restored'),
    (error: Error) => error,
  )
  const at = new Date(/intact up to (\S+)/.exec(message)![1]!)
  expect(await restoredTexts(world, at)).toEqual(['a'])
})

test('a collection deletes no foreign object', async () => {
  await using world = await newWorld()
  const { memory, time } = world
  const put = (name: string) => memory.connect().put(name, Buffer.of(1))
  const foreign = [`scratch/${randomUUID()}`]
  await put(foreign[0]!)
  time.advance(1)
  const log = await world.open('one')
  foreign.push('scratch/notes.txt', 'scratch/chain/0000000000000001', 'checkpoints/notes.txt')
  for (const name of [...foreign.slice(1), `scratch/${randomUUID()}`]) await put(name)
  time.advance(1)
  await log.bucket.purge()
  expect(memory.names().filter((name) => /notes|scratch/.test(name))).toEqual(foreign.sort())
})

test('a prefix with foreign objects in a folder named scratch is not empty', async () => {
  await using world = await newWorld()
  await world.memory.connect().put('scratch/notes.txt', Buffer.of(1))
  await expect(world.open('one')).rejects.toThrow('other objects')
})

test('a replica follows a purge at its next look', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  const replica = await world.open('two', { readOnly: true })
  await ship(log, 'a')
  await log.bucket.purge()
  await ship(log, 'b')
  const first = replica.read('t', { follow: true, limit: 2 }).toArray()
  world.time.advance(1000)
  expect(await first).toHaveLength(2)
})

test('a replica denies a point of another history, but not one that it may still reach', async () => {
  await using world = await newWorld()
  await using otherWorld = await newWorld()
  const [log, other] = [await world.open('one'), await otherWorld.open('one')]
  await ship(other, 'x')
  await ship(log, 'a')
  const replica = await world.open('two', { readOnly: true })
  await log.append('t', 'b')
  for (const [source, includes, code] of [
    [other, false, 'GOETHE_DIVERGED'],
    [log, undefined, 'GOETHE_UNAVAILABLE'],
  ] as const) {
    const { point } = await source.history()
    expect((await replica.history({ includes: point })).includes).toBe(includes)
    await expect(replica.exportTo(() => undefined, { since: point })).rejects.toMatchObject({
      code,
    })
  }
})

test('a replica of an emptied bucket says that it is behind', async () => {
  await using world = await newWorld()
  await (await world.open('one')).close()
  const replica = await world.open('two', { readOnly: true })
  world.memory.objects.clear()
  await pass(world.time, 5000)
  expect(replica.status().bucket).toMatchObject({ behindMs: 5000, error: {} })
})

test('a replica stops when its prefix gets another history of the same log', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  const branch = await world.restore({ independent: true })
  await ship(log, 'b')
  await log.close()
  const replica = await world.open('two', { readOnly: true })
  world.memory.objects.clear()
  renameSync(branch, world.path('branch'))
  const other = await world.open('branch')
  await ship(other, 'c', 'd', 'e', 'f')
  await other.bucket.purge()
  await expect(replica.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
  expect(replica.status().bucket!.role).toBe('stopped')
  expect(await textsOf(replica)).toEqual(['a', 'b'])
})

test('a writer checks a copy that has taken the place of its directory', async () => {
  await using world = await newWorld()
  const bucket = { url: world.url('bucket') }
  const log = await world.open('one', { bucket })
  await ship(log, 'a', 'b', 'c')
  cpSync(world.path('bucket'), world.path('copy'), { recursive: true })
  rmSync(world.path(`copy/chain/${readdirSync(world.path('copy/chain')).sort().at(-2)}`))
  renameSync(world.path('bucket'), world.path('away'))
  renameSync(world.path('copy'), world.path('bucket'))
  const reported = nextError(log)
  await ship(log, 'd')
  expect(await reported).toMatchObject({ code: 'GOETHE_CORRUPT' })
  await log.close()
  expect(await textsOf(await world.open('two', { bucket }))).toEqual(['a', 'b', 'c', 'd'])
})

test('flush and close reject if a directory as a bucket has gone', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { bucket: { url: world.url('bucket') } })
  await ship(log, 'a')
  rmSync(world.path('bucket'), { recursive: true })
  await expect(log.bucket.flush()).rejects.toThrow('has gone')
  await expect(log.close()).rejects.toThrow('has gone')
})

test('a writer sends its full copy again if the bucket is emptied meanwhile', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  world.memory.objects.clear()
  log.connection.fault = async ({ method, name }) => {
    if (method !== 'create' || !name.startsWith('checkpoints/')) return undefined
    log.connection.fault = () => undefined
    world.memory.objects.clear()
    await pass(world.time, 4000)
    return undefined
  }
  await log.bucket.flush()
  expect(await restoredTexts(world)).toEqual(['a'])
})

test('a replica notices a hole within a few looks', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  const replica = await world.open('two', { readOnly: true })
  await ship(log, 'a', 'b')
  await world.kill(log)
  world.memory.objects.delete(world.memory.names('chain/').at(-2)!)
  await pass(world.time, 10_000)
  expect(replica.status().bucket!.error).toMatchObject({ code: 'GOETHE_CORRUPT' })
})

test('flush does not take a failed look for proof', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  world.memory.objects.clear()
  log.connection.fault = ({ name }) => (name === 'knock' ? 'refused' : undefined)
  await log.bucket.flush()
  expect(await restoredTexts(world)).toEqual(['a'])
})

test('close checks the new links, however long that takes', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a', 'b')
  world.memory.objects.delete(world.memory.names('chain/').at(-2)!)
  log.connection.fault = ({ method }) => {
    if (method !== 'list') return undefined
    log.connection.fault = () => undefined
    world.time.advance(7000)
    return undefined
  }
  await log.close()
  expect(await restoredTexts(world)).toEqual(['a', 'b'])
})
