import { EventLog, type EventQuery, type ReadTopics } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { HurriedClock } from '../tests-support/hurried-clock.js'
import { levelTally } from '../tests-support/level-tally.js'
import type { Tally } from '../tests-support/tally.js'
import { Projection, type ProjectionOptions } from './index.js'
import { type Source, decodeVersions, encodeVersions } from './versions.js'

const missing = { code: 'GOETHE_EVENT_NOT_FOUND' }
const fenced = { code: 'GOETHE_FENCED' }
let log: EventLog
let tally: Tally
let notices: unknown[]

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  tally = levelTally(new MemoryLevel())
  notices = []
  return () => log.close()
})

function release({ topics, match }: Source, options: Partial<ProjectionOptions<unknown>> = {}) {
  const onError = (error: unknown): void => void notices.push(error)
  const all = { ...tally.projection(1), match, onError, clock: new HurriedClock(), ...options }
  const projection = new Projection(log, topics, all)
  onTestFinished(() => projection.close())
  return projection
}

const source = (topics: ReadTopics, match?: EventQuery): Source => ({ topics, match })
const applied = async (): Promise<string> => (await tally.read()).map((one) => one.at(-1)).join('')
const sell = (payload: string) => log.append('sales', { type: 'Sold', tags: ['paid'], payload })

function inTwoDays(): { clock: HurriedClock } {
  const clock = new HurriedClock()
  vi.spyOn(clock, 'now').mockReturnValue(BigInt(Date.now() + 2 * 86_400_000) * 1_000_000n)
  return { clock }
}

describe.each<[string, Source, Source, string]>([
  ['a topic', source('sales'), source(['sales', 'refunds']), 'refunds'],
  ['a prefix', source({ prefix: 'sal' }), source('*'), 'refunds'],
  [
    'a type',
    source('sales', { types: ['Sold'] }),
    source('sales', { types: ['Refunded', 'Sold'] }),
    'sales',
  ],
  ['a tag', source('sales', { tags: ['paid'] }), source('sales'), 'sales'],
])('if releases differ in %s', (_, narrow, wide, topic) => {
  const refund = (payload: string) => log.append(topic, { type: 'Refunded', payload })

  async function start(...sources: Source[]): Promise<void> {
    await sell('a')
    for (const one of sources) await release(one).catchUp()
    await sell('b')
    await refund('c')
    await sell('d')
  }

  test('the wider one needs a version or skipTrimmed for events that were passed', async () => {
    await start(narrow)
    await release(narrow).catchUp()
    for (const options of [{}, { rollBackAfterMs: 1 }, {}])
      await expect(release(wide, options).catchUp()).rejects.toMatchObject(missing)
    await sell('e')
    await release(wide, { skipTrimmed: true }).catchUp()
    await release(wide).catchUp()
    expect(await applied()).toBe('abde')
    await release(wide, tally.projection(2)).catchUp()
    expect(await applied()).toBe('abcde')
  })

  test('the old one does not pass an event of the new one', async () => {
    await start(narrow, wide)
    await expect(release(narrow).catchUp()).rejects.toMatchObject(fenced)
    expect(await applied()).toBe('ab')
    await release(wide).catchUp()
    await sell('e')
    await release(narrow).catchUp()
    await release(wide).catchUp()
    expect([await applied(), notices]).toEqual(['abcde', []])
  })

  test.each([
    ['old', [narrow, wide]],
    ['new', [wide, narrow]],
  ])('the narrower, %s one waits for the other', async (_age, sources) => {
    await start(...sources)
    const clock = new HurriedClock(false)
    const waiting = clock.nextTimer()
    const call = release(narrow, { clock }).catchUp()
    await waiting
    await release(wide).catchUp()
    await call
    expect([await applied(), notices]).toEqual(['abcd', []])
  })

  test.each([
    ['a narrower new one', [wide, narrow], {}],
    ['an old one with rollBackAfterMs', [narrow, wide], { rollBackAfterMs: 100 }],
  ])('%s goes on alone, and the other cannot return', async (_name, sources, options) => {
    await start(...sources)
    await release(narrow, options).catchUp()
    expect([await applied(), notices]).toMatchObject(['abd', [fenced]])
    await expect(release(wide).catchUp()).rejects.toMatchObject(missing)
  })

  test('the old one goes on a day after a rollback', async () => {
    await start(narrow, wide)
    await expect(release(narrow).catchUp()).rejects.toMatchObject(fenced)
    await release(narrow, inTwoDays()).catchUp()
    expect(await applied()).toBe('abd')
    await expect(release(wide, inTwoDays()).catchUp()).rejects.toMatchObject(missing)
  })

  test('the new one restarts after a quiet day if the old one has written last', async () => {
    await start(narrow, wide)
    await release(wide).catchUp()
    await sell('e')
    await release(narrow).catchUp()
    await refund('f')
    await release(wide, inTwoDays()).catchUp()
    expect([await applied(), notices]).toEqual(['abcdef', []])
  })

  test('the new one notices if Goethe 0.13 has passed one of its events', async () => {
    await start(narrow, wide)
    const { store } = tally.projection(1)
    const { releases } = decodeVersions(await store.readState())!.current
    await release(narrow, { rollBackAfterMs: 100 }).catchUp()
    await store.update((state) => {
      const current = { ...decodeVersions(state)!.current, releases }
      return { version: 1, steps: [], state: encodeVersions({ current }) }
    })
    await expect(release(wide).catchUp()).rejects.toMatchObject(missing)
  })
})

