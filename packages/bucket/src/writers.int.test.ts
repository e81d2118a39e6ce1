/** Who writes to a bucket: knocks, handovers, copies of a directory, and writers that were replaced. */
import { GoetheError, decide } from '@goethe/core'
import { expect, test } from 'vitest'
import { copyRunning } from '../../core/tests-support/copy-running.js'
import { type Fault, MemoryObjects } from '../tests-support/memory-objects.js'
import { ProcessClock, pass } from '../tests-support/process-clock.js'
import {
  type Opening,
  type World,
  entriesIn,
  killed,
  newWorld,
  textsOf,
} from '../tests-support/world.js'
import { seal } from './format/link.js'
import { names } from './format/names.js'
import { describeBucket } from './inspect.js'

const locked = { code: 'GOETHE_LOCKED' }
const fenced = { code: 'GOETHE_FENCED' }
const linearizable = { consistency: 'linearizable' } as const
const count = { initial: () => 0, evolve: (events: number) => events + 1 }
/** A handover waits for real files, while the pauses of these tests take no time. */
const takingOver = { bucket: { takeOver: true, limits: { handoverMs: Infinity } } }

/** The pauses of this log move the time, so the other logs hear its knock. */
async function start(world: World, name: string, options?: Opening) {
  const clock = new ProcessClock(world.time)
  return Object.assign(await world.open(name, { clock, ...options }), { clock })
}

/** Returns a fault that keeps each link on its way until `end` is called. */
function slowLinks() {
  let end!: () => void
  const ended = new Promise<undefined>((resolve) => (end = () => resolve(undefined)))
  return {
    end,
    fault: ({ method }: { method: string }) => (method === 'create' ? ended : undefined),
  }
}

test('a running writer stays', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  await expect(start(world, 'two')).rejects.toMatchObject(locked)
  await log.append('t', 'a')
  await log.bucket.flush()
})

test('a handover loses nothing', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one', { bucket: { interval: '1h' } })
  await log.append('t', 'a')
  const next = await start(world, 'two', takingOver)
  await expect(log.append('t', 'late')).rejects.toMatchObject(fenced)
  await log.close()
  await next.append('t', 'b')
  await next.close()
  expect(await textsOf(await world.open('one'))).toEqual(['a', 'b'])
})

test('a copy of a directory does not replace its running original', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one', { durability: 'bucket' })
  await log.append('t', 'a')
  await log.bucket.flush()
  copyRunning(world.path('one'), world.path('copy'))
  await expect(start(world, 'copy')).rejects.toMatchObject(locked)
  await log.append('t', 'b')
})

test('a restart waits ten seconds after a kill, and not at all after a close', async () => {
  await using world = await newWorld()
  await world.kill(await start(world, 'one'))
  let before = world.time.elapsedMs()
  const log = await start(world, 'one')
  expect(world.time.elapsedMs() - before).toBe(10_000)
  await log.close()
  before = world.time.elapsedMs()
  await start(world, 'one')
  expect(world.time.elapsedMs()).toBe(before)
})

test.each<[string, (world: World) => Fault | Promise<Fault>]>([
  ['are refused', () => 'refused'],
  ['are forbidden', () => new GoetheError('GOETHE_FORBIDDEN', 'no')],
  ['hang', ({ time }) => new Promise((end) => time.setTimer(() => end('refused'), 60_000))],
])('a writer answers in time after its requests %s for minutes', async (_, fault) => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  log.connection.fault = () => fault(world)
  await pass(world.time, 180_000)
  expect(log.status().bucket!.error).toBeDefined()
  log.connection.fault = () => undefined
  await expect(start(world, 'two')).rejects.toMatchObject(locked)
  world.time.advance(60_000)
})

test('a writer answers during a slow upload', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  const { end, fault } = slowLinks()
  log.connection.fault = fault
  await log.append('t', 'a')
  const flushed = log.bucket.flush()
  await expect(start(world, 'two')).rejects.toMatchObject(locked)
  end()
  await flushed
})

test('a newcomer with takeOver waits for an upload that takes a minute', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  const { end, fault } = slowLinks()
  log.connection.fault = fault
  await log.append('t', 'a')
  world.time.setTimer(end, 60_000)
  expect(await textsOf(await start(world, 'two', takingOver))).toEqual(['a'])
})

