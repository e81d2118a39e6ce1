/** Each test crosses a constant of `limits.ts` or of a `tuning.ts` that is too large for the conformance suite, or only ours. */
import { MemoryLevel } from 'memory-level'
import { describe, expect, test } from 'vitest'
import { appended } from '../../conformance/schedule-waits.js'
import { noise, problemsOf, range, sequences } from '../../conformance/support.js'
import { AttemptErrors } from './plugins/consumer/waiting/attempt-errors.js'
import { textOfError } from '../contract/consumer/dead-letter.js'
import {
  ArgumentError,
  type DecisionLog,
  EventLog,
  GoetheError,
  type LogEvent,
  decide,
  fold,
} from '../index.js'
import {
  absentQueriesMax,
  attemptErrorsMax,
  cronPatternsMax,
  decisionResendsMax,
  errorCausesMax,
  producerExpiryMs,
  scheduleChangesMax,
  waitingBytesMax,
} from '../contract/limits.js'
import { ErasedTopics } from './state/erased-topics.js'
import { manualClock } from '../testing.js'
import {
  foldBufferBytesMax,
  foldBufferEventsMax,
  foldedAtOnceMax,
  headTopicsMax,
} from '../contract/tuning.js'
import { deletesPerBatch } from './plugins/tuning.js'
import { dueBytesMax } from './plugins/schedule/tuning.js'
import { appendAt } from '../../conformance/arrivals.js'

const hour = 3_600_000_000_000n
const open = (clock = manualClock()) => EventLog.open(new MemoryLevel(), { clock })

describe('scheduled events', () => {
  test('one append has a limit of patterns, in which a repeated one counts once', async () => {
    await using log = await open()
    const schedule = (numbers: number[]) =>
      numbers.map((number, key) => {
        const cron = `${number % 60} ${Math.floor(number / 60)} * * *`
        return { key: String(key), event: 'x', cron }
      })
    const append = async (numbers: number[]) => log.append('a', [], { schedule: schedule(numbers) })
    await expect(append(range(0, cronPatternsMax))).rejects.toThrow('different pairs')
    await append([...range(1, cronPatternsMax), 1])
    expect(await log.scheduled('a', { limit: 1000 })).toHaveLength(cronPatternsMax + 1)
  })

  test('scheduled and unscheduled events share the limit of an append', async () => {
    await using log = await open()
    const unschedule = range(1, scheduleChangesMax).map((key) => ({ key: String(key) }))
    const schedule = [{ key: 'k', event: 'x', delayMs: 1 }]
    const append = async (options: object) => log.append('a', [], { schedule, ...options })
    await expect(append({ unschedule })).rejects.toThrow(ArgumentError)
    await append({ unschedule: unschedule.slice(1) })
    expect(await log.scheduled('a')).toHaveLength(1)
  })

  test('due events with more bytes than one commit takes come once and in order', async () => {
    const clock = manualClock()
    await using log = await open(clock)
    const keys = range(1, dueBytesMax / waitingBytesMax + 3)
    const schedule = keys.map((key) => {
      const event = new Uint8Array(waitingBytesMax).fill(key)
      return { key: String(key), event, delayMs: 1 }
    })
    await log.append('a', [], { schedule })
    clock.advance(1)
    const events = await appended(log, 'a', keys.length)
    expect(events.map(({ payload }) => payload[0])).toEqual(keys)
    expect(await log.scheduled('*')).toEqual([])
  })

  test('a redaction counts and removes more of them than one batch deletes', async () => {
    await using log = await open()
    const count = deletesPerBatch + 2
    const schedule = range(0, count).map((key) => {
      return { key: String(key), event: { tags: [key === 7 ? 'bob' : 'ada'] }, delayMs: 1 }
    })
    await log.append('a', [], { schedule })
    const redaction = { match: { tags: ['ada'] }, reason: 'asked', keepTags: [] }
    expect(await log.redact('a', { dryRun: true, ...redaction })).toMatchObject({ count })
    expect(await log.redact('a', redaction)).toMatchObject({ count })
    expect(await log.scheduled('*')).toMatchObject([{ key: '7' }])
  })
})

describe('a fold', () => {
  const counting = { initial: () => 0, evolve: (count: number) => count + 1 }

  test('notices a trim of a topic that its kept state has no room to name', async () => {
    await using log = await open()
    const topics = range(1, headTopicsMax + 2).map((number) => `t/${number}`)
    await log.appendAll(topics.map((topic) => ({ topic, payloads: 'x' })))
    await log.append('t/1', 'x')
    const options = { in: { prefix: 't/' }, cache: 'count', skipTrimmed: true, ...counting }
    expect((await fold(log, 't/1', options)).state).toBe(topics.length + 1)
    await log.trim(topics.at(-1)!, { before: 2 })
    expect((await fold(log, 't/1', options)).state).toBe(topics.length)
  })

  test.each([
    [foldedAtOnceMax + 1, 1],
    [foldBufferEventsMax + 1, 1],
    [20, foldBufferBytesMax / 16],
  ])('gets each of %i events of %i bytes once, also from a wrapped reader', async (count, size) => {
    await using log = await open()
    await log.append('a', Array<Uint8Array>(count).fill(noise(size)))
    await log.append('a', 'last')
    const read: EventLog['read'] = (topics, options) => {
      const reader = log.read(topics, options)
      return { batches: () => reader.batches() } as never
    }
    const options = {
      initial: (): LogEvent[] => [],
      evolve: (events: LogEvent[], event: LogEvent) => (events.push(event), events),
    }
    for (const source of [log, { read, history: log.history.bind(log) }])
      expect(sequences((await fold(source, 'a', options)).state)).toEqual(range(1, count + 1))
  })

  test('for a decision gives up resending, and reports the first unknown outcome', async () => {
    await using log = await open()
    const errors: GoetheError[] = []
    const losing: DecisionLog = {
      read: log.read.bind(log),
      history: log.history.bind(log),
      appendAll: log.appendAll.bind(log),
      append: async (topic, events, options) => {
        if ((events as unknown[]).length === 0) return log.append(topic, events, options)
        errors.push(new GoetheError('GOETHE_OUTCOME_UNKNOWN', `Answer ${errors.length} is lost`))
        throw errors.at(-1)!
      },
    }
    const options = { idempotencyKey: 'request', ...counting }
    await expect(decide(losing, 'a', options, () => 'x')).rejects.toThrow('Answer 0 is lost')
    expect(errors).toHaveLength(1 + decisionResendsMax)
  })
})

