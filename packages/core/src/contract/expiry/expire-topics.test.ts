import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { EventLog } from '../../level/event-log.js'
import { type ManualClock, manualClock } from '../../testing.js'
import type { ExpiryLog } from '../api/expiry-api.js'
import { ArgumentError, GoetheError } from '../errors.js'
import { expireTopics } from './expire-topics.js'

let clock: ManualClock
let log: EventLog

beforeEach(async () => {
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  return () => log.close()
})

const names = (count: number, prefix = 's-'): string[] =>
  Array.from({ length: count }, (_, number) => prefix + String(number).padStart(4, '0'))
const fill = (topics: string[]) => log.appendAll(topics.map((topic) => ({ topic, payloads: 'a' })))
const left = async () => (await log.read('*').toArray()).map(({ topic }) => topic)

/** Lets all events so far grow old, and expires them. */
function expire(options: object = {}, target: ExpiryLog = log, prefix = 's-') {
  clock.advance(10)
  return expireTopics(target, prefix, { ageMs: 5, clock, ...options })
}

/** Counts the events that a run reads. Its reads fail at the topic `damaged`. */
function reading(damaged?: string): ExpiryLog & { count: number } {
  const counting: ExpiryLog & { count: number } = {
    count: 0,
    topics: (options) => log.topics(options),
    describe: (topic) => log.describe(topic),
    trim: (topic, options) => log.trim(topic, options),
    deleteTopic: (topic, options) => log.deleteTopic(topic, options),
    async *read(topics, options) {
      for await (const event of log.read(topics, options)) {
        if (event.topic === damaged) throw new GoetheError('GOETHE_CORRUPT', 'It is damaged')
        counting.count++
        yield event
      }
    },
  }
  return counting
}

test('a run with nothing to do visits no topic', async () => {
  await fill(names(20))
  await expire()
  await fill(names(20, 's-new'))
  const describe = vi.spyOn(log, 'describe')
  expect(await expireTopics(log, 's-', { ageMs: 5 })).toEqual({ events: 0, topics: 0, held: 0 })
  expect(describe).not.toHaveBeenCalled()
})

test('a run counts the time for which the log was closed', async () => {
  const database = new MemoryLevel()
  const first = await EventLog.open(database, { clock })
  await first.append('s-1', 'a')
  await first.close()
  clock.advance(2 * 86_400_000)
  await using second = await EventLog.open(database, { clock })
  expect((await expireTopics(second, 's-', { ageMs: 86_400_000 })).events).toBe(1)
})

test('a run follows a jump of the clock once enforceRetention has confirmed it', async () => {
  await fill(names(1))
  clock.set(new Date('2026-03-01'))
  expect((await expireTopics(log, 's-', { ageMs: 5 })).events).toBe(0)
  await log.enforceRetention()
  expect((await expireTopics(log, 's-', { ageMs: 5 })).events).toBe(1)
})

test('a run reads on after a full page, with at most 50 topics in flight', async () => {
  await log.appendAll(names(60).map((topic) => ({ topic, payloads: Array(20).fill('a') })))
  await fill(names(1, 's-last'))
  const trim = log.trim.bind(log)
  let [inFlight, most] = [0, 0]
  vi.spyOn(log, 'trim').mockImplementation((...given) => {
    most = Math.max(most, ++inFlight)
    return trim(...given).finally(() => inFlight--)
  })
  expect(await expire()).toEqual({ events: 1201, topics: 0, held: 0 })
  expect(most).toBe(50)
})

test('a run gets past a held backlog without reading all of it', async () => {
  await log.setHold('s-held', 'w', true)
  await log.append('s-held', Array(10_000).fill('a'))
  await fill(names(60))
  const counting = reading()
  expect(await expire({}, counting)).toEqual({ events: 60, topics: 0, held: 1 })
  expect(counting.count).toBeLessThanOrEqual(3000)
})