test('a handover ends the workers, and makes no dead letter of a running job with attempts left', async () => {
  await using world = await newWorld()
  const options = { maxAttempts: 2, deadLetter: 'failed' }
  // The time of this test does not wait for the last write.
  const log = await start(world, 'one', { bucket: { limits: { closeMs: 2 ** 31 } } })
  await log.append('t', 'a')
  let ended: Promise<unknown> | undefined
  const finish = await new Promise<() => void>((begun) => {
    ended = log
      .consumer('t', 'bank', options)
      .run(() => new Promise<void>(begun), {
        onError: () => undefined,
        handlerTimeoutMs: 2 ** 31 - 1,
      })
      .catch((error: unknown) => error)
  })
  const next = await start(world, 'two', takingOver)
  finish()
  expect(await ended).toMatchObject(fenced)
  await next.append('t', 'b')
  const [delivery] = await next.consumer('t', 'bank', options).take(1)
  expect([delivery!.event.text(), delivery!.attempt]).toEqual(['a', 2])
})

test('a newcomer knocks again if a late request has replaced its own', async () => {
  await using world = await newWorld()
  await start(world, 'one')
  const connection = world.memory.connect()
  connection.fault = async ({ method, name }) => {
    if (method !== 'get' || name !== 'knock') return undefined
    connection.fault = () => undefined
    await connection.put('knock', seal({ id: 'old', to: 'an earlier writer' }).bytes)
    return undefined
  }
  await expect(start(world, 'two', { connection })).rejects.toMatchObject(locked)
})

test('several newcomers at once leave a running writer alone', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  const results = await Promise.allSettled(['a', 'b', 'c'].map((name) => start(world, name)))
  expect(results).toMatchObject([{ reason: locked }, { reason: locked }, { reason: locked }])
  await log.confirm()
})

test.each(['fsync', 'bucket'] as const)(
  'a writer that has handed over answers no linearizable read and no decision, with %s',
  async (durability) => {
    await using world = await newWorld()
    const log = await start(world, 'one', { durability })
    await log.append('t', 'a')
    await log.read('t', linearizable).toArray()
    await start(world, 'two', takingOver)
    await expect(log.read('t', linearizable).toArray()).rejects.toMatchObject(fenced)
    await expect(decide(log, 't', count, () => [])).rejects.toMatchObject(fenced)
    expect(await textsOf(log)).toEqual(['a'])
  },
)

test.each([
  ['fsync', []],
  ['fsync', 'b'],
  ['bucket', []],
  ['bucket', 'b'],
] as const)(
  'a frozen writer that was replaced answers no decision when it wakes, with %s and the events %j',
  async (durability, events) => {
    await using world = await newWorld()
    const log = await start(world, 'one', { durability })
    log.clock.freeze()
    await start(world, 'two')
    await expect(decide(log, 't', count, () => events)).rejects.toMatchObject(fenced)
  },
)

test('a writer that was cut off and replaced reads linearizably no more', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  log.connection.fault = () => 'refused'
  await start(world, 'two')
  log.connection.fault = () => undefined
  await expect(log.confirm()).rejects.toMatchObject(fenced)
})

test("in an outage, decisions go on by default, and fail with durability 'bucket'", async () => {
  for (const durability of ['fsync', 'bucket'] as const) {
    await using world = await newWorld()
    const log = await start(world, 'one', { durability })
    log.connection.fault = () => 'refused'
    await pass(world.time, 20_000)
    const decided = decide(log, 't', count, () => [])
    if (durability === 'fsync') await decided
    else await expect(decided).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  }
})

test('by default, a linearizable read sends no request', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  const { length } = log.connection.requests
  await log.confirm()
  expect(log.connection.requests).toHaveLength(length)
})

test.each(['fsync', 'bucket'] as const)(
  'a program that runs out of work releases its bucket, and takes it back if it goes on, with %s',
  async (durability) => {
    await using world = await newWorld()
    const log = await start(world, 'one', { durability })
    const rest = async (): Promise<void> => {
      process.emit('beforeExit', 0)
      await expect.poll(() => describeBucket(world.place())).toMatchObject({ isReleased: true })
      await log.bucket.flush()
    }
    await log.append('t', 'a')
    await rest()
    await log.append('t', 'b')
    await expect(start(world, 'two')).rejects.toMatchObject(locked)
    await rest()
    log.clock.freeze()
    expect(await textsOf(await start(world, 'two'))).toEqual(['a', 'b'])
    await expect(log.append('t', 'c')).rejects.toMatchObject(fenced)
  },
)