test('a histogram of several topics counts more intervals than it looks up at a time', async () => {
  const clock = manualClock()
  await using log = await open(clock)
  for (const number of range(1, 600)) {
    await appendAt({ log, clock }, BigInt(number) * hour, 'a', 'x')
    await appendAt({ log, clock }, BigInt(number) * hour + 1n, 'b', 'xy')
  }
  await log.trim('b', { before: 2 })
  const buckets = await log.histogram('*')
  expect(buckets.map(({ count, bytes }) => `${count} ${bytes}`)).toEqual([
    '1 1',
    ...Array<string>(599).fill('2 3'),
  ])
})

test('another interval rebuilds a time index with more entries than one batch has', async () => {
  const database = new MemoryLevel()
  const count = 1100
  {
    const clock = manualClock()
    await using log = await EventLog.open(database, { clock })
    for (const number of range(1, count))
      await appendAt({ log, clock }, BigInt(number) * 25n * hour, 'a', 'x')
  }
  await using log = await EventLog.open(database, { index: { interval: '1d' } })
  expect((await log.histogram('a')).map((bucket) => bucket.count)).toEqual(Array(count).fill(1))
  expect(await problemsOf(log)).toEqual([])
})

test('a trim forgets only the producers that have been silent for a week', async () => {
  const clock = manualClock()
  await using log = await open(clock)
  const append = (id: string) => log.append('a', id, { producer: { id, sequence: 1 } })
  await append('old')
  clock.advance(2)
  const recent = await append('recent')
  clock.advance(producerExpiryMs - 1)
  await log.trim('a', { before: 3 })
  expect((await append('recent')).lastId).toBe(recent.lastId)
  expect((await append('old')).lastSequence).toBe(3)
})

test('a reader learns of an erasure, however many others have followed it', () => {
  const erased = new ErasedTopics()
  for (const _ of range(1, 10)) erased.note('earlier')
  const { count } = erased
  erased.note('mine')
  for (const _ of range(1, 1100)) {
    expect(erased.hasSince(count, 'mine')).toBe(true)
    erased.note('other')
    expect(erased.hasSince(erased.count - 1, 'mine')).toBe(false)
  }
})

test('the log forgets the error that it noted longest ago when it has too many', () => {
  const errors = new AttemptErrors()
  for (const id of range(1, attemptErrorsMax)) errors.note('c', BigInt(id), 1, 'first')
  errors.note('c', 1n, 2, 'second')
  errors.note('c', 0n, 1, 'new')
  const known = [errors.of('c', 0n, 1), errors.of('c', 1n, 2), errors.of('c', 2n, 1)]
  expect([...known, errors.of('c', 3n, 1)]).toEqual(['new', 'second', undefined, 'first'])
})

test('the text of an error ends after some of its causes', () => {
  const chain = range(1, 100).reduce((cause) => new Error('x', { cause }), new Error('root'))
  expect(textOfError(chain)!.match(/Error: x/g)).toHaveLength(errorCausesMax)
  const reasons = range(1, 100).map(() => 'reason')
  expect(textOfError(new AggregateError(reasons))!.match(/reason/g)).toHaveLength(errorCausesMax)
})

test.each(['orders', '*'])(
  'a consumer of %s loses no event of more absent queries than it remembers',
  async (topics) => {
    const [database, clock] = [new MemoryLevel(), manualClock()]
    const numbers = range(1, absentQueriesMax + 3)
    {
      await using log = await EventLog.open(database, { clock })
      await log.append('orders', { type: 'Stays' })
      const staying = log.consumer(topics, 'billing', { match: { types: ['Stays'] } })
      await (await staying.take(1))[0]!.ack()
      for (const number of numbers) {
        const consumer = log.consumer(topics, 'billing', { match: { tags: [`order:${number}`] } })
        const taken = consumer.take(1)
        await log.append('orders', { tags: [`order:${number}`], data: number })
        await (await taken)[0]!.nack({ delayMs: 1000 })
        await consumer.close()
      }
    }
    clock.advance(1000)
    await using log = await EventLog.open(database, { clock })
    const consumer = log.consumer(topics, 'billing')
    const handled = new Set<unknown>()
    void consumer.idle().then(() => consumer.close())
    await consumer.run(({ data }) => void handled.add(data))
    expect(handled).toEqual(new Set(numbers))
  },
)
