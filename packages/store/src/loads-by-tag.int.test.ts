/** Counts what a load by tag reads. The clocks stand still, so that the disk seems fast and merges do not pause. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog, type LogEvent } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mergedBlockCount } from '../../core/tests-support/stored-blocks.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel, logDatabase } from './index.js'
import { Segment } from './segments/segment.js'

beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const matchOf = (order: number) => ({ tags: [`order:${order}`] })
const textOf = (order: number, step: number) => `${order}, ${step}`.padEnd(200)
const historyOf = (order: number) => Array.from({ length: 10 }, (_, step) => textOf(order, step))
const textsOf = (events: LogEvent[]) => events.map((event) => event.text())

/** Opens a log anew whose orders have ten events each. */
async function shop(orders: number, eventsPerAppend: number) {
  const folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  const options = { clock: manualClock(), durability: 'os' } as const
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
  await log.read('*', { match: matchOf(0) }).toArray()
  return {
    log,
    level,
    load,
    /** Counts the keys and scans of LevelDB, and the reads of segments. */
    async costOf(work: () => Promise<unknown>) {
      using getNow = vi.spyOn(level, 'getNow')
      using getMany = vi.spyOn(level, 'getMany')
      using iterator = vi.spyOn(level, 'iterator')
      using fill = vi.spyOn(Segment.prototype, 'fillNow')
      await work()
      const bytes = fill.mock.calls.reduce((sum, [, { length }]) => sum + length, 0)
      return {
        keys: [...getNow.mock.calls, ...getMany.mock.calls].flatMap(([keys]) => [...keys]).length,
        scans: iterator.mock.calls.length,
        reads: fill.mock.calls.length,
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
  { eventsPerAppend: 1, cost: { keys: 5, reads: 5, kB: 47 } },
  { eventsPerAppend: 8, cost: { keys: 0, reads: 10, kB: 41 } },
])(
  'after merged appends of $eventsPerAppend, a load reads each event once, and its condition nothing',
  async ({ eventsPerAppend, cost }) => {
    await using subject = await shop(210 * eventsPerAppend, eventsPerAppend)
    const { log, level, load, costOf } = subject
    expect(await mergedBlockCount(level)).toBeGreaterThan(0)
    let seen: LogEvent[] = []
    expect(await costOf(async () => (seen = await load(100)))).toEqual({ scans: 0, ...cost })
    const match = matchOf(100)
    const decide = () => log.append('orders', match, { unless: { match, after: seen.at(-1)!.id } })
    expect(await costOf(decide)).toEqual({ keys: 0, scans: 0, reads: 0, kB: 0 })
    expect(textsOf(await load(100))).toEqual([...historyOf(100), ''])
  },
)

it('every kind of read by tag takes the same path: one read up to each event, and no key', async () => {
  await using subject = await shop(160, 80)
  const { log, costOf } = subject
  const match = matchOf(10)
  const reads = [
    () => log.read('orders', { match }).toArray(),
    () => log.read('*', { match }).toArray(),
    () => log.read(['orders', 'returns'], { match }).toArray(),
    () => log.read({ prefix: 'or' }, { match }).toArray(),
    async () => (await log.read('orders', { match, reverse: true }).toArray()).reverse(),
    async () => {
      const events: LogEvent[] = []
      for await (const event of log.read('orders', { match })) events.push(event)
      return events
    },
  ]
  for (const read of reads) {
    const cost = await costOf(async () => expect(textsOf(await read())).toEqual(historyOf(10)))
    expect(cost).toEqual({ keys: 0, scans: 0, reads: 10, kB: 32 })
  }
})

it('a tag that most events have is read in whole blocks, and other types cost no read', async () => {
  await using subject = await shop(10, 10)
  const { log, costOf } = subject
  const typeOf = (at: number) => (at % 500 === 7 ? 'Rare' : 'Usual')
  const events = Array.from({ length: 5000 }, (_, at) => ({
    type: typeOf(at),
    tags: ['shop'],
    payload: `${at}`,
  }))
  await log.append('orders', events)
  const count = async (match: object) => (await log.read('orders', { match }).toArray()).length
  const all = await costOf(async () => expect(await count({ tags: ['shop'] })).toBe(5000))
  expect(all.keys + all.reads).toBeLessThan(40)
  const rare = await costOf(async () =>
    expect(await count({ tags: ['shop'], types: ['Rare'] })).toBe(10),
  )
  expect(rare).toMatchObject({ keys: 0, scans: 0, reads: 10 })
})

it('a load goes on while a loop of other calls uses up each turn', async () => {
  await using subject = await shop(10, 10)
  let now = 0
  vi.mocked(performance.now).mockImplementation(() => (now += 0.1))
  let loaded = 0
  const lag = () => subject.log.cursor('orders', 'worker').lag()
  for (let count = 0; count < 20; count++) void subject.load(1).then(() => loaded++)
  for (let left = 100_000; left > 0; left--) if ((await lag()) > 0 && loaded === 20) break
  expect(loaded).toBe(20)
})

it('a load notices damage', async () => {
  await using subject = await shop(160, 80)
  await subject.load(1)
  const path = join(subject.level.location, 'segments', '0000000001.segment')
  const bytes = await readFile(path)
  bytes[bytes.indexOf(textOf(40, 5))]! ^= 1
  await writeFile(path, bytes)
  await expect(subject.load(40)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})

it('a load follows a redaction, a trim and a moved block', async () => {
  await using subject = await shop(160, 80)
  const { log, load } = subject
  await load(1)
  await log.redact('orders', { match: matchOf(20), reason: 'asked', keepTags: [] })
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
  vi.spyOn(Segment.prototype, 'fillNow').mockReturnValue(false)
  const getMany = level._getMany.bind(level)
  let redaction: Promise<unknown> | undefined
  vi.spyOn(level, '_getMany').mockImplementationOnce(async (keys, options) => {
    const values = await getMany(keys, options)
    redaction = log.redact('orders', { match: matchOf(20), reason: 'asked', keepTags: [] })
    await expect.poll(() => log.seek('orders', 921)).toMatchObject({ tags: [] })
    return values
  })
  expect(await load(20)).toEqual([])
  expect(await redaction).toMatchObject({ count: 10 })
  expect(await load(20)).toEqual([])
})

it('a query does not wait for a trim that the store has not written yet', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level)
  const match = { tags: ['door'] }
  for (let count = 0; count < 3; count++) await log.append('doors', match)
  let release!: () => void
  let outage: Promise<void> | undefined = new Promise((resolve) => (release = resolve))
  const asked = new Promise<void>((resolve) => level.delayWrites(() => (resolve(), outage)))
  const trim = log.trim('doors', { before: 3 })
  await asked
  expect(await log.read('doors', { match }).toArray()).toHaveLength(3)
  outage = undefined
  release()
  await trim
})
