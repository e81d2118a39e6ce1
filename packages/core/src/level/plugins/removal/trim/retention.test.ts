import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { withoutDefaultHold } from '../../../../contract/cursor/hold-option.js'
import { EventLog, type EventLogOptions, type LogEventMap } from '../../../../index.js'
import { type ManualClock, manualClock } from '../../../../testing.js'

const one = new Uint8Array([1])
const minute = 60_000
const day = 24 * 60 * minute
const year = 365 * day

function jump(clock: ManualClock, ms: number): void {
  clock.set(clock.now() + BigInt(ms) * 1_000_000n)
}

function open(
  clock: ManualClock,
  database = new MemoryLevel<string, string>(),
  options: EventLogOptions = {},
): Promise<EventLog> {
  return EventLog.open(database, { clock, ...options })
}

/** Resolves with the next event of this name. */
function next<Name extends keyof LogEventMap>(
  log: EventLog,
  name: Name,
): Promise<Parameters<LogEventMap[Name]>[0]> {
  return new Promise((resolve) => {
    log.once(name, resolve as never)
  })
}

it('keeps young events when the clock jumps ahead, tells of it, and goes on after a day', async () => {
  const clock = manualClock()
  await using log = await open(clock)
  await log.append('a', [one, one])
  await log.setRetention('a', { ageMs: 2 * day })
  jump(clock, year)
  const held = next(log, 'retentionHeld')
  clock.advance(minute)
  expect(await held).toEqual({ clockAheadMs: year })
  expect(log.status().retentionHeldMs).toBe(year)
  expect((await log.describe('a')).count).toBe(2)
  const begin = clock.elapsedMs()
  let trimmed: unknown
  log.once('trim', (result) => (trimmed = result))
  while (trimmed === undefined) {
    clock.advance(minute)
    await new Promise((resolve) => setImmediate(resolve))
  }
  expect(trimmed).toMatchObject({ topic: 'a', count: 2 })
  expect(clock.elapsedMs() - begin).toBeGreaterThanOrEqual(day - minute)
})

it('removes old events at once when a program enforces retention itself', async () => {
  const clock = manualClock()
  await using log = await open(clock)
  await log.append('a', one)
  await log.setRetention('a', { ageMs: 2 * day })
  jump(clock, year)
  await log.enforceRetention()
  expect((await log.describe('a')).count).toBe(0)
})

it('keeps young events when it is opened with a clock that is ahead', async () => {
  const clock = manualClock()
  const database = new MemoryLevel<string, string>()
  const before = await open(clock, database)
  await before.append('a', one)
  await before.setRetention('a', { ageMs: day })
  await before.close()
  jump(clock, year)
  await using log = await open(clock, database)
  const held = next(log, 'retentionHeld')
  clock.advance(minute)
  await held
  expect((await log.describe('a')).count).toBe(1)
})

it('removes events at their age although one append was made with a clock a year ahead', async () => {
  const clock = manualClock()
  jump(clock, year)
  const database = new MemoryLevel<string, string>()
  const before = await open(clock, database)
  await before.append('a', one)
  jump(clock, -year)
  await before.append('a', one)
  await before.setRetention('a', { ageMs: day })
  clock.advance(minute)
  await before.append('a', one)
  await before.enforceRetention()
  await before.close()
  clock.advance(day - minute)
  await using log = await open(clock, database)
  await log.enforceRetention()
  expect((await log.describe('a')).first?.sequence).toBe(3)
  clock.advance(minute)
  await log.enforceRetention()
  expect((await log.describe('a')).count).toBe(0)
})

it('measures age by the time that it is given', async () => {
  const clock = manualClock()
  const right = clock.now()
  jump(clock, year)
  await using log = await open(clock, undefined, { retentionNow: () => right })
  await log.append('a', one)
  await log.setRetention('a', { ageMs: 1 })
  await log.enforceRetention()
  expect((await log.describe('a')).count).toBe(1)
})

it('writes nothing while no event is beyond its bounds', async () => {
  const clock = manualClock()
  const database = new MemoryLevel<string, string>()
  await using log = await open(clock, database)
  await log.append('a', one)
  await log.setRetention('a', { ageMs: day, count: 10, bytes: 10 })
  let writes = 0
  database.on('write', () => writes++)
  clock.advance(minute)
  await log.enforceRetention()
  expect(writes).toBe(0)
})

