import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { assertCode } from '../../../tests-support/assert-code.js'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import {
  always,
  appendShuffled,
  dayMs,
  expectRightTimes,
  historyMs,
} from '../../../tests-support/late-log.js'
import { problemsOf } from '../../../tests-support/problems.js'
import { withoutFeatures } from '../../../tests-support/without-features.js'
import { EventLog } from '../../index.js'
import { manualClock } from '../../testing.js'
import { views } from '../store/database.js'
import { keyspaces } from '../store/keyspace.js'

type Level = MemoryLevel<Uint8Array, Uint8Array>

const { times, events } = keyspaces('')
const newLevel = (): Level => new MemoryLevel<Uint8Array, Uint8Array>(views)
const recordsOf = (level: Level, kind: string) => level.iterator(times.rangeOf(kind)).all()

/** Resolves once the store has so many records of each kind. */
async function untilStored(level: Level, counts: Record<string, number>): Promise<void> {
  const stored = async (): Promise<[string, number][]> =>
    await Promise.all(
      Object.keys(counts).map(async (kind) => [kind, (await recordsOf(level, kind)).length]),
    )
  await expect.poll(stored, { interval: 5, timeout: 20_000 }).toEqual(Object.entries(counts))
}

/** A closed log with a section and a note. */
async function smallLog(): Promise<Level> {
  const level = newLevel()
  await using log = await EventLog.open(level)
  await appendShuffled(log, 16)
  await log.deleteTopic('b')
  await untilStored(level, { s: 1, c: 0 })
  await appendShuffled(log, 4, { seed: 2 })
  await log.close()
  await level.open()
  return level
}

it('a log whose events are in order stores nothing for times', async () => {
  const level = newLevel()
  const clock = manualClock(new Date(historyMs))
  await using log = await EventLog.open(level, { clock })
  await log.append('a', 'old', { time: new Date(historyMs) })
  clock.advance(dayMs)
  await log.append('a', 'new')
  await log.trim('a', { before: new Date(historyMs + 1) })
  expect(await recordsOf(level, '')).toEqual([])
  expect(log.status().features).toEqual([])
})

it('notes become sections, which are merged, and a follower gives the same answers', async () => {
  const [level, copy] = [newLevel(), newLevel()]
  await using log = await EventLog.open(level)
  for (const [key, value] of await level.iterator().all()) await copy.put(key, value)
  await using follower = await EventLog.open(copy, { readOnly: true })
  let applied = Promise.resolve()
  level.on('write', (written: { type: 'put'; encodedKey: never; encodedValue: never }[]) => {
    const batch = written.map(({ type, encodedKey: key, encodedValue: value }) => {
      return { type, key, value }
    })
    applied = applied.then(() => copy.batch(batch))
  })
  expect(await follower.seek('a', new Date(0))).toBeUndefined()
  await appendShuffled(log, 4096 + 100)
  // These reads meet the merge.
  await expectRightTimes(log)
  await untilStored(level, { s: 1, c: 1, p: 513 })
  await applied
  await expectRightTimes(follower)
  expect(await problemsOf(log)).toEqual([])

  const [first] = await log.read('a', { limit: 1 }).toArray()
  await log.trim('a', { before: 'end' })
  await applied
  // A removed event's id is refused only while the topic has events out of order.
  expect(await follower.read('a', { from: { after: first!.id }, ...always }).toArray()).toEqual([])
  await expectRightTimes(follower)
})

it('the entries and totals of removed events leave the store', async () => {
  const level = newLevel()
  await using log = await EventLog.open(level)
  await appendShuffled(log, 1024 + 100)
  await untilStored(level, { s: 1, c: 1, p: 129 })
  await log.trim('a', { before: 100 })
  await log.redact('*', { match: { tags: ['parcel:3'] }, reason: 'asked', keepTags: ['common'] })
  await expectRightTimes(log)
  expect(await problemsOf(log)).toEqual([])
  await log.deleteTopic('a')
  await log.trim('b', { before: 'end' })
  await untilStored(level, { '': 0 })
  await appendShuffled(log, 10)
  await expectRightTimes(log)
})

it('sections and totals keep times before 1970, and only those need the feature', async () => {
  const level = newLevel()
  await using log = await EventLog.open(level)
  await appendShuffled(log, 10)
  expect(log.status().features).not.toContain('early')
  const startMs = Date.parse('1969-06-01')
  await appendShuffled(log, 10, { startMs: Date.parse('0001-01-01') })
  await appendShuffled(log, 1024 + 100, { startMs })
  await untilStored(level, { s: 1, c: 1 })
  await log.trim('a', { before: 100 })
  await expectRightTimes(log, startMs)
  expect(await problemsOf(log)).toEqual([])
  expect(log.status().features).toContain('early')
})

