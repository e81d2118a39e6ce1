/** Damages one entry after the other of a small log, and compares each operation with the intact log. */
import { Readable } from 'node:stream'
import { MemoryLevel } from 'memory-level'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { problemsOf } from '../../tests-support/problems.js'
import { Random } from '../../tests-support/random.js'
import { mergedBlockCount } from '../../tests-support/stored-blocks.js'
import { Block } from '../contract/format/block.js'
import { decodeCommit, encodeCommit } from './format/commit-record.js'
import type { EventLog as Log, GoetheError, LogEvent, ReadOptions } from '../index.js'
import { views } from './store/database.js'
import { type Keyspace, keyspaces } from './store/keyspace.js'
import { manualClock } from '../testing.js'
import { tuningFiles } from '../../tests-support/tuning-files.js'

/** Tiny limits, so that a short log has merged blocks and sections of labels. */
const limits = {
  mergedBlocks: 12,
  mergedBlocksMax: 12,
  mergedBlocksMin: 2,
  unmergedBlocks: 10,
  deletesPerBatch: 3,
  recentLabelBlocksMax: 15,
  labelsPerPart: 16,
  sectionsPerLevel: 3,
  frequentBlocksMin: 5,
  scannedEventsMax: 30,
}
vi.resetModules()
for (const file of tuningFiles)
  vi.doMock(file, async (original) => ({ ...(await original<object>()), ...limits }))
const { EventLog } = await import('./event-log.js')
afterAll(() => {
  for (const file of tuningFiles) vi.doUnmock(file)
  vi.resetModules()
})

type Entry = [key: Uint8Array, value: Uint8Array]
const { events, commits, labels, cursors } = keyspaces('')
const corrupt = { code: 'GOETHE_CORRUPT' }
const empty = new Uint8Array(0)
const clock = manualClock()
let entries: Entry[]
let all: LogEvent[]

beforeAll(async () => {
  const random = new Random(1)
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  const log = await EventLog.open(database, { clock })
  for (let at = 0; at < 40; at++) {
    clock.advance(at === 30 ? 3_600_000 : random.int(0, 2))
    const topic = random.pick(['long', 'long', 'short', 'plain'])
    const attributes = topic === 'plain' ? {} : { type: 'Noted', tags: [`n:${at}`] }
    const event = { ...attributes, payload: 'x'.repeat(random.int(1, 99)) }
    await log.append(topic, Array(random.int(1, 3)).fill(event) as (typeof event)[])
    // Lets the merges run.
    await new Promise((resolve) => setImmediate(resolve))
  }
  expect(await mergedBlockCount(database)).toBeGreaterThan(1)
  await log.cursor('plain', 'reader').seek(1)
  all = await log.read('*').toArray()
  expect(await problemsOf(log)).toEqual([])
  await log.close()
  await database.open()
  entries = await database.iterator().all()
})

const entriesOf = (keyspace: Keyspace): Entry[] => entries.filter(([key]) => keyspace.owns(key))
const idsOf = (some: readonly LogEvent[]): bigint[] => some.map(({ id }) => id)
const sizeOf = (some: LogEvent[]): number => some.reduce((sum, one) => sum + one.payload.length, 0)
const eventsOf = (topic: string): LogEvent[] =>
  all.filter((one) => [one.topic, '*'].includes(topic))

/** A copy of the log in which some entries have another value, or none. */
async function copyWith(keys: Uint8Array[], value: Uint8Array | undefined) {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  await database.batch(entries.map(([key, stored]) => ({ type: 'put', key, value: stored })))
  for (const key of keys) await (value === undefined ? database.del(key) : database.put(key, value))
  return database
}

const openWith = async (keys: Uint8Array[], value: Uint8Array | undefined): Promise<Log> =>
  EventLog.open(await copyWith(keys, value), { clock })

async function read(log: Log, topic: string, options: ReadOptions = {}) {
  const ids: bigint[] = []
  try {
    for await (const { id } of log.read(topic, options)) ids.push(id)
    return { ids }
  } catch (error) {
    expect(error).toMatchObject(corrupt)
    return { ids, error: error as GoetheError }
  }
}

