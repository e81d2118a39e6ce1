/** Counts what a load by tag reads. The clocks stand still, so that the disk seems fast and merges do not pause. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog, type LogEvent } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mergedBlockCount } from '../../core/tests-support/stored-blocks.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel } from './index.js'
import { Segment } from './segment.js'

beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const matchOf = (order: number) => ({ tags: [`order:${order}`] })
const textOf = (order: number, step: number) => `${order}, ${step}`.padEnd(200)
const historyOf = (order: number) => Array.from({ length: 10 }, (_, step) => textOf(order, step))
const textsOf = (events: LogEvent[]) => events.map((event) => event.text())

/** Opens a log anew whose orders have ten events each. */
async function shop(orders: number, eventsPerAppend: number, cacheBytesMax?: number) {
  const folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  const options = { clock: manualClock(), durability: 'os', cacheBytesMax } as const
  const first = await EventLog.open(level, options)
  for (let step = 0; step < 10; step++) {
    for (let order = 0; order < orders; order += eventsPerAppend) {
      const events = Array.from({ length: eventsPerAppend }, (_, at) => ({
        payload: textOf(order + at, step),
        ...matchOf(order + at),
      }))
      await first.append('orders', events)
    }
  }
  if (orders / eventsPerAppend > 205) {
    await expect.poll(() => level.has('!meta!merged')).toBe(true)
  }
  await first.close()
  const log = await EventLog.open(level, options)
  const load = (order: number) => log.read('orders', { match: matchOf(order) }).toArray()
  await log.describe('orders')
  await load(0)
  const getNow = vi.spyOn(level, 'getNow')
  return {
    log,
    level,
    load,
    async costOf(work: () => Promise<unknown>) {
      getNow.mockClear()
      const { storeReads } = log.status()
      await work()
      const values = getNow.mock.results.flatMap(({ value }) => value as Uint8Array[])
      const bytes = values.reduce((sum, { length }) => sum + length, 0)
      return {
        reads: log.status().storeReads - storeReads,
        keys: values.length,
        kB: Math.round(bytes / 1000),
      }
    },
    async [Symbol.asyncDispose]() {
      await log.close()
      await folder[Symbol.asyncDispose]()
    },
  }
}

it.for([
  { eventsPerAppend: 1, kB: 101 },
  { eventsPerAppend: 8, kB: 104 },
])(
  'after appends of $eventsPerAppend, a load is one read of $kB kB, and its condition none',
  async ({ eventsPerAppend, kB }) => {
    await using subject = await shop(210 * eventsPerAppend, eventsPerAppend)
    const { log, level, load, costOf } = subject
    expect(await mergedBlockCount(level)).toBeGreaterThan(0)
    let seen: LogEvent[] = []
    expect(await costOf(async () => (seen = await load(100)))).toEqual({ reads: 1, keys: 10, kB })
    const match = matchOf(100)
    const decide = () => log.append('orders', match, { unless: { match, after: seen.at(-1)!.id } })
    expect(await costOf(decide)).toMatchObject({ reads: 0 })
    expect(await costOf(() => load(100))).toMatchObject({ reads: 0 })
    expect(textsOf(await load(100))).toEqual([...historyOf(100), ''])
  },
)

it('a load from known blocks looks up no key, and reads only the pieces with its events', async () => {
  await using subject = await shop(160, 80)
  const { load, costOf } = subject
  await load(1)
  const fill = vi.spyOn(Segment.prototype, 'fillNow')
  expect(await costOf(() => load(40))).toMatchObject({ keys: 0 })
  const sizes = () => fill.mock.calls.splice(0).map(([, { length }]) => length)
  // These events reach from one piece into the next.
  expect(sizes()).toEqual(Array(10).fill(1024))
  expect(textsOf(await load(41))).toEqual(historyOf(41))
  expect(sizes()).toEqual(Array(10).fill(512))
})

it('in a topic far larger than the cache, only the second load of a block outlines it', async () => {
  await using subject = await shop(160, 80, 150_000)
  const { load, costOf } = subject
  expect(await costOf(() => load(1))).toMatchObject({ keys: 10 })
  expect(await costOf(() => load(2))).toMatchObject({ keys: 0 })
  expect(textsOf(await load(3))).toEqual(historyOf(3))
})

