/** A query in some topics costs no more if other topics have its type or tag more often. */
import { EventLog, type EventQuery, type ReadTopics } from '@goethe/core'
import { ClassicLevel } from 'classic-level'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { Store } from '../../../core/src/level/store/store.js'
import { scannedEventsMax } from '../../../core/src/level/read/tuning.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { withoutMerges } from '../../../core/tests-support/without-features.js'
import { logDatabase } from '../index.js'

const tags = ['currency:eur']
const deposit = { type: 'Deposited', tags }
const two = ['mine-1', 'mine-2']
const byTag = { tags }
const byType = { types: ['Deposited'] }

/** Each own topic has a matching event before, between and after those of the others. */
async function fill(log: EventLog, others: number): Promise<void> {
  await log.append('long', Array<string>(scannedEventsMax).fill(''))
  for (let part = 0; part < 3; part++) {
    for (const topic of [...two, 'long']) await log.append(topic, [deposit, { type: 'Noted' }])
    for (let first = 0; part < 2 && first < others; first += 100) {
      const payloads = [deposit, { type: 'Closed', tags }]
      const entryOf = (_: unknown, at: number) => ({ topic: `other-${first + at}`, payloads })
      await log.appendAll(Array.from({ length: 100 }, entryOf))
    }
  }
}

describe.for(['the event index', 'labels'])('with %s', (index) => {
  const logs: { log: EventLog; store: Store }[] = []
  let folder: Awaited<ReturnType<typeof tempFolder>>

  beforeAll(async () => {
    folder = await tempFolder()
    using opening = vi.spyOn(Store, 'open')
    for (const others of [300, 1500]) {
      const path = `${folder.path}/${others}`
      const level = index === 'labels' ? new ClassicLevel(path) : logDatabase(path)
      const open = () => EventLog.open(level, { durability: 'os', ...withoutMerges })
      const first = await open()
      await fill(first, others)
      await first.close()
      logs.push({ log: await open(), store: (await opening.mock.results.at(-1)!.value) as Store })
    }
  })

  afterAll(async () => {
    for (const { log } of logs) await log.close()
    await folder[Symbol.asyncDispose]()
  })

  /** How many times more reads a call takes among five times as many topics. A few more do not count. */
  async function growthOf(call: (log: EventLog) => Promise<unknown>): Promise<number> {
    const costs: number[] = []
    for (const { log, store } of logs) {
      const before = store.reads
      await call(log)
      costs.push(store.reads - before)
    }
    return (costs[1]! - 10) / costs[0]!
  }

  const selections: ReadTopics[] = [two, { prefix: 'mine-' }, 'long', ['mine-1', 'long']]
  const queries: EventQuery[] = [byTag, byType]
  const reads = selections.flatMap((topics) =>
    queries.flatMap((match) => [false, true].map((reverse) => ({ topics, match, reverse }))),
  )

  it.for(reads)(
    'a read finds its events and passes few others: %j',
    async ({ topics, match, reverse }) => {
      const ids = (events: readonly { id: bigint }[]): bigint[] => events.map(({ id }) => id)
      const expected = new Map<EventLog, bigint[]>()
      for (const { log } of logs) {
        const all = await log.read(topics, { reverse }).toArray()
        expected.set(log, ids(all.filter(({ type }) => type === 'Deposited')))
      }
      const growth = await growthOf(async (log) => {
        const found = await log.read(topics, { match, reverse }).toArray()
        expect(found.length).toBeGreaterThanOrEqual(3)
        expect(ids(found)).toEqual(expected.get(log))
      })
      expect(growth).toBeLessThan(1.5)
    },
  )

  it.for([{ types: ['Closed'] }, { types: ['Closed'], tags }])(
    'a condition passes few events of others: %j',
    async (match) => {
      const unless = { in: two, match }
      expect(await growthOf((log) => log.append('transfers', 'x', { unless }))).toBeLessThan(1.5)
    },
  )

  it('a condition still finds the last event of its second topic', async () => {
    const { log } = logs[1]!
    const [last] = await log.read(two[1]!, { match: byType, reverse: true, limit: 1 }).toArray()
    for (const match of queries) {
      const [first] = await log.read(two[0]!, { match, reverse: true, limit: 1 }).toArray()
      const append = (after: bigint) =>
        log.append('transfers', 'x', { unless: { in: two, match, after } })
      await expect(append(first!.id)).rejects.toMatchObject({ code: 'GOETHE_CONFLICT' })
      await append(last!.id)
    }
  })
})

it('a search in a long topic stops passing the postings of another one', async () => {
  await using folder = await tempFolder()
  using opening = vi.spyOn(Store, 'open')
  await using log = await EventLog.open(logDatabase(folder.path), { durability: 'os' })
  const { eventIndex } = (await opening.mock.results[0]!.value) as Store
  await log.append('long', Array<string>(scannedEventsMax).fill(''))
  await log.append(
    'other',
    Array.from({ length: 20_000 }, () => deposit),
  )
  const { lastId } = await log.append('long', deposit)
  using find = vi.spyOn(eventIndex!, 'find')
  expect(await log.read('long', { match: byTag }).toArray()).toMatchObject([{ id: lastId }])
  // All postings would take 40 searches.
  expect(find.mock.calls.length).toBeGreaterThan(1)
  expect(find.mock.calls.length).toBeLessThan(15)
})
