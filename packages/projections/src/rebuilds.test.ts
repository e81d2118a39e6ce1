import { EventLog, type ReadTopics } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { HurriedClock } from '../tests-support/hurried-clock.js'
import { levelTally } from '../tests-support/level-tally.js'
import type { Tally } from '../tests-support/tally.js'
import { Projection, type ProjectionOptions } from './index.js'

const refusal = { code: 'GOETHE_EVENT_NOT_FOUND', details: { topic: 'orders' } }
let log: EventLog
let tally: Tally

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  tally = levelTally(new MemoryLevel())
  await log.append(
    'orders',
    ['a', 'b'].map((payload) => ({ type: 'Sold', payload })),
  )
  return () => log.close()
})

async function build(
  topics: ReadTopics,
  version: number,
  options: Partial<ProjectionOptions<unknown>> = {},
): Promise<void> {
  await using projection = new Projection(log, topics, { ...tally.projection(version), ...options })
  await projection.catchUp()
}

test.each<[ReadTopics]>([['orders'], [['orders', 'refunds']], [{ prefix: 'ord' }], ['*']])(
  'a rebuild of %j rejects before create after a trim, unless it has skipTrimmed',
  async (topics) => {
    await build(topics, 1)
    await log.trim('orders', { before: 2 })
    const create = vi.fn<() => void>()
    await expect(build(topics, 2, { create })).rejects.toMatchObject(refusal)
    expect(create).not.toHaveBeenCalled()
    await log.append('orders', 'c')
    await build(topics, 1)
    expect(await tally.read()).toEqual(['1 a', '2 b', '3 c'])
    await build(topics, 2, { skipTrimmed: true })
    await build(topics, 2)
    expect(await tally.read()).toEqual(['2 b', '3 c'])
  },
)

test.each([undefined, { ageMs: 86_400_000 }])(
  'a rebuild rejects after retention has redacted an event, even with a tag and the retention %j',
  async (retention) => {
    await log.append('orders', { tags: ['shop:1'], payload: 'c' })
    const redacted = { at: '2026-01-01', reason: 'retention', expired: true }
    await log.append('orders', { metadata: { redacted }, time: '2019-05' }, { keepRecords: true })
    if (retention) await log.setRetention('orders', retention)
    const match = { tags: ['shop:1'] }
    await expect(build('orders', 1, { match })).rejects.toMatchObject(refusal)
    await build('orders', 1, { match, skipTrimmed: true })
    await expect(build('orders', 2, { match })).rejects.toMatchObject(refusal)
    await build('orders', 2, { match, skipTrimmed: true })
    expect(await tally.read()).toEqual(['3 c'])
  },
)

test('a rollback that would rebuild the read model rejects too', async () => {
  await build('orders', 1)
  await build('orders', 2)
  await log.trim('orders', { before: 2 })
  await log.append('orders', 'c')
  const options = { rollBackAfterMs: 100, clock: new HurriedClock() }
  await expect(build('orders', 1, options)).rejects.toMatchObject(refusal)
  expect(await tally.read()).toEqual(['1 a', '2 b'])
})

test.each<[ReadTopics, string, object]>([
  [{ prefix: 'ord' }, 'orders/dead-letters', {}],
  ['*', 'mails', { match: { types: ['Sold'] } }],
])('a rebuild of %j needs no trimmed events of %s', async (topics, trimmed, options) => {
  await log.append(trimmed, 'x', { keepRecords: true })
  await log.trim(trimmed, { before: 'end' })
  for (const version of [1, 2]) await build(topics, version, options)
  expect(await tally.read()).toEqual(['1 a', '2 b'])
})

test.each<[ReadTopics]>([['orders'], [['orders', 'refunds']], [{ prefix: 'ord' }], ['*']])(
  'a first build of %j rejects after a retention, unless it has skipTrimmed',
  async (topics) => {
    await log.setRetention('orders', { count: 1 })
    await log.enforceRetention()
    await expect(build(topics, 1)).rejects.toMatchObject(refusal)
    await build(topics, 1, { skipTrimmed: true })
    expect(await tally.read()).toEqual(['2 b'])
  },
)

test('a first build rejects if a trim comes between its check and its read', async () => {
  const create = async (): Promise<void> => void (await log.trim('orders', { before: 2 }))
  await expect(build('orders', 1, { create })).rejects.toMatchObject(refusal)
})

test.each<[ReadTopics]>([[{ prefix: 'ord' }], ['*']])(
  'a first build of %j with a query rejects for a trimmed source, but not for a trimmed queue',
  async (topics) => {
    const match = { types: ['Sold'] }
    await log.append('order-mails', [{ type: 'Mail' }, { type: 'Mail' }])
    await log.trim('order-mails', { before: 2 })
    await build(topics, 1, { match })
    expect(await tally.read()).toEqual(['1 a', '2 b'])
    tally = levelTally(new MemoryLevel())
    await log.trim('orders', { before: 2 })
    await expect(build(topics, 1, { match })).rejects.toMatchObject(refusal)
  },
)

test('a first build with a query that finds nothing reports a trimmed topic', async () => {
  const onError = vi.fn<(error: unknown) => void>()
  const options = { match: { types: ['Sold'] }, onError }
  await log.append('order-mails', { type: 'Mail' })
  await log.trim('order-mails', { before: 'end' })
  await build('*', 1, options)
  expect(onError).not.toHaveBeenCalled()
  tally = levelTally(new MemoryLevel())
  await log.trim('orders', { before: 'end' })
  await build('*', 1, options)
  expect(onError.mock.calls.map(([error]) => error)).toMatchObject([
    { code: 'GOETHE_EVENT_NOT_FOUND', message: expect.stringContaining('may have missed') },
  ])
})

test('a first build under a prefix describes each topic once', async () => {
  await log.append('order-mails', 'c')
  const describe = vi.spyOn(log, 'describe')
  await build({ prefix: 'ord' }, 1)
  expect(describe.mock.calls.map(([topic]) => topic)).toEqual(['order-mails', 'orders'])
})