/** Restores an export that goes on after damage. */
async function restoredFrom(log: Log) {
  const chunks: Uint8Array[] = []
  const damage: GoetheError[] = []
  await log.exportTo((chunk) => chunks.push(chunk), { onDamage: (error) => damage.push(error) })
  await using copy = await EventLog.open(new MemoryLevel(), { clock })
  await copy.importFrom(Readable.from(chunks))
  expect(await problemsOf(copy)).toEqual([])
  return { damage, restored: await copy.read('*').toArray() }
}

/** Yields a log for each group of so many blocks in a row, with that group damaged. */
async function* damagedLogs(blocks: number) {
  const stored = entriesOf(events)
  for (let at = 0; at + blocks <= stored.length; at += blocks) {
    const some = stored.slice(at, at + blocks)
    const lost = some.flatMap(([key, value]) => Block.decode(events.topic(key), value).events())
    const [first, last] = [lost[0]!, lost.at(-1)!]
    if (first.topic !== last.topic) continue
    const keys = some.map(([key]) => key)
    await using log = await openWith(keys, empty)
    yield { log, topic: first.topic, lost, first, last }
  }
}

describe.each([1, 2])('with %i damaged blocks in a row', (blocks) => {
  it('reads return the events before and after them, and name their range', async () => {
    for await (const { log, topic, first, last } of damagedLogs(blocks)) {
      const range = { topic, firstSequence: first.sequence, lastSequence: last.sequence }
      const details = { ...range, lastId: last.id, ...(blocks === 1 && { firstId: first.id }) }
      for (const topics of [topic, '*']) {
        const before = idsOf(eventsOf(topics)).filter((id) => id < first.id)
        const after = idsOf(eventsOf(topics)).filter((id) => id > last.id)
        const { ids, error } = await read(log, topics)
        expect({ ids, error }).toMatchObject({ ids: before, error: { details } })
        expect(error!.message).toContain('goethe repair')
        const firstId = error!.details.firstId!
        expect(await read(log, topics, { to: firstId })).toEqual({ ids: before })
        expect(await read(log, topics, { from: { after: last.id } })).toEqual({ ids: after })
        const back = (options: ReadOptions) => read(log, topics, { reverse: true, ...options })
        expect(await back({})).toMatchObject({ ids: after.reverse(), error: { details } })
        expect(await back({ to: last.id })).toEqual({ ids: after })
        expect(await back({ from: firstId - 1n })).toEqual({ ids: before.reverse() })
      }
      const near = eventsOf(topic).slice(Math.max(first.sequence - 3, 0), last.sequence + 2)
      for (const { id, sequence } of near) {
        const found = await read(log, topic, { from: sequence, limit: 1, reverse: true })
        const isLost = id >= first.id && id <= last.id
        expect(found).toMatchObject(isLost ? { ids: [], error: { details } } : { ids: [id] })
      }
    }
  })

  it('queries, conditions and redactions reject only if they may match', async () => {
    for await (const { log, topic, lost, last } of damagedLogs(blocks)) {
      if (topic === 'plain') continue
      const { tags } = eventsOf(topic).find(({ id }) => !idsOf(lost).includes(id))!
      const ids = idsOf(all.filter((event) => event.tags[0] === tags[0]))
      const match = { tags: last.tags }
      for (const topics of [topic, '*']) {
        expect(await read(log, topics, { match: { tags } })).toEqual({ ids })
        for (const reverse of [false, true]) {
          expect(await read(log, topics, { match, reverse })).toMatchObject({ error: corrupt })
        }
      }
      await expect(log.append(topic, 'x', { unless: { match } })).rejects.toMatchObject(corrupt)
      const redaction = log.redact(topic, {
        match: { types: ['Noted'] },
        reason: 'asked',
        keepTags: [],
      })
      await expect(redaction).rejects.toMatchObject(corrupt)
      expect(sizeOf(await log.read(topic, { from: { after: last.id } }).toArray())).toBe(0)
    }
  })

  it('appends go on, and a trim removes them as a whole with their bytes', async () => {
    for await (const { log, topic, first, last } of damagedLogs(blocks)) {
      expect((await log.append(topic, 'x')).firstSequence).toBe(eventsOf(topic).length + 1)
      await log.trim(topic, { before: last.id })
      expect((await log.describe(topic)).first?.sequence).toBe(first.sequence)
      await log.trim(topic, { before: last.sequence + 1 })
      const rest = eventsOf(topic).slice(last.sequence)
      const size = { count: rest.length + 1, bytes: sizeOf(rest) + 1 }
      expect(await log.describe(topic)).toMatchObject(size)
      expect(await problemsOf(log)).toEqual([])
    }
  })

  it('an export rejects, or reports them and restores with marks in their place', async () => {
    for await (const { log, topic, lost, last } of damagedLogs(blocks)) {
      const error = { ...corrupt, details: { topic, lastId: last.id } }
      await expect(log.exportTo(() => undefined)).rejects.toMatchObject(error)
      const { damage, restored } = await restoredFrom(log)
      expect(damage).toMatchObject([error])
      const marks = restored.filter(({ metadata }) => metadata !== undefined)
      expect(marks.map(({ sequence }) => sequence)).toEqual(lost.map(({ sequence }) => sequence))
      if (blocks === 1 && topic !== 'plain') expect(idsOf(marks)).toEqual(idsOf(lost))
      const intact = all.filter(({ id }) => !idsOf(lost).includes(id))
      expect(JSON.stringify(restored.filter((one) => !marks.includes(one)))).toBe(
        JSON.stringify(intact),
      )
    }
  })

  it('retention by size removes no more than without damage', async () => {
    for await (const { log, topic, last } of damagedLogs(blocks)) {
      const rest = eventsOf(topic).slice(last.sequence)
      if (rest.length === 0) continue
      await log.setRetention(topic, { bytes: sizeOf(rest) })
      await log.enforceRetention()
      expect(await read(log, topic)).toEqual({ ids: idsOf(rest) })
    }
  })
})