test('a release that joins during a transaction of another loses no event', async () => {
  await sell('a')
  const { store } = tally.projection(1)
  const old = release(source('sales'), { store })
  await old.catchUp()
  await log.append('refunds', 'b')
  await sell('c')
  const wide = release(source(['sales', 'refunds']))
  vi.spyOn(store, 'update').mockImplementationOnce(async (plan) => {
    await wide.catchUp({ upTo: { lastId: 0n } })
    return store.update(plan)
  })
  await expect(old.catchUp()).rejects.toMatchObject(fenced)
  await wide.catchUp()
  expect(await applied()).toBe('abc')
})

test('two releases that each have a topic of their own take turns', async () => {
  const [old, next] = [source(['sales', 'gifts']), source(['sales', 'refunds'])]
  for (const one of [old, next]) await release(one).catchUp()
  for (const [at, topic] of ['gifts', 'refunds', 'sales', 'gifts', 'refunds'].entries())
    await log.append(topic, String(at))
  await Promise.all(
    [old, next].map((one) => release(one, { clock: new HurriedClock(false) }).catchUp()),
  )
  expect([await applied(), notices]).toEqual(['01234', []])
})

test('a wider release makes no further read, and the list ends after a day', async () => {
  const wide = source(['sales', 'refunds'])
  const readsOf = async (projection: Projection<unknown>): Promise<number> => {
    await sell('a')
    using read = vi.spyOn(log, 'read')
    await projection.catchUp()
    return read.mock.calls.length
  }
  const old = release(source('sales'))
  await readsOf(old)
  const usual = await readsOf(old)
  await release(wide).catchUp()
  expect(await readsOf(release(wide))).toBe(usual)
  await readsOf(release(wide, inTwoDays()))
  expect(await tally.projection(1).store.readState()).not.toContain('releases')
})

test('the order of topics and types makes no other release', async () => {
  await sell('a')
  await release(source(['sales', 'refunds'], { types: ['Sold', 'Refunded'] })).catchUp()
  await release(
    source(['refunds', 'sales'], [{ types: ['Refunded'] }, { types: ['Sold'] }]),
  ).catchUp()
  expect(await tally.projection(1).store.readState()).not.toContain('releases')
})

test.each([undefined, false])(
  'with hold: %s, the hold of earlier topics follows the position, and goes with its release',
  async (hold) => {
    const wide = source(['sales', 'refunds'])
    const earlier = async () => (await log.cursors()).filter(({ topic }) => topic === 'sales')
    await sell('a')
    await release(source('sales')).catchUp()
    await sell('b')
    await release(wide, { hold }).catchUp()
    await sell('c')
    expect(await log.trim('sales', { before: 'end' })).toMatchObject({ count: 2 })
    expect(await earlier()).toHaveLength(1)
    await release(wide, { hold, ...inTwoDays() }).catchUp()
    expect([await applied(), await earlier()]).toEqual(['abc', []])
  },
)

test('a rollback ends the hold of the added topic', async () => {
  await sell('a')
  for (const topics of ['sales', ['sales', 'refunds']]) await release(source(topics)).catchUp()
  await log.append('refunds', 'b')
  await sell('c')
  await release(source('sales'), { rollBackAfterMs: 100 }).catchUp()
  expect(await log.cursors()).toMatchObject([{ topic: 'sales' }])
})

test.each<[ReadTopics]>([[['sales', 'samples']], [{ prefix: 'sa' }]])(
  'a release with %j needs skipTrimmed only if the added topic was emptied',
  async (topics) => {
    await log.append('samples', 'a')
    await sell('b')
    await release(source('sales')).catchUp()
    for (const topic of ['sales', 'samples']) await log.trim(topic, { before: 'end' })
    await expect(release(source(topics)).catchUp()).rejects.toMatchObject({
      details: { topic: 'samples' },
      ...missing,
    })
    await log.deleteTopic('samples')
    await sell('c')
    await release(source(topics)).catchUp()
    expect(await applied()).toBe('bc')
  },
)
