import { PassThrough } from 'node:stream'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { range } from '../../../../conformance/support.js'
import { EventLog } from '../../event-log.js'
import {
  countedEventsMax,
  errorTextMax,
  lagStepBytes,
  listedLagStepsMax,
  projectionsMax,
  reportedQueryMax,
} from '../../../contract/limits.js'
import { Positions } from '../../read/positions.js'
import { ProjectionReports } from './projection-reports.js'
import { ReadBudget } from '../../cursor/read-budget.js'

const ok = { version: 1, state: 'ok' } as const

test('the log refuses a projection beyond its limit, also among reports that arrive together', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const reports = range(0, projectionsMax).map((name) => log.reportProjection('a', `${name}`, ok))
  const refused = (await Promise.allSettled(reports)).filter(({ status }) => status === 'rejected')
  expect(refused).toMatchObject([{ reason: { code: 'GOETHE_LIMIT' } }])
  await log.reportProjection('a', '1', ok)
  await log.reportProjection('a', '1', null)
  await log.reportProjection('a', 'another', ok)
})

test('the lag of a projection with a query is partial beyond the limit, and a long message is cut', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append(
    'a',
    range(0, countedEventsMax).map(() => ({ type: 'Paid' })),
  )
  const error = { message: 'x'.repeat(errorTextMax + 1), attempts: 1 }
  await log.reportProjection('a', 'all', ok)
  await log.reportProjection('a', 'paid', { ...ok, match: { types: ['Paid'] }, error })
  expect(await log.projections()).toMatchObject([
    { lag: countedEventsMax + 1, isLagPartial: false },
    { lag: countedEventsMax, isLagPartial: true, lastError: { message: 'x'.repeat(errorTextMax) } },
  ])
})

test.for([
  ['one topic', () => 'orders-x'],
  ['a prefix', (at: number) => `orders-x${at}`],
] as const)('the projections of %s leave a place to those of other topics', async ([, topicOf]) => {
  await using log = await EventLog.open(new MemoryLevel())
  const take = (at: number) => log.reportProjection(topicOf(at), `run-${at}`, ok)
  await log.reportProjection(topicOf(0), 'broken', { ...ok, state: 'failed' })
  await Promise.all(range(2, projectionsMax).map(take))
  const others = ['orders', 'orders-1', ['mails', 'orders-x'], { prefix: 'orders-' }, '*']
  await Promise.all(others.map((topics) => log.reportProjection(topics, 'other', ok)))
  await Promise.allSettled(range(projectionsMax + 1, projectionsMax + 20).map(take))
  const names = (await log.projections()).map(({ name }) => name)
  expect(names).toHaveLength(projectionsMax)
  expect(names.filter((name) => !name.startsWith('run-'))).toEqual([
    'broken',
    ...others.map(() => 'other'),
  ])
})

test.for([
  ['items', range(0, 9999).map((at) => ({ tags: [`order:${at}`] }))],
  ['types', { types: range(0, 9999).map((at) => `Sold${at}`), tags: ['shop'] }],
] as const)('a report with many %s stores few bytes, and its lag is partial', async ([, match]) => {
  const level = new MemoryLevel<string, Uint8Array>({ valueEncoding: 'view' })
  await using log = await EventLog.open(level)
  await log.append('a', [
    { type: 'Sold0', tags: ['order:0', 'shop'] },
    { type: 'Sold0', tags: ['other'] },
    { type: 'Sold9999', tags: ['order:9999', 'shop'] },
  ])
  await log.reportProjection('a', 'large', { ...ok, match })
  expect(await log.projections()).toMatchObject([{ lag: 1, isLagPartial: true }])
  const [report] = await level.values({ gt: '!cursors!', lt: '!cursors"' }).all()
  expect(report!.length).toBeLessThan(reportedQueryMax + 200)
})

