import type {
  BasicLogApi,
  CursorDescription,
  CursorsOptions,
  ProjectionDescription,
} from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { WorkList, listWaitMs, namedCursorsMax, pausePerListMs, slowListMs } from './work-list.js'
import { workMetrics } from './work-metrics.js'

function setUp(cursors: Partial<CursorDescription>[] = []) {
  const clock = manualClock()
  const log = {
    lists: 0,
    meanwhile: (): unknown => undefined,
    async cursors({ after, limit }: CursorsOptions = {}) {
      const from = cursors.findIndex(({ consumer }) => consumer === after?.consumer) + 1
      const page = cursors.slice(from, from + limit!)
      return page.map((cursor) => ({ waiting: 0, ...cursor })) as CursorDescription[]
    },
    async projections() {
      log.lists++
      await log.meanwhile()
      return []
    },
  }
  return { clock, log, list: new WorkList(() => log as unknown as BasicLogApi, clock) }
}

test('the cursors of one caller do not hide the failures of another', async () => {
  const many = Array.from({ length: 2 * namedCursorsMax }, (_, at) => `run-${at}`)
  const { list } = setUp([
    ...many.map((consumer) => ({ topic: 'mine', consumer, lag: 0 })),
    { topic: 'orders', consumer: 'billing', lag: 0, failed: 3 },
  ])
  const text = await workMetrics(await list.get(), () => true)
  expect(text).toContain('goethe_consumer_failed_events{topics="",consumer=""} 3')
  expect(text.match(/^goethe_consumer_failed_events/gm)).toHaveLength(namedCursorsMax + 1)
})

test('a shared limit counts once, and each consumer has its own running events and pause', async () => {
  const limit = { name: 'api', count: 9, perMs: 1500, priority: 0, running: 3 }
  const { list } = setUp([
    { topic: 'paid', consumer: 'a', lag: 0, running: 2, limit },
    { topic: 'free', consumer: 'b', lag: 0, running: 1, limit, paused: true },
  ])
  const text = await workMetrics(await list.get(), () => true)
  expect(text.match(/^goethe_.* [^0].*$/gm)).toEqual([
    'goethe_consumer_running_events{topics="paid",consumer="a"} 2',
    'goethe_consumer_running_events{topics="free",consumer="b"} 1',
    'goethe_consumer_paused{topics="free",consumer="b"} 1',
    'goethe_limit_running_events{limit="api"} 3',
    'goethe_limit_rate_events{limit="api"} 9',
    'goethe_limit_rate_window_seconds{limit="api"} 1.5',
  ])
})

test('waiting events have their number and the age of the oldest', async () => {
  const now = new Date(Number(manualClock().now() / 1_000_000n))
  const ago = (seconds: number): Date => new Date(+now - seconds * 1000)
  const { list } = setUp([
    { topic: 'a', consumer: 'seen', lag: 303, waiting: 3, oldestWaitingAt: ago(90) },
    ...Array.from({ length: namedCursorsMax }, (_, at) => ({
      topic: 'hidden',
      consumer: `at-${at}`,
      lag: 2,
      waiting: 2,
      isWaitingPartial: true as const,
      oldestWaitingAt: ago(at),
    })),
  ])
  const text = await workMetrics(
    await list.get(),
    (topics) => 'topic' in topics && topics.topic === 'a',
  )
  expect(text.match(/^goethe_consumer_waiting.*$/gm)).toEqual([
    'goethe_consumer_waiting_events{topics="a",consumer="seen"} 3',
    'goethe_consumer_waiting_events{topics="",consumer=""} 2000',
    'goethe_consumer_waiting_partial{topics="a",consumer="seen"} 0',
    'goethe_consumer_waiting_partial{topics="",consumer=""} 1',
    'goethe_consumer_waiting_seconds{topics="a",consumer="seen"} 90',
    'goethe_consumer_waiting_seconds{topics="",consumer=""} 999',
  ])
})

test('losses show with their number and their time', async () => {
  const { list } = setUp([
    { topic: 'a', consumer: 'mailer', lag: 0, lost: 900, lastLostAt: new Date(5000) },
  ])
  const text = await workMetrics(await list.get(), () => true)
  expect(text).toContain('goethe_consumer_lost_events{topics="a",consumer="mailer"} 900')
  expect(text).toContain('goethe_consumer_last_loss_seconds{topics="a",consumer="mailer"} 5')
})

test('each scrape gets a new list, until one is slow', async () => {
  const { clock, log, list } = setUp()
  await list.get()
  log.meanwhile = () => clock.advance(slowListMs)
  await list.get()
  clock.advance(pausePerListMs * slowListMs - 1)
  await list.get()
  expect(log.lists).toBe(2)
  clock.advance(1)
  await list.get()
  expect(log.lists).toBe(3)
})

test('a scrape gets the last list if the new one takes too long, and starts no second one', async () => {
  const { clock, log, list } = setUp([{ topic: 'orders', consumer: 'billing', lag: 1 }])
  const last = await list.get()
  log.meanwhile = () => new Promise(() => undefined)
  for (let scrape = 0; scrape < 2; scrape++) {
    const answer = list.get()
    clock.advance(listWaitMs)
    expect(await answer).toBe(last)
  }
  expect(log.lists).toBe(2)
})

test('many long lists of topics get short labels that differ', async () => {
  const shared = ['a'.repeat(255), 'b'.repeat(255)]
  const projections = Array.from({ length: 500 }, (_, at): ProjectionDescription => ({
    ...{ name: 'p', topics: [...shared, `${at}`], version: 1, lastId: 0n, updatedAt: new Date(0) },
    ...{ state: 'failed', lag: 0, lagMs: 0, isLagPartial: false },
  }))
  const text = await workMetrics({ cursors: [], projections }, () => true)
  expect(text.match(/_failed\{topics="a{255},\.{3}\w{12}",projection="p"\} 1/g)).toHaveLength(500)
  const few = await workMetrics({ cursors: [], projections: projections.slice(0, 2) }, () => true)
  expect(few).toContain(`topics="${shared.join()},1"`)
})
