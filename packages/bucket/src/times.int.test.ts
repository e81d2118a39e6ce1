/** Restores to a time, wrong clocks, and the upkeep of programs that run only for a moment. */
import { openLog } from '@goethe/store'
import { expect, test } from 'vitest'
import { ProcessClock } from '../tests-support/process-clock.js'
import { type World, newWorld, textsOf } from '../tests-support/world.js'
import { restoreLog } from './restore.js'

const dayMs = 86_400_000
const secret = { payload: 'Gretchen', tags: ['person:1'] }
const redaction = { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] }
const seldom = { bucket: { interval: '1h' } }

/** Returns a time with a quiet minute on each side. */
function mark({ time }: World): Date {
  time.set(time.now() + 60_000_000_000n)
  const at = new Date(Number(time.now() / 1_000_000n))
  time.set(time.now() + 60_000_000_000n)
  return at
}

async function restoreTo(world: World, at: Date) {
  const directory = world.path(`at-${at.getTime()}`)
  const { mayLackFrom } = await restoreLog(world.place(), directory, { at, clock: world.clock })
  await using log = await openLog(directory)
  return { texts: await textsOf(log), mayLackFrom }
}

/** Opens the log, appends, and closes. */
async function run(world: World, texts: string[], offsetMs = 0): Promise<void> {
  const clock = new ProcessClock(world.time)
  clock.offsetMs = offsetMs
  await using log = await world.open('one', { clock })
  for (const text of texts) await log.append('t', text)
}

test('a restore to a time between two runs is complete', async () => {
  await using world = await newWorld()
  await run(world, ['a'])
  const between = mark(world)
  await run(world, ['b'])
  expect(await restoreTo(world, between)).toEqual({ texts: ['a'] })
  expect(await restoreTo(world, mark(world))).toEqual({ texts: ['a', 'b'] })
})

test('a restore to a time says that it lacks writes which were shipped with later ones', async () => {
  await using world = await newWorld()
  const log = await world.open('one', seldom)
  const shipped = new Date(Number(world.time.now() / 1_000_000n))
  await log.append('t', 'a')
  const at = mark(world)
  await log.append('t', 'b')
  await log.close()
  expect(await restoreTo(world, at)).toEqual({ texts: [], mayLackFrom: shipped })
})

test('a restore to a time says that it lacks what was written without the bucket', async () => {
  await using world = await newWorld()
  await run(world, ['a'])
  const offline = await openLog(world.path('one'), { clock: world.clock })
  await offline.append('t', 'b')
  await offline.close()
  const at = mark(world)
  await run(world, [])
  expect(await restoreTo(world, at)).toEqual({ texts: ['a'], mayLackFrom: expect.any(Date) })
})

test('a restore to a time in idle turns says that it lacks what a killed writer ships later', async () => {
  await using world = await newWorld()
  const log = await world.open('one', seldom)
  await log.append('t', 'a')
  await log.bucket.flush()
  const written = new Date(Number(world.time.now() / 1_000_000n))
  await log.append('t', 'b')
  await world.kill(log)
  const times: Date[] = []
  for (let turns = 0; turns < 2; turns++) {
    const standby = await world.open('standby')
    times.push(mark(world))
    await standby.close()
    times.push(mark(world))
  }
  await run(world, [])
  for (const at of times)
    expect(await restoreTo(world, at)).toEqual({ texts: ['a'], mayLackFrom: written })
  expect(await restoreTo(world, mark(world))).toEqual({ texts: ['a', 'b'] })
})

test('a restore to a time between idle runs is complete, also if a later run is killed', async () => {
  await using world = await newWorld()
  await run(world, ['a'])
  const at = mark(world)
  await run(world, [])
  await run(world, ['b'])
  const log = await world.open('one', seldom)
  await log.append('t', 'c')
  await world.kill(log)
  await run(world, [])
  expect(await restoreTo(world, at)).toEqual({ texts: ['a'] })
})

test.each([
  ['fsync', expect.any(Date)],
  ['bucket', undefined],
] as const)(
  'a restore to a time after a kill knows what %s promises',
  async (durability, lacks) => {
    await using world = await newWorld()
    const log = await world.open('one', { durability })
    await log.append('t', 'a')
    await log.bucket.flush()
    await world.kill(log)
    expect(await restoreTo(world, mark(world))).toEqual({ texts: ['a'], mayLackFrom: lacks })
  },
)

test.each([365 * dayMs, 600_000, -365 * dayMs, -600_000])(
  'a run whose clock is off by %i ms spoils no other restore',
  async (offsetMs) => {
    await using world = await newWorld()
    await run(world, ['a'])
    const before = mark(world)
    await run(world, ['b'], offsetMs)
    await run(world, ['c'])
    const after = mark(world)
    await run(world, ['d'])
    world.time.set(world.time.now() + 3_600_000_000_000n)
    expect((await restoreTo(world, before)).texts).toEqual(['a'])
    expect(await restoreTo(world, after)).toEqual({ texts: ['a', 'b', 'c'] })
  },
)

test('a clock that was far ahead spoils no restore from a copy of the bucket', async () => {
  await using world = await newWorld()
  await run(world, ['a'])
  await run(world, [], 365 * dayMs)
  await run(world, ['b'])
  const at = mark(world)
  await run(world, ['c'])
  for (const object of world.memory.objects.values())
    object.time = Number(world.time.now() / 1_000_000n)
  expect(await restoreTo(world, at)).toEqual({ texts: ['a', 'b'] })
})

test('programs that close at once erase removed events from the bucket', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('people', secret)
  await log.bucket.flush()
  await log.redact('people', redaction)
  await log.close()
  for (let day = 0; day < 15; day++) {
    world.time.advance(dayMs)
    await run(world, ['done'])
  }
  expect(await world.objectsWith('Gretchen')).toEqual([])
})

test('after two runs that were too short for a checkpoint, the opening waits for it', async () => {
  await using world = await newWorld()
  await run(world, ['a'])
  world.time.advance(8 * dayMs)
  for (let runs = 0; runs < 2; runs++) {
    const log = await world.open('one')
    log.connection.fault = ({ name }) => {
      if (!name.startsWith('parts/0')) return undefined
      world.time.advance(6000)
      return new Promise(() => undefined)
    }
    await log.close()
  }
  expect(world.memory.names('checkpoints/')).toHaveLength(1)
  await world.open('one')
  expect(world.memory.names('checkpoints/')).toHaveLength(2)
})

test('a checkpoint from the future does not put off the next one', async () => {
  await using world = await newWorld()
  await run(world, ['a'])
  world.memory.objects.get('checkpoints/0000000000000001')!.time += 365 * dayMs
  await run(world, [])
  expect(world.memory.names('checkpoints/')).toHaveLength(2)
})

test.each([8000, -300_000])(
  "a writer whose clock is off by %i ms goes by the bucket's",
  async (offsetMs) => {
    await using world = await newWorld()
    const clock = new ProcessClock(world.time)
    clock.offsetMs = -offsetMs
    const log = await world.open('one', { clock, durability: 'bucket' })
    clock.offsetMs = offsetMs
    await log.append('t', 'a')
    const at = new Date(Number(world.time.now() / 1_000_000n) + 1000)
    world.time.advance(2000)
    await log.append('t', 'b')
    await log.close()
    expect(await restoreTo(world, at)).toEqual({ texts: ['a'] })
  },
)