test('a writer whose requests are slow has newcomers wait for its answer', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  log.connection.fault = () => new Promise((end) => world.time.setTimer(() => end(undefined), 6000))
  await pass(world.time, 40_000)
  await expect(start(world, 'two')).rejects.toMatchObject(locked)
  log.connection.fault = () => undefined
  await pass(world.time, 20_000)
})

test('a newcomer does not begin its wait anew for each further one', async () => {
  await using world = await newWorld()
  await world.kill(await start(world, 'one'))
  const first = world.memory.connect()
  first.fault = ({ name }) =>
    name === 'knock' && world.memory.objects.get(name)!.bytes.includes('"to"') ? killed : undefined
  await expect(start(world, 'two', { connection: first })).rejects.toBe(killed)
  const { connection } = await start(world, 'three')
  const puts = connection.requests.filter(({ method }) => method === 'put')
  const claim = connection.requests.find(({ name }) => name.startsWith('claims/'))!
  expect(puts.filter(({ number }) => number < claim.number)).toEqual([])
})

test('one failed request after a freeze does not count as an outage', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  log.clock.freeze()
  await start(world, 'two')
  const failing = log.connection.requests.length + 1
  log.connection.fault = ({ number }) => (number === failing ? 'refused' : undefined)
  await expect(log.append('t', 'late')).rejects.toMatchObject(fenced)
})

test('a replaced writer does not upload again what its successor has purged', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one', { durability: 'bucket' })
  await log.append('t', 'a')
  let reconnect!: () => void
  const outage = new Promise<'refused'>((resolve) => (reconnect = () => resolve('refused')))
  log.connection.fault = ({ method }) => {
    if (method !== 'create') return undefined
    log.connection.fault = () => outage
    return 'lost'
  }
  const doubtful = log.append('people', { payload: 'Gretchen', tags: ['person:1'] })
  const links = world.memory.names('chain/').length
  await world.memory.until(() => world.memory.names('chain/').length > links)
  const next = await start(world, 'two')
  await next.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
  await next.bucket.purge()
  log.connection.fault = () => undefined
  const confirmed = log.confirm()
  reconnect()
  await expect(confirmed).rejects.toMatchObject(fenced)
  await doubtful.catch(() => undefined)
  expect(await world.objectsWith('Gretchen')).toEqual([])
})

test.each([undefined, 'refused', 'late'] as const)(
  'a part of a replaced writer does not outlast a purge, with the fault %s',
  async (fault) => {
    await using world = await newWorld()
    const log = await start(world, 'one')
    await log.append('people', { payload: 'Gretchen', tags: ['person:1'] })
    let reconnect!: () => void
    const outage = new Promise<Fault>((resolve) => (reconnect = () => resolve(fault)))
    const isCut = new Promise<void>((cut) => {
      log.connection.fault = ({ method, name }) => {
        if (method !== 'create' || !name.startsWith('parts/')) return undefined
        log.clock.freeze()
        cut()
        return outage
      }
    })
    const purged = log.bucket.purge()
    await isCut
    const next = await start(world, 'two')
    await next.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
    await next.bucket.purge()
    reconnect()
    await expect(purged).rejects.toMatchObject(fenced)
    if (fault === 'late') {
      await world.memory.deliver()
      expect(await world.objectsWith('Gretchen')).toHaveLength(1)
      world.time.advance(3_600_000)
    }
    await expect.poll(() => world.objectsWith('Gretchen')).toEqual([])
  },
)

test('a program that has failed to ship at its end tries again after more work', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one', { bucket: { interval: '1h' } })
  await log.append('t', 'a')
  log.connection.fault = () => new GoetheError('GOETHE_FORBIDDEN', 'no')
  process.emit('beforeExit', 0)
  await new Promise((resolve) => log.once('error', resolve))
  log.connection.fault = () => undefined
  await log.append('t', 'b')
  process.emit('beforeExit', 0)
  await expect.poll(() => describeBucket(world.place())).toMatchObject({ isReleased: true })
})