test('the projections of a list share what it may read', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append(
    'a',
    range(1, 300).map(() => ({ type: 'Paid' })),
  )
  const report = { ...ok, match: { types: ['Paid'] } }
  await Promise.all(range(1, 500).map((name) => log.reportProjection('a', `${name}`, report)))
  const lags = (await log.projections()).map(({ lag, isLagPartial }) => `${lag} ${isLagPartial}`)
  expect(new Set(lags)).toEqual(new Set([`${listedLagStepsMax / 500} true`]))
})

test('a topic with several projections takes no topic its only place', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await Promise.all(range(1, 600).map((at) => log.reportProjection(`tenant-${at}`, 'bills', ok)))
  await Promise.all(range(1, 400).map((at) => log.reportProjection('mine', `${at}`, ok)))
  await expect(log.reportProjection('mine', 'more', ok)).rejects.toThrow('1000 projections')
  await log.reportProjection('tenant-601', 'bills', ok)
  expect((await log.projections()).filter(({ name }) => name === 'bills')).toHaveLength(601)
})

const largeBytes = 4 * 2 ** 20

test.for([
  ['that it counts', 'a', undefined],
  ['of a prefix', { prefix: 'a' }, undefined],
  ['that it skips', 'a', { types: ['Other'] }],
] as const)('a list of projections pays for large events %s', async ([, topics, match]) => {
  const level = new MemoryLevel()
  await using log = await EventLog.open(level)
  await log.append('a', new Uint8Array(largeBytes))
  await log.append('b', ['one', 'two'])
  await Promise.all(
    range(1, 300).map((at) => log.reportProjection(topics, `${at}`, { ...ok, match })),
  )
  await log.reportProjection('b', 'small', ok)
  const read = watchReads(level)
  const listed = await log.projections()
  expect(read.bytes).toBeGreaterThan(largeBytes)
  expect(read.bytes).toBeLessThan(listedLagStepsMax * lagStepBytes + 2 * largeBytes)
  expect(listed.at(-1)).toMatchObject({ name: 'small', lag: 2, isLagPartial: false })
})

test('a list of projections pays for metadata', async () => {
  const level = new MemoryLevel()
  await using log = await EventLog.open(level)
  await log.append(
    'a',
    range(1, 70).map(() => ({ type: 'A', metadata: { a: 'x'.repeat(60_000) } })),
  )
  await Promise.all(range(1, 300).map((at) => log.reportProjection('a', `${at}`, ok)))
  const read = watchReads(level)
  await log.projections()
  expect(read.bytes).toBeLessThan(listedLagStepsMax * lagStepBytes + 2 * largeBytes)
})

test('a damaged block, whose size the store does not tell, costs as much as the largest event', async () => {
  const level = new MemoryLevel<string, Uint8Array>({ valueEncoding: 'view' })
  await using log = await EventLog.open(level)
  await log.append('a', new Uint8Array(largeBytes))
  await log.append('a', 'last')
  await Promise.all(range(1, 100).map((at) => log.reportProjection('a', `${at}`, ok)))
  const blocks = { gt: '!events!', lt: '!events"', keyEncoding: 'view' }
  const [key] = await level.keys(blocks).all()
  await level.put(key!, new Uint8Array(0), { keyEncoding: 'view' })
  const iterators = vi.spyOn(level, 'iterator')
  expect((await log.projections()).every(({ isLagPartial }) => isLagPartial)).toBe(true)
  expect(iterators.mock.calls.length).toBeLessThan(100)
})

test('a list of consumers reads a large block once, and each lag is exact', async () => {
  const level = new MemoryLevel()
  await using log = await EventLog.open(level)
  await log.append('b', 'before')
  await log.append(
    'a',
    range(1, 4).map(() => new Uint8Array(largeBytes / 4)),
  )
  const events = await log.read('*').toArray()
  for (const [at, event] of events.entries()) await log.cursor('*', `${at}`).commit(event)
  const read = watchReads(level)
  expect((await log.cursors()).map(({ lag }) => lag)).toEqual([4, 3, 2, 1, 0])
  expect(read.bytes).toBeLessThan(1.1 * largeBytes)
})