it('the lists keep their plain form until the log may get the compact one', async () => {
  const level = newLevel()
  const pageBytes = async (): Promise<number> =>
    (await recordsOf(level, 'p')).reduce((sum, [, value]) => sum + value.length, 0)
  const held = await EventLog.open(level, withoutFeatures('compact'))
  await appendShuffled(held, 1024 + 100)
  await untilStored(level, { s: 1, c: 1 })
  expect(held.status().features).not.toContain('compact')
  await held.close()
  await using log = await EventLog.open(level)
  const plainBytes = await pageBytes()
  await appendShuffled(log, 1024, { seed: 2 })
  await untilStored(level, { s: 2 })
  await appendShuffled(log, 10, { seed: 3, startMs: Date.parse('1969-06-01') })
  expect(log.status().features).toContain('compact')
  expect((await pageBytes()) - plainBytes).toBeLessThan(0.7 * plainBytes)
  await expectRightTimes(log)
  expect(await problemsOf(log)).toEqual([])
})

it('the totals of a topic need one record for 64 intervals, however often it is appended to', async () => {
  const level = newLevel()
  const clock = manualClock(new Date(historyMs))
  await using log = await EventLog.open(level, { clock })
  for (let at = 0; at < 1024; at++) {
    await log.append('a', 'live')
    await log.append('a', 'x'.repeat(at), { time: new Date(historyMs + at * 600_000 - 3_600_000) })
    clock.advance(600_000)
  }
  await untilStored(level, { c: 0 })
  expect(await recordsOf(level, 'h')).toHaveLength(3)
})

it('the next process deletes the pages of a merge whose write has failed', async () => {
  const below = newLevel()
  const level = new FaultyLevel(below)
  let pageWrites = 0
  level.faults.write = (operations, write) => {
    const isOfMerge = operations.every(({ key }) => times.owns(key) && times.text(key)[0] === 'p')
    return isOfMerge && ++pageWrites === 2 ? Promise.reject(new Error('full')) : write(operations)
  }
  const failed = await EventLog.open(level)
  const failure = new Promise((resolve) => failed.once('error', resolve))
  await appendShuffled(failed, 4096)
  expect(await failure).toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
  expect(await problemsOf(failed)).toEqual([])
  await failed.close()
  await below.open()
  expect((await recordsOf(below, 'p')).length).toBeGreaterThan(4 * 129)
  await using log = await EventLog.open(below)
  await untilStored(below, { s: 1, p: 513 })
  await expectRightTimes(log)
})

describe.for([
  ['a note', 'c', 0],
  ['a section', 's', 0],
  ['a directory', 'p', 0],
  ['a page', 'p', 1],
  ['a record of totals', 'h', 0],
  ['the last id of a topic', 't', 0],
] as const)('%s', ([, kind, at]) => {
  it('is reported if it is damaged, and a rebuild replaces it', async () => {
    const level = await smallLog()
    const [key, value] = (await recordsOf(level, kind))[at]!
    await level.put(key, value.with(0, value[0]! ^ 1))
    const damaged = await EventLog.open(level)
    expect(await problemsOf(damaged)).toMatchObject([{ keyspace: 'times' }])
    // Reads ask only whether a last id is stored.
    if (kind === 't') await expectRightTimes(damaged)
    else await assertCode(expectRightTimes(damaged), 'GOETHE_CORRUPT')
    await damaged.trim('a', { before: 3 })
    await damaged.close()
    await using log = await EventLog.open(level, { index: { interval: '1d' } })
    expect(await problemsOf(log)).toEqual([])
    await expectRightTimes(log)
  })

  it('is reported if it is missing', async () => {
    const level = await smallLog()
    await level.del((await recordsOf(level, kind))[at]![0])
    await using log = await EventLog.open(level, { readOnly: true })
    expect((await problemsOf(log))[0]).toMatchObject({ keyspace: 'times' })
  })
})

it('verify reports entries of events that the log lacks', async () => {
  const [level, other] = [await smallLog(), newLevel()]
  await using source = await EventLog.open(other)
  await appendShuffled(source, 1, { topics: ['a'] })
  await level.put(...(await recordsOf(other, 'c'))[0]!)
  await using log = await EventLog.open(level)
  expect((await problemsOf(log)).map(({ message }) => message)).toContain(
    'The lists of the log and its topics name more than the events that are out of order',
  )
})

it('a period returns the events before a damaged one, and a trim takes that out of the totals', async () => {
  const level = newLevel()
  await using log = await EventLog.open(level, { cacheBytesMax: 0 })
  await log.append('live', 'now')
  for (const day of [2, 3, 1, 4])
    await log.append('a', `${day}`, { time: new Date(historyMs + day * dayMs) })
  const [key, value] = (await level.iterator(events.rangeOf('a:')).all())[1]!
  await level.put(key, value.with(-1, 0))
  const texts: string[] = []
  const read = async (): Promise<void> => {
    for await (const event of log.read('a', always)) texts.push(event.text())
  }
  await assertCode(read(), 'GOETHE_CORRUPT')
  expect(texts).toEqual(['1', '2'])
  await log.trim('a', { before: 3 })
  await expectRightTimes(log)
  expect(await problemsOf(log)).toEqual([])
})
