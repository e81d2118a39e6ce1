import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { problemsOf } from '../../../tests-support/problems.js'
import { mergedBlockCount, storedBlocks } from '../../../tests-support/stored-blocks.js'
import { withoutMerges } from '../../../tests-support/without-features.js'
import { RecordReader } from '../../contract/format/record.js'
import { type AppendEntry, EventLog, type EventLogOptions, type LogEvent } from '../../index.js'
import { views } from '../store/database.js'
import { keyspaces } from '../store/keyspace.js'

const startMs = Date.parse('2024-03-01')

/** Pairs of events have the same time, and an hour has 240 events. */
function entriesOf(count: number, topicAt = (at: number): string => (at % 300 < 290 ? 'a' : 'b')) {
  return Array.from({ length: count }, (_, at): AppendEntry => {
    const labels = at % 7 === 0 && at > 240 ? { type: 'Seventh', tags: [`n:${at}`] } : {}
    const time = new Date(startMs + (at >> 1) * 30_000)
    return { topic: topicAt(at), payloads: { payload: `event ${at}`, ...labels }, time }
  })
}

async function openLog(options: EventLogOptions = {}) {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  return { database, log: await EventLog.open(database, options) }
}

const textOf = (events: LogEvent[]): string => JSON.stringify(events)

async function answersOf(log: EventLog): Promise<unknown[]> {
  return [
    textOf(await log.read('*').toArray()),
    textOf(await log.read('a', { reverse: true, from: 700, limit: 300 }).toArray()),
    textOf(await log.read('*', { match: { types: ['Seventh'] } }).toArray()),
    textOf(await log.read('a', { match: { tags: ['n:490'] } }).toArray()),
    await log.histogram('*'),
    await log.describe('a'),
  ]
}

it('a commit with many times writes merged blocks, which answer as small ones do', async () => {
  const [merging, plain] = [await openLog(), await openLog(withoutMerges)]
  await using log = merging.log
  await using other = plain.log
  const live = log.read('*', { from: 'end', follow: true, limit: 1200 }).toArray()
  expect(await log.appendAll(entriesOf(1200))).toEqual(await other.appendAll(entriesOf(1200)))
  expect(await storedBlocks(merging.database)).toHaveLength(12)
  expect(await mergedBlockCount(plain.database)).toBe(0)
  expect(textOf(await live)).toBe(textOf(await other.read('*').toArray()))
  expect(await answersOf(log)).toEqual(await answersOf(other))
  for (const each of [log, other]) await each.trim('a', { before: 333 })
  expect(await answersOf(log)).toEqual(await answersOf(other))
  expect(await problemsOf(log)).toEqual([])
})

it('the background merges begin behind such a commit, also in the next process', async () => {
  const { database, log } = await openLog()
  const receipts = await log.appendAll(entriesOf(1200))
  const mark = await database.get(keyspaces('').meta.key('merged'))
  expect(new RecordReader(mark!).id()).toBe(receipts.at(-1)!.lastId)
  await log.close()
})

it('a commit leaves its blocks to the background merges if topics take turns', async () => {
  const { database, log } = await openLog()
  await log.appendAll(entriesOf(1000, (at) => (at < 20 ? 'a' : `topic-${at % 5}`)))
  expect(await mergedBlockCount(database)).toBe(0)
  await log.close()
})

it('a commit does not merge its blocks if many small ones come before it', async () => {
  const { database, log } = await openLog()
  const entries = entriesOf(1800)
  await log.appendAll(entries.slice(0, 600))
  await log.appendAll(entries.slice(600))
  expect(await mergedBlockCount(database)).toBe(0)
  await log.close()
})