test('a list of consumers counts large dead letters over several calls', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append(
    'a',
    range(1, 12).map(() => new Uint8Array(largeBytes / 4)),
  )
  const consumer = log.consumer('a', 'worker', { maxAttempts: 1, deadLetter: 'failed' })
  for await (const delivery of consumer) {
    await delivery.nack()
    if (delivery.event.sequence === 12) break
  }
  // As if four of these blocks spent the budget.
  using _ = vi.spyOn(ReadBudget.prototype, 'isSpent', 'get').mockImplementation(function (
    this: ReadBudget,
  ) {
    return this.spent * lagStepBytes > largeBytes
  })
  const failed = async () => (await log.cursors({ topic: 'a' }))[0]!.failed ?? 0
  expect(await failed()).toBeLessThan(12)
  await failed()
  expect(await failed()).toBe(12)
})

test('a damaged dead letter does not hide the later ones', async () => {
  const level = new MemoryLevel<string, Uint8Array>({ valueEncoding: 'view' })
  await using log = await EventLog.open(level)
  await log.append('a', ['one', 'two', 'three'])
  for await (const delivery of log.consumer('a', 'worker', {
    maxAttempts: 1,
    deadLetter: 'failed',
  })) {
    await delivery.nack()
    if (delivery.event.sequence === 3) break
  }
  const [key] = await level.keys({ gt: '!events!failed', limit: 1, keyEncoding: 'view' }).all()
  await level.put(key!, new Uint8Array(0), { keyEncoding: 'view' })
  expect(await log.cursors({ topic: 'a' })).toMatchObject([{ failed: 2 }])
})

test('a stretch of damage that costs more than a whole budget does not hide later dead letters', async () => {
  const level = new MemoryLevel<string, Uint8Array>({ valueEncoding: 'view' })
  await using log = await EventLog.open(level)
  await log.append('a', range(1, 100).map(String))
  for await (const delivery of log.consumer('a', 'worker', {
    maxAttempts: 1,
    deadLetter: 'failed',
  })) {
    await delivery.nack()
    if (delivery.event.sequence === 100) break
  }
  const keys = await level.keys({ gt: '!events!failed', limit: 90, keyEncoding: 'view' }).all()
  for (const key of keys.slice(10)) await level.put(key, new Uint8Array(0), { keyEncoding: 'view' })
  await log.cursors()
  expect(await log.cursors({ topic: 'a' })).toMatchObject([{ failed: 20 }])
})

test('the deletion of a topic that is gone still erases a late message', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', 'Anna')
  await log.deleteTopic('a')
  await log.reportProjection('a', 'late', { ...ok, error: { message: 'Anna', attempts: 1 } })
  await expect(log.deleteTopic('a')).rejects.toMatchObject({ code: 'GOETHE_TOPIC_NOT_FOUND' })
  expect((await log.projections())[0]!.lastError).not.toHaveProperty('message')
})

test('appends go on while an erasure reads the events that reports name', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const { lastId: id } = await log.append('a', 'one')
  const error = { message: 'kept', attempts: 1, event: { topic: 'a', id, sequence: 1 } }
  for (const name of ['x', 'y']) await log.reportProjection('a', name, { ...ok, error })
  const [event] = await log.read('a').toArray()
  using readOne = vi.spyOn(Positions.prototype, 'readOne').mockImplementation(async () => {
    await log.append('c', 'meanwhile')
    return event
  })
  await log.redact('b', { match: { tags: ['user:1'] }, reason: 'asked', keepTags: [] })
  expect(readOne).toHaveBeenCalledOnce()
  expect((await log.projections())[0]!.lastError).toMatchObject({ message: 'kept' })
})

