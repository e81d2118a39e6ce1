import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { range, texts } from '../../../../conformance/support.js'
import { FaultyLevel } from '../../../../tests-support/faulty-level.js'
import { problemsOf } from '../../../../tests-support/problems.js'
import { GoetheError } from '../../../contract/errors.js'
import { EventLog } from '../../event-log.js'
import {
  dueConditionsMax,
  dueConditionsMsMax,
  dueEventsMax,
  dueTermsMax,
  sortedWaitingMax,
} from './tuning.js'
import type { EventLogOptions } from '../../options.js'
import { Readers } from '../../read/readers.js'
import { bytesOfText } from '../../../contract/text/utf8.js'
import { manualClock } from '../../../testing.js'

function setUp() {
  const clock = manualClock()
  const level = new FaultyLevel(new MemoryLevel({ storeEncoding: 'view' }))
  const open = (options?: EventLogOptions) => EventLog.open(level, { clock, ...options })
  return { clock, level, open }
}

function entries(count: number, more: object = {}) {
  return range(1, count).map((at) => ({ event: `${at}`, key: `${at}`, delayMs: at, ...more }))
}

async function appendedTexts(log: EventLog): Promise<string[]> {
  await log.appendDue()
  return texts(await log.read('*').toArray())
}

test.for(['before', 'after'])(
  'a crash %s the write of due events appends each once',
  async (when) => {
    const { clock, level, open } = setUp()
    const crashed = await open()
    await crashed.append('a', [], { schedule: entries(3) })
    level.faults.write = async (operations, write) => {
      if (when === 'after') await write(operations)
      throw new Error('no space left on device')
    }
    clock.advance(2)
    await expect(crashed.appendDue()).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
    await crashed.close()
    level.faults = {}
    await using log = await open()
    expect(await appendedTexts(log)).toEqual(['1', '2'])
    clock.advance(1)
    expect(await appendedTexts(log)).toEqual(['1', '2', '3'])
  },
)

test.for([
  ['events', dueEventsMax + 1, {}],
  ['conditions', dueConditionsMax + 1, { unless: { in: 'other' } }],
] as const)('more %s than one commit takes keep their order', async ([, count, more]) => {
  const { clock, open } = setUp()
  await using log = await open()
  await log.append('a', [], { schedule: entries(count, more).toReversed() })
  clock.advance(count)
  expect(await appendedTexts(log)).toEqual(range(1, count).map(String))
  expect(log.status().commits).toBe(2)
})

test('opening and waiting read as much for many scheduled events as for a few', async () => {
  const readsWith = async (count: number): Promise<number[]> => {
    const { clock, level, open } = setUp()
    const first = await open()
    await first.append('a', [], { schedule: entries(count, { delayMs: 86_400_000 }) })
    await first.close()
    let entriesRead = 0
    level.faults.value = (_, value) => (entriesRead++, value)
    await using log = await open()
    await log.appendDue()
    clock.advance(30_000)
    await log.appendDue()
    return [log.status().storeReads, entriesRead]
  }
  expect(await readsWith(2000)).toEqual(await readsWith(20))
})

test('a timer runs only while an event waits', async () => {
  const { clock, open } = setUp()
  const timers = new Set<object>()
  const setTimer: typeof clock.setTimer = (callback, delayMs, kind) => {
    const timer = {}
    if (kind !== 'background') timers.add(timer)
    const cancel = clock.setTimer(() => (timers.delete(timer), callback()), delayMs)
    return () => (timers.delete(timer), cancel())
  }
  await using log = await open({ clock: { ...clock, setTimer } })
  await log.unschedule('a', 'k')
  expect([timers.size, log.status().features]).toEqual([0, []])
  await log.schedule('a', 'x', { key: 'k', delayMs: 86_400_000 })
  await log.appendDue()
  expect([timers.size, log.status().features]).toEqual([1, ['schedules']])
  await log.unschedule('a', 'k')
  clock.advance(1000)
  await log.appendDue()
  expect(timers.size).toBe(0)
})

test('an event follows the wall clock when that is set back or ahead', async () => {
  const { clock, open } = setUp()
  await using log = await open()
  const start = clock.now()
  await log.schedule('a', 'x', { key: 'k', delayMs: 5000 })
  clock.set(start - 60_000_000_000n)
  clock.advance(5000)
  expect(await appendedTexts(log)).toEqual([])
  clock.set(start + 5_000_000_000n)
  clock.advance(1000)
  for await (const event of log.read('a', { follow: true, limit: 1 }))
    expect(event.text()).toBe('x')
})

test('a held or read-only log leaves due events waiting', async () => {
  const { open } = setUp()
  const held = await open({ holdScheduled: true })
  await held.schedule('a', 'x', { key: 'k', delayMs: 0 })
  expect(await appendedTexts(held)).toEqual([])
  await held.close()
  const reading = await open({ readOnly: true })
  expect(await reading.scheduled('a')).toHaveLength(1)
  await reading.close()
  let isHeld = true
  await using log = await open({ holdScheduled: () => isHeld })
  expect(await appendedTexts(log)).toEqual([])
  isHeld = false
  expect(await appendedTexts(log)).toEqual(['x'])
})

