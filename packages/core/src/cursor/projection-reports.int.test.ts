import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { range } from '../../conformance/support.js'
import { EventLog } from '../event-log.js'
import {
  countedEventsMax,
  errorTextMax,
  listedLagStepsMax,
  projectionsMax,
  reportedQueryMax,
} from '../limits.js'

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