test('an append does not wait for a burst of errors, and each projection keeps its order', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const failed = { ...ok, state: 'failed', error: { message: 'no', attempts: 1 } } as const
  let stored = 0
  const burst = range(1, 20).map((at) =>
    log.reportProjection('a', `${at}`, failed).then(() => stored++),
  )
  const stop = new AbortController()
  const aborted = log.reportProjection('a', 'aborted', failed, { signal: stop.signal })
  stop.abort()
  await expect(aborted).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
  const recovered = log.reportProjection('a', '20', ok)
  await log.append('b', 'meanwhile')
  expect(stored).toBeLessThan(3)
  await Promise.all([...burst, recovered])
  expect((await log.projections()).filter(({ state }) => state === 'ok')).toMatchObject([
    { name: '20' },
  ])
})

test.for<[string, (log: EventLog) => Promise<unknown>]>([
  ['a deletion', (log) => log.deleteTopic('a')],
  [
    'a redaction',
    (log) => log.redact('a', { match: { tags: ['user:1'] }, reason: 'asked', keepTags: [] }),
  ],
])('%s erases the messages that still wait for their turn', async ([, erase]) => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', { payload: 'Anna', tags: ['user:1'] })
  await Promise.all([reportErrors(log, 40), erase(log)])
  const messages = (await log.projections()).map(({ lastError }) => lastError!.message)
  expect(messages).toEqual(range(1, 40).map(() => undefined))
})

test('a log that closes stores the reports that it has accepted', async () => {
  const log = await EventLog.open(new MemoryLevel())
  const [stored] = await Promise.all([reportErrors(log, 10), log.close()])
  expect(stored).toHaveLength(10)
})

test('a burst of first errors reads the list once, and fills just the free places', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await Promise.all(range(6, projectionsMax).map((at) => log.reportProjection('a', `ok-${at}`, ok)))
  using all = vi.spyOn(ProjectionReports.prototype, 'all')
  const report = { ...ok, error: { message: 'no', attempts: 1 } }
  const results = await Promise.allSettled([
    ...range(1, 10).map((at) => log.reportProjection('a', `${at}`, report)),
    log.reportProjection('a', '1', null),
    ...range(1, 3).map((at) => log.reportProjection('b', `${at}`, report)),
  ])
  expect(all).toHaveBeenCalledOnce()
  expect(results.filter(({ status }) => status === 'rejected')).toHaveLength(4)
  expect(await log.projections()).toHaveLength(projectionsMax)
})

test('an import does not overtake the reports that wait for their turn', async () => {
  await using source = await EventLog.open(new MemoryLevel())
  await using log = await EventLog.open(new MemoryLevel())
  await source.append('a', 'Faust')
  const backup = new PassThrough()
  await source.exportTo((bytes) => void backup.write(bytes.slice()))
  await Promise.all([reportErrors(log, 40), log.importFrom(backup.end())])
  expect(await log.projections()).toEqual([])
})

function reportErrors(log: EventLog, count: number): Promise<void[]> {
  const report = { ...ok, error: { message: 'Anna', attempts: 1 } }
  return Promise.all(range(1, count).map((at) => log.reportProjection('a', `${at}`, report)))
}

/** Counts the bytes of the values that leave the database from now on. */
function watchReads(level: MemoryLevel): { bytes: number } {
  const read = { bytes: 0 }
  const watch = (target: object, method: string): void => {
    const methods = target as Record<string, (...given: unknown[]) => Promise<unknown>>
    const original = methods[method]!.bind(target)
    methods[method] = async (...given) => {
      const found = await original(...given)
      for (const part of [found].flat(2)) if (part instanceof Uint8Array) read.bytes += part.length
      return found
    }
  }
  watch(level, 'getMany')
  const open = level.iterator.bind(level)
  vi.spyOn(level, 'iterator').mockImplementation((options) => {
    const iterator = open(options)
    watch(iterator, 'next')
    watch(iterator, 'nextv')
    return iterator
  })
  return read
}