test('a damaged scheduled event is reported, holds up no other, and can be replaced', async () => {
  const { clock, level, open } = setUp()
  await using log = await open()
  const errors: GoetheError[] = []
  log.on('error', (error) => errors.push(error))
  await log.append('a', [], { schedule: entries(3) })
  await level.below.put(bytesOfText('!meta!waiting:a:2'), bytesOfText('damaged'), {
    keyEncoding: 'view',
    valueEncoding: 'view',
  })
  clock.advance(3)
  expect(await appendedTexts(log)).toEqual(['1', '3'])
  expect(errors).toMatchObject([{ code: 'GOETHE_CORRUPT', details: { topic: 'a' } }])
  expect(await problemsOf(log)).toHaveLength(1)
  clock.advance(60_000)
  await log.appendDue()
  expect(log.status().scheduledOverdueMs).toBe(60_001)
  await log.schedule('a', 'again', { key: '2', delayMs: 70_000 })
  clock.advance(60_000)
  expect(await appendedTexts(log)).toEqual(['1', '3'])
  expect(log.status().scheduledOverdueMs).toBe(0)
  clock.advance(10_000)
  expect(await appendedTexts(log)).toEqual(['1', '3', 'again'])
})

test('verify reports a scheduled event that would never become due', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database, { clock: manualClock() })
  await log.append('a', [], { schedule: entries(1) })
  expect(await problemsOf(log)).toEqual([])
  await database.clear({ gte: '!meta!due:', lt: '!meta!due;' })
  expect(JSON.stringify(await problemsOf(log))).toContain("The scheduled event '1' lacks")
})

test('a topic with many scheduled events is listed in pages, and deleted', async () => {
  await using log = await setUp().open()
  await log.schedule('b', 'other', { key: 'other', delayMs: 2 })
  await log.append('a', [], { schedule: entries(sortedWaitingMax + 1) })
  const [first] = await log.scheduled('a', { limit: 1 })
  const next = await log.scheduled('a', { limit: 2, after: first!.position })
  expect([first!, ...next].map(({ key }) => key)).toEqual(['1', '2', '3'])
  await log.deleteTopic('a')
  expect((await log.scheduled('*')).map(({ key }) => key)).toEqual(['other'])
})

test('a page of large events ends early', async () => {
  await using log = await setUp().open()
  await log.append('a', [], { schedule: entries(10, { event: new Uint8Array(256 * 1024) }) })
  expect(await log.scheduled('a', { limit: 10 })).toHaveLength(8)
})

test.for(['large', 'slow'])('an append gets its turn between %s conditions', async (kind) => {
  const { clock, level } = setUp()
  let slowMs = 0
  const elapsedMs = (): number => (slowMs += kind === 'slow' ? dueConditionsMsMax : 0)
  await using log = await EventLog.open(level, { clock: { ...clock, elapsedMs } })
  const match = range(1, kind === 'large' ? dueTermsMax : 1).map((at) => ({
    tags: [`order:${at}`],
  }))
  await log.append('a', [], { schedule: entries(3, { unless: { match } }) })
  log.once('append', () => void log.append('a', 'between'))
  clock.advance(3)
  expect(await appendedTexts(log)).toEqual(['1', 'between', '2', '3'])
})

test('the condition of a due event sees each earlier event of the same commit', async () => {
  const { clock, open } = setUp()
  await using log = await open()
  await log.schedule('a', { type: 'Paid', payload: 'paid' }, { key: 'pay', delayMs: 1 })
  const unless = { match: { types: ['Paid'] } }
  await log.schedule('a', 'reminded', { key: 'remind', delayMs: 2, unless })
  clock.advance(2)
  expect(await appendedTexts(log)).toEqual(['paid'])
})

test('a due event has no id before its time, although the clock of its log is slow', async () => {
  const { clock, open } = setUp()
  const agreed = (): bigint => clock.now() + 60_000_000_000n
  await using log = await open({ scheduleClock: { earliest: agreed, latest: agreed } })
  const at = new Date(Number(clock.now() / 1_000_000n) + 30_000)
  await log.schedule('a', 'reminder', { key: 'soon', at })
  await log.appendDue()
  const id = BigInt(at.getTime()) * 1_000_000n
  expect(await log.read('a').toArray()).toMatchObject([{ id, time: at }])
  expect(log.status().features).not.toContain('times')
})

test.for([
  ['a second', 1000, false],
  ['an hour', 3_600_000, true],
] as const)(
  'a due event gets the time of a plain append if the clock has gone back by %s',
  async ([, backMs, isOutOfOrder]) => {
    const { clock, open } = setUp()
    let isHeld = true
    await using log = await open({ holdScheduled: () => isHeld })
    const start = clock.now()
    await log.schedule('a', 'reminder', { key: 'now', delayMs: 0 })
    clock.advance(backMs)
    await log.append('b', 'last')
    clock.set(start)
    isHeld = false
    await log.appendDue()
    expect(log.status().features?.includes('times')).toBe(isOutOfOrder)
    await log.append('a', 'plain')
    const [due, plain] = await log.read('a').toArray()
    expect([due!.text(), due!.time]).toEqual(['reminder', plain!.time])
  },
)

test('the conditions of one commit share their limit', async () => {
  const { clock, open } = setUp()
  await using log = await open()
  const match = range(1, dueTermsMax / 2).map((at) => ({ tags: [`order:${at}`] }))
  await log.append('a', [], { schedule: entries(3, { unless: { match } }) })
  log.once('append', () => void log.append('a', 'between'))
  clock.advance(3)
  expect(await appendedTexts(log)).toEqual(['1', '2', 'between', '3'])
})

test('a slow condition that meets damage ends its commit too', async () => {
  const { clock, level } = setUp()
  let slowMs = 0
  await using log = await EventLog.open(level, { clock: { ...clock, elapsedMs: () => slowMs } })
  await log.append('a', [], { schedule: entries(3, { unless: { in: 'other' } }) })
  using _damage = vi.spyOn(Readers.prototype, 'firstConflict').mockImplementation(async () => {
    slowMs += dueConditionsMsMax
    throw new GoetheError('GOETHE_CORRUPT', 'Damaged')
  })
  // Each commit reports its first failure.
  let commits = 0
  log.on('error', () => commits++)
  clock.advance(3)
  await log.appendDue()
  expect(commits).toBe(3)
})