it('an export copies no damaged record, and does not pass over a missing commit', async () => {
  await using log = await openWith([entriesOf(cursors)[0]![0]], empty)
  await expect(log.exportTo(() => undefined)).rejects.toMatchObject(corrupt)
  expect((await restoredFrom(log)).damage[0]!.message).toContain("cursor 'reader'")
  await using other = await openWith([entriesOf(commits)[3]![0]], undefined)
  await expect(restoredFrom(other)).rejects.toMatchObject(corrupt)
})

it('a commit that is lost with a block costs only that block', async () => {
  const [key, value] = entriesOf(events)[0]!
  const lost = Block.decode('long', value).events()
  await using log = await openWith([key, entriesOf(commits)[0]![0]], empty)
  for (const { tags } of lost) {
    expect(await read(log, '*', { match: { tags } })).toMatchObject({ error: corrupt })
  }
  const { restored } = await restoredFrom(log)
  expect([restored.length, sizeOf(restored)]).toEqual([all.length, sizeOf(all) - sizeOf(lost)])
})

it('a query does not pass over a missing block', async () => {
  for (const [key, value] of entriesOf(events)) {
    const { tags } = Block.decode('', value).events()[0]!
    if (tags.length === 0) continue
    await using log = await openWith([key], undefined)
    expect(await read(log, '*', { match: { tags } })).toMatchObject({ error: corrupt })
    expect(await read(log, events.topic(key), { reverse: true })).toMatchObject({ error: corrupt })
  }
})

it('damaged commits and labels cost no event', async () => {
  const tagged = all.filter(({ tags }) => tags.length > 0)
  const match = [...new Set(tagged.flatMap(({ tags }) => tags))].map((tag) => ({ tags: [tag] }))
  for (const [key] of [...entriesOf(commits), ...entriesOf(labels)]) {
    await using log = await openWith([key], empty)
    expect(await problemsOf(log)).toHaveLength(1)
    expect(await read(log, '*')).toEqual({ ids: idsOf(all) })
    expect(await read(log, '*', { match })).toEqual({ ids: idsOf(tagged) })
    expect(await read(log, '*', { match, reverse: true })).toEqual({ ids: idsOf(tagged).reverse() })
    for (const topic of ['long', 'short', 'plain']) await log.deleteTopic(topic)
    if (commits.owns(key)) expect(await problemsOf(log)).toEqual([])
  }
})