test('a run reads few of the large events that it removes', async () => {
  for (let count = 0; count < 6; count++) await log.append('s-large', new Uint8Array(2 ** 21))
  const counting = reading()
  expect([(await expire({}, counting)).events, counting.count]).toEqual([6, 2])
})

test('damage that ends the read hides no topic', async () => {
  await fill(names(3))
  expect((await expire({}, reading('s-0001'))).events).toBe(3)
})

test.for(['GOETHE_CORRUPT', 'GOETHE_FORBIDDEN'] as const)(
  'a run reports %s of single topics after it has expired the others',
  async (code) => {
    await fill(names(60))
    const refusal = new GoetheError(code, 'No')
    vi.spyOn(log, 'trim').mockRejectedValueOnce(refusal).mockRejectedValueOnce(refusal)
    await expect(expire()).rejects.toMatchObject({
      code,
      message: "The run has expired all topics except 's-0000' and 1 more: No",
      details: { topic: 's-0000' },
    })
    expect(await left()).toEqual(names(2))
  },
)

test('a run that may trim no topic says that it has removed nothing', async () => {
  await fill(names(3))
  vi.spyOn(log, 'trim').mockRejectedValue(new GoetheError('GOETHE_FORBIDDEN', 'No'))
  await expect(expire()).rejects.toThrow(
    "The run has removed nothing, and could not expire 's-0000' and 2 more: No",
  )
})

test('a log that refuses the conditions of a deletion ends the run, and keeps all topics', async () => {
  await fill(names(60))
  const refusal = new ArgumentError("Unknown option 'ifUnused'")
  const deleteTopic = vi.spyOn(log, 'deleteTopic').mockRejectedValue(refusal)
  await expect(expire({ deleteEmpty: true })).rejects.toBe(refusal)
  expect([deleteTopic.mock.calls.length, await log.topics()]).toEqual([50, names(60)])
  expect(await left()).toEqual(names(60).slice(50))
})

test('the signal ends a run after its calls in flight', async () => {
  await fill(names(60))
  const controller = new AbortController()
  log.once('trim', () => controller.abort())
  const { signal } = controller
  await expect(expire({ signal })).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
  expect(await left()).toEqual(names(60).slice(50))
})

test("a short prefix leaves a server's own topics alone", async () => {
  await fill(['.stream/a', '.hidden'])
  await expire({ deleteEmpty: true }, log, '.')
  expect(await left()).toEqual(['.stream/a'])
})

test('an age that reaches back before 1970 removes nothing', async () => {
  await fill(names(1))
  expect((await expire({ ageMs: Number.MAX_SAFE_INTEGER })).events).toBe(0)
})

test.for<[unknown, object, string]>([
  ['', {}, 'must not be empty'],
  ['*', {}, 'must not be empty'],
  ['s-*', {}, 'pass "s-"'],
  [{ prefix: 's-' }, {}, 'must be a string'],
  ['.stream/', {}, 'Durable Streams'],
  ['s-', { ageMs: undefined }, 'needs an age'],
  ['s-', { ageMs: 0 }, "'ageMs' must be"],
  ['s-', { deleteEmpty: 'false' }, "'deleteEmpty' must be"],
  ['s-', { dryRun: true }, "Unknown option 'dryRun'"],
  ['s-', { clock: {} }, "'clock' must"],
])('the prefix %j with %j is refused', async ([prefix, options, message]) => {
  await expect(expire(options, log, prefix as string)).rejects.toThrow(message)
})

test('an event out of order expires by its receipt', async () => {
  await log.append('s-old', 'a', { time: new Date(Number(clock.now() / 1_000_000n) + 30_000) })
  clock.advance(100)
  await log.append('s-late', 'a', { time: '2019-05-03' })
  await expireTopics(log, 's-', { ageMs: 50, clock, deleteEmpty: true })
  expect(await log.topics()).toEqual(['s-late'])
})