test("an opening with durability 'bucket' rejects if an outage begins after its claim", async () => {
  await using world = await newWorld()
  const connection = world.memory.connect()
  connection.fault = ({ method, name }) =>
    method === 'create' && name === names.link(2) ? 'refused' : undefined
  await expect(start(world, 'one', { connection, durability: 'bucket' })).rejects.toThrow('refused')
  await (await start(world, 'one', { durability: 'bucket' })).append('t', 'a')
})

test('a handover mends a bucket that has lost the last upload', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one', { durability: 'bucket' })
  world.time.advance(1)
  await log.bucket.purge()
  await log.append('t', 'a')
  world.memory.objects.delete(world.memory.names('chain/').at(-1)!)
  expect(await textsOf(await start(world, 'two', takingOver))).toEqual(['a'])
})

test('appends do not wait for a bucket whose requests hang', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  let end!: () => void
  const outage = new Promise<'refused'>((resolve) => (end = () => resolve('refused')))
  log.connection.fault = () => outage
  for (let second = 0; second < 30; second++) {
    await pass(world.time, 1000)
    await log.append('t', 'a')
  }
  expect(await textsOf(log)).toHaveLength(30)
  end()
})

test('a snapshot that was refused does not ship its old writes later', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one', { bucket: { interval: '1h' } })
  await log.append('people', { payload: 'Gretchen', tags: ['person:1'] })
  copyRunning(world.path('one'), world.path('snapshot'))
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
  const connection = world.memory.connect()
  connection.fault = async ({ method }) => void (method === 'put' && (await log.bucket.flush()))
  await expect(start(world, 'snapshot', { connection })).rejects.toMatchObject(locked)
  await log.close()
  await (await start(world, 'snapshot')).close()
  expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
})

test('a release belongs to the newcomer that has asked for it', async () => {
  await using world = await newWorld()
  await start(world, 'one')
  const [heir, bystander] = [world.memory.connect(), world.memory.connect()]
  heir.fault = async ({ method, name }) => {
    if (method !== 'create' || !name.startsWith('chain/')) return undefined
    heir.fault = () => undefined
    let looks = 0
    bystander.fault = (request) => (request.name === name && ++looks > 5 ? killed : undefined)
    await expect(start(world, 'three', { connection: bystander })).rejects.toBe(killed)
    expect(world.memory.objects.has(name)).toBe(false)
    return undefined
  }
  await (await start(world, 'two', { ...takingOver, connection: heir })).confirm()
})

test('an outage of writes alone is no silence', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  const connection = world.memory.connect()
  let endMs: number | undefined
  connection.fault = log.connection.fault = ({ method }) => {
    if (method !== 'put' && method !== 'create') return undefined
    if (endMs !== undefined) return world.time.elapsedMs() < endMs ? 'refused' : undefined
    if (method === 'put') endMs = world.time.elapsedMs() + 12_000
    return undefined
  }
  await expect(start(world, 'two', { connection })).rejects.toThrow(/Another log|unavailable/)
  await log.confirm()
})

test('a writer that has handed over does not go on with its checkpoint', async () => {
  await using world = await newWorld()
  const log = await start(world, 'one')
  await log.append('t', 'a')
  let end!: () => void
  const slow = new Promise<undefined>((resolve) => (end = () => resolve(undefined)))
  const begun = new Promise<void>((resolve) => {
    log.connection.fault = ({ method, name }) =>
      method === 'create' && name.startsWith('parts/') ? (resolve(), slow) : undefined
  })
  const purged = log.bucket.purge().catch((error: unknown) => error)
  await begun
  await start(world, 'two', takingOver)
  end()
  expect(await purged).toMatchObject(fenced)
})

test('a directory continues its bucket after an opening with a forbidden prefix', async () => {
  await using world = await newWorld()
  await (await start(world, 'one')).close()
  const connection = new MemoryObjects(world.time).connect('memory://mistyped')
  connection.fault = ({ method }) =>
    method === 'create' ? new GoetheError('GOETHE_FORBIDDEN', 'no') : undefined
  await expect(start(world, 'one', { connection })).rejects.toThrow('no')
  await start(world, 'one')
})