async function appendLabelled(log: Log, count: number) {
  for (let at = 0; at < count; at++) {
    await log.append('later', { tags: [`later:${at}`] })
    await new Promise((resolve) => setImmediate(resolve))
  }
}

const labelKeys = (kind: string): Uint8Array[] =>
  entriesOf(labels)
    .map(([key]) => key)
    .filter((key) => key[labels.prefix.length] === kind.charCodeAt(0))

it.for(['c', 'p', 's'])('merges rebuild the damaged labels of kind %s', async (kind) => {
  await using log = await openWith(labelKeys(kind), empty)
  await appendLabelled(log, 45)
  await expect.poll(() => problemsOf(log)).toEqual([])
  for (const tag of new Set(all.flatMap(({ tags }) => tags))) {
    const ids = idsOf(all.filter(({ tags }) => tags.includes(tag)))
    expect(await read(log, '*', { match: { tags: [tag] } })).toEqual({ ids })
  }
})

it.for(['c', 's'])(
  'a rebuild of labels of kind %s waits until damaged blocks are gone',
  async (kind) => {
    const blocks = entriesOf(events)
      .map(([key]) => key)
      .filter((key) => events.topic(key) === 'long')
    await using log = await openWith([...labelKeys(kind), ...blocks], empty)
    await appendLabelled(log, 35)
    const { tags } = eventsOf('long').at(kind === 'c' ? -1 : 0)!
    expect(await read(log, '*', { match: { tags } })).toMatchObject({ error: corrupt })
    await log.deleteTopic('long')
    await appendLabelled(log, 65)
    await expect.poll(() => problemsOf(log)).toEqual([])
  },
)

it('a damaged block prevents a new index interval, but not the next opening', async () => {
  const database = await copyWith([entriesOf(events)[0]![0]], empty)
  await expect(EventLog.open(database, { index: { interval: '1d' } })).rejects.toMatchObject(
    corrupt,
  )
  await using log = await EventLog.open(database, { clock })
  expect(await read(log, 'short')).toEqual({ ids: idsOf(eventsOf('short')) })
})

describe('verify', () => {
  it('misses each entry of the labels', async () => {
    const kinds = entriesOf(labels).map(([key]) => String.fromCharCode(key[labels.prefix.length]!))
    expect([...new Set(kinds)]).toEqual(['c', 'p', 's'])
    for (const [key] of entriesOf(labels)) {
      await using log = await openWith([key], undefined)
      expect((await problemsOf(log))[0]).toMatchObject({ keyspace: 'labels' })
    }
  })

  it('compares the ids of a merged block with its commit', async () => {
    const [key, value] = entriesOf(commits)[0]!
    const names = decodeCommit(Uint8Array.from(value))
    names.find(({ merged }) => merged?.ids.length)!.merged!.ids[0]! ^= 1
    await using log = await openWith([key], encodeCommit(names))
    expect(await problemsOf(log)).toMatchObject([{ keyspace: 'commits' }])
  })

  it.each([false, true])(
    'begins with the files, and reads on unless fatal (%s)',
    async (isFatal) => {
      const database = await copyWith([entriesOf(events)[0]![0]], empty)
      async function* verifyFiles() {
        yield { file: '7.ldb', message: 'It is cut', isFatal }
      }
      await using log = await EventLog.open(Object.assign(database, { verifyFiles }), { clock })
      const later = isFatal ? [] : [{ message: expect.stringContaining('sequences 1 to') }]
      expect(await problemsOf(log)).toMatchObject([{ file: '7.ldb' }, ...later])
    },
  )
})

it('describes the first event of a damaged merged block that a trim has shortened', async () => {
  const [key, value] = entriesOf(events).find(([key]) => events.topic(key) === 'long')!
  const inBlock = Block.decode('long', value).events()
  const next = inBlock.find(({ id }, at) => at > 0 && id > inBlock[at - 1]!.id + 1n)!
  const database = await copyWith([], undefined)
  await using log = await EventLog.open(database, { clock })
  await log.trim('long', { before: next.sequence })
  await database.put(key, empty)
  expect((await log.describe('long')).first).toMatchObject({ id: next.id })
})