it('a block that loads read often stays in memory, until it changes', async () => {
  await using subject = await shop(160, 80)
  const { log, load } = subject
  const fill = vi.spyOn(Segment.prototype, 'fillNow')
  for (let order = 1; order < 60; order++) {
    const events = await load(order)
    expect(textsOf(events)).toEqual(historyOf(order))
    for (const { payload } of events) payload.fill(0)
  }
  // For each of ten blocks, 32 pieces and then the whole.
  expect(fill).toHaveBeenCalledTimes(10 * 33)
  await log.redact('orders', { match: matchOf(60), reason: 'asked' })
  expect(await load(60)).toEqual([])
  expect(textsOf(await load(61))).toEqual(historyOf(61))
})

it('a load of a few blocks waits for nothing', async () => {
  await using subject = await shop(160, 80)
  const loaded = subject.log.read('orders', { match: matchOf(40) }).load(Infinity)
  expect(textsOf(loaded as LogEvent[])).toEqual(historyOf(40))
})

it('a load from known blocks notices damage', async () => {
  await using subject = await shop(160, 80)
  await subject.load(1)
  const path = join(subject.level.location, 'segments', '0000000001.segment')
  const bytes = await readFile(path)
  bytes[bytes.indexOf(textOf(40, 5))]! ^= 1
  await writeFile(path, bytes)
  await expect(subject.load(40)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})

it('a load from known blocks follows a redaction, a trim and a moved block', async () => {
  await using subject = await shop(160, 80)
  const { log, load } = subject
  await load(1)
  await log.redact('orders', { match: matchOf(20), reason: 'asked' })
  expect(await load(20)).toEqual([])
  expect(textsOf(await load(21))).toEqual(historyOf(21))
  vi.spyOn(Segment.prototype, 'fillNow').mockReturnValueOnce(false)
  expect(textsOf(await load(22))).toEqual(historyOf(22))
  await log.trim('orders', { before: (await load(30))[0]!.id })
  expect(textsOf(await load(23))).toEqual(historyOf(23).slice(1))
})

it('a load frees no condition that an earlier or a later event breaks', async () => {
  await using subject = await shop(100, 10)
  const { log, load } = subject
  const decide = (order: number, { id }: LogEvent) =>
    log.append('orders', 'decided', { unless: { match: matchOf(order), after: id } })
  const conflict = { code: 'GOETHE_CONFLICT' }
  // The log remembers the ages of tags only from the first condition on.
  for (const order of [20, 30]) {
    const seen = await load(order)
    await log.append('orders', matchOf(order))
    await expect(decide(order, seen.at(-1)!)).rejects.toMatchObject(conflict)
  }
  await expect(decide(40, (await load(40)).at(-2)!)).rejects.toMatchObject(conflict)
})

it('loaded events share no memory with later loads', async () => {
  await using subject = await shop(100, 10)
  const orders = [10, 11, 20, 12, 21, 30, 22]
  for (let round = 0; round < 3; round++) {
    const all = await Promise.all(orders.map(subject.load))
    expect(all.map(textsOf)).toEqual(orders.map(historyOf))
    for (const { payload } of all.flat()) payload.fill(0)
  }
})

it('a load that a redaction overtakes neither returns nor keeps the content', async () => {
  await using subject = await shop(100, 10)
  const { log, level, load } = subject
  await load(21)
  vi.spyOn(level, 'getNow').mockReturnValue(undefined)
  const getMany = level._getMany.bind(level)
  let redaction: Promise<unknown> | undefined
  vi.spyOn(level, '_getMany').mockImplementationOnce(async (keys, options) => {
    const values = await getMany(keys, options)
    redaction = log.redact('orders', { match: matchOf(20), reason: 'asked' })
    await expect.poll(() => log.seek('orders', 921)).toMatchObject({ tags: [] })
    return values
  })
  expect(await load(20)).toEqual([])
  expect(await redaction).toMatchObject({ count: 10 })
  expect(await load(20)).toEqual([])
})