it('keeps an event that came after a small step back of a clock that is confirmed later', async () => {
  const clock = manualClock()
  const database = new MemoryLevel<string, string>()
  const first = await open(clock, database)
  await first.append('a', one)
  await first.setRetention('a', { ageMs: day })
  await first.close()
  clock.advance(2 * day)
  await using log = await open(clock, database)
  jump(clock, -1000)
  await log.append('a', one)
  await log.enforceRetention()
  expect(await log.describe('a')).toMatchObject({ count: 1, first: { sequence: 2 } })
})

it('enforces the retention as of the call, also while an earlier run is in progress', async () => {
  const clock = manualClock()
  await using log = await open(clock)
  const topics = Array.from({ length: 20 }, (_, number) => `room-${number}`)
  for (const topic of topics) await log.setRetention(topic, { count: 2 })
  for (let round = 0; round < 5; round++) {
    for (const topic of topics) await log.append(topic, one)
    clock.advance(day)
  }
  const countAfterEnforcing = async (): Promise<number> => {
    await log.enforceRetention()
    return (await log.read('*').toArray()).length
  }
  expect(await Promise.all([countAfterEnforcing(), countAfterEnforcing()])).toEqual([40, 40])
})

it('closes while a call of enforceRetention waits for an earlier run', async () => {
  const log = await open(manualClock())
  await log.append('a', [one, one])
  await log.setRetention('a', { count: 1 })
  const calls = [log.enforceRetention(), log.enforceRetention()]
  await log.close()
  expect(await Promise.all(calls)).toEqual([undefined, undefined])
})

it('enforceRetention does not wait for a manual clock that has moved during a run', async () => {
  const clock = manualClock()
  await using log = await open(clock)
  const topics = Array.from({ length: 12 }, (_, number) => `camera-${number}`)
  for (const topic of topics) await log.setRetention(topic, { ageMs: 2.5 * day })
  for (let round = 0; round < 4; round++) {
    for (const topic of topics) await log.append(topic, new Uint8Array(100_000))
    clock.advance(day)
  }
  await log.enforceRetention()
  expect(await log.read('*').toArray()).toHaveLength(24)
})

it('closing applies the retention after appends, and spares what a hold with a query keeps', async () => {
  const [clock, database] = [manualClock(), new MemoryLevel<string, string>()]
  const first = await open(clock, database)
  await first
    .cursor('held', 'refunds', { hold: true, match: { types: ['Refunded'] } })
    .read()
    .toArray()
  for (const topic of ['free', 'held']) {
    await first.setRetention(topic, { count: 1 })
    await first.append(topic, ['a', { type: 'Refunded' }, 'c'])
  }
  await first.close()
  await using log = await open(clock, database)
  expect([(await log.describe('free')).count, (await log.describe('held')).count]).toEqual([1, 2])
})

it.each([
  ['a', 'has stored no hold', withoutDefaultHold, false, 3],
  ['*', 'has stored no hold', withoutDefaultHold, false, 3],
  ['a', 'has the default hold', {}, false, 3],
  ['a', 'wants no hold', { hold: false }, false, 1],
  ['*', 'wants no hold', { hold: false }, false, 1],
  ['a', 'was released', withoutDefaultHold, true, 1],
])(
  'closing respects an absent consumer of %s that %s',
  async (topics, _, options, isReleased, left) => {
    const [clock, database] = [manualClock(), new MemoryLevel<string, string>()]
    const worker = await open(clock, database)
    await worker.append('a', 'finished')
    for await (const { ack } of worker.consumer(topics, 'mailer', options)) {
      await ack()
      break
    }
    if (isReleased) await worker.setHold(topics, 'mailer', false)
    await worker.close()
    const producer = await open(clock, database)
    await producer.setRetention('a', { count: 1 })
    await producer.append('a', [one, one, one])
    await producer.close()
    await using log = await open(clock, database)
    expect((await log.describe('a')).count).toBe(left)
  },
)

it('closing leaves the retention to a program with a very long interval', async () => {
  const [clock, database] = [manualClock(), new MemoryLevel<string, string>()]
  const first = await open(clock, database, { retentionIntervalMs: year })
  await first.setRetention('a', { count: 1 })
  await first.append('a', [one, one])
  await first.close()
  await using log = await open(clock, database)
  expect((await log.describe('a')).count).toBe(2)
})

it('closing removes nothing after a process has only read, or by a clock that has jumped', async () => {
  const [clock, database] = [manualClock(), new MemoryLevel<string, string>()]
  const writer = await open(clock, database)
  await writer.setRetention('a', { ageMs: day })
  await writer.append('a', one)
  jump(clock, year)
  await writer.close()
  const reader = await open(clock, database, { trustClock: true })
  await reader.read('a').toArray()
  await reader.close()
  await using log = await open(clock, database)
  expect((await log.describe('a')).count).toBe(1)
})
