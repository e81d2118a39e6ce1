import { type } from 'arktype'
import {
  type AppendEntry,
  type AppendOptions,
  ArgumentError,
  type BasicLogApi,
  EventLog,
  type EventLogApi,
  type EventOf,
  type EventReader,
  type NewEventOf,
  type ReadOptions,
  type StoredEventOf,
  decide,
} from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import * as v from 'valibot'
import { beforeEach, describe, expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'
import { type LevelTransaction, Projection, levelStore } from '../../../projections/src/index.js'
import { withTracing } from '../opentelemetry/with-tracing.js'
import type { EventSchemas, SchemaLog } from './schema-log.js'
import { withSchemas } from './with-schemas.js'

function typed(log: EventLog) {
  return withSchemas(log, {
    Opened: {
      schema: z.object({ course: z.number(), seats: z.number().default(30) }),
      tags: ({ course, seats }) => [`course:${course}`, `seats:${seats.toFixed()}`],
    },
    Booked: {
      schema: z.object({ course: z.number(), student: z.string() }),
      tags: ({ course, student }) => [`course:${course}`, `student:${student}`],
    },
    Noted: z.string(),
  })
}

const opened = { type: 'Opened', data: { course: 1 } } as const
const booked = { type: 'Booked', data: { course: 1, student: 'lotte' } } as const
let stored: EventLog
let log: ReturnType<typeof typed>

beforeEach(async () => {
  stored = await EventLog.open(new MemoryLevel())
  log = typed(stored)
  return () => stored.close()
})

async function storedTags(): Promise<(readonly string[])[]> {
  return (await stored.read('*').toArray()).map(({ tags }) => tags)
}

describe('declared tags', () => {
  test('come from the output of the schema', async () => {
    await log.append('courses', [opened, { type: 'Noted', data: 'text' }])
    await log.appendAll([{ topic: 'courses', payloads: booked }])
    expect(await storedTags()).toEqual([
      ['course:1', 'seats:30'],
      [],
      ['course:1', 'student:lotte'],
    ])
  })

  test('join those of the event, each once', async () => {
    await log.append('courses', { ...booked, tags: ['request:9', 'course:1'] })
    expect(await storedTags()).toEqual([['course:1', 'student:lotte', 'request:9']])
  })

  test('know the data of each library, also beside upcasts', async () => {
    const own = withSchemas(stored, {
      A: { schema: v.object({ id: v.number() }), tags: ({ id }) => [`a:${id.toFixed()}`] },
      B: { schema: type({ id: 'number' }), tags: ({ id }) => [`b:${id.toFixed()}`] },
      C: { schema: z.number(), tags: (id) => [`c:${id.toFixed()}`], upcasts: [({ id }) => id] },
      // @ts-expect-error: the data has no such field
      D: { schema: z.object({ id: z.number() }), tags: ({ name }) => [name] },
      E: type('string'),
    })
    await own.append('all', [
      { type: 'A', data: { id: 1 } },
      { type: 'B', data: { id: 2 } },
      { type: 'C', data: 3 },
    ])
    expect(await storedTags()).toEqual([['a:1'], ['b:2'], ['c:3']])
    await expect(own.append('all', { type: 'D', data: { id: 4 } })).rejects.toThrow(ArgumentError)
  })

  test('that are wrong store nothing', async () => {
    const schema = z.number()
    expect(() => withSchemas(stored, { A: { schema, tags: ['a'] as never } })).toThrow(
      "'tags' of 'A' must be a function",
    )
    const own = withSchemas(stored, { A: { schema, tags: () => 'a' as never } })
    await expect(own.append('a', { type: 'A', data: 1 })).rejects.toThrow('must return an array')
    await expect(log.append('a', { ...booked, tags: 'a' as never })).rejects.toThrow(ArgumentError)
    expect(await stored.topics()).toEqual([])
  })
})

describe('match.types', () => {
  beforeEach(async () => {
    await log.append('courses', [opened, booked])
  })

  test('narrows the events of a read', async () => {
    const events = await log.read(['courses', 'rooms'], { match: { types: ['Booked'] } }).toArray()
    expect(events.map(({ data }) => data.student)).toEqual(['lotte'])
    const typesOf = <Event extends { type: string }>(_reader: EventReader<Event>) =>
      // oxlint-disable-next-line vitest/valid-expect -- the callers add the matcher
      expectTypeOf<Event['type']>()
    const both = log.read('*', {
      match: [{ types: ['Booked'], tags: ['a'] }, { types: ['Noted'] }],
    })
    typesOf(both).toEqualTypeOf<'Booked' | 'Noted'>()
    const any = log.read('*', { match: [{ types: ['Booked'] }, { tags: ['a'] }] })
    typesOf(any).toEqualTypeOf<'Opened' | 'Booked' | 'Noted'>()
    typesOf(log.read('*')).toEqualTypeOf<'Opened' | 'Booked' | 'Noted'>()
    typesOf(log.read('*', { limit: 1 })).toEqualTypeOf<'Opened' | 'Booked' | 'Noted'>()
  })

  test('narrows the events of cursors and consumers', async () => {
    const cursor = log.cursor('courses', 'list', { match: { types: ['Opened'] } })
    expect((await cursor.read().toArray()).map(({ data }) => data.seats)).toEqual([30])
    const students: string[] = []
    const consumer = log.consumer('courses', 'mailer', { match: { types: ['Booked'] } })
    const running = consumer.run(({ data }) => students.push(data.student))
    await consumer.idle()
    await consumer.close()
    await running
    expect(students).toEqual(['lotte'])
  })

  test('narrows the events of a projection', async () => {
    const students: string[] = []
    const projection: Projection<LevelTransaction> = new Projection(log, 'courses', {
      store: levelStore(new MemoryLevel(), 'students'),
      match: { types: ['Booked'] },
      apply: (events) => students.push(...events.map(({ data }) => data.student)),
    })
    await projection.catchUp()
    expect(students).toEqual(['lotte'])
  })

  test('keeps redacted events in the strict types', async () => {
    const strict = withSchemas(
      stored,
      { Booked: z.object({ student: z.string() }), Noted: z.string() },
      { strict: true },
    )
    const [event] = await strict.read('courses', { match: { types: ['Booked'] } }).toArray()
    expectTypeOf(event!.data).toBeNullable()
    expect(event!.redacted ? '' : event!.data.student).toBe('lotte')
  })

  test('accepts strings that the compiler cannot check', async () => {
    const name: string = 'Booked'
    const options: ReadOptions = { match: { types: [name] } }
    const conditions: AppendOptions = { unless: { match: { types: ['Closed'] } } }
    const entry: Omit<AppendEntry, 'payloads'> = { topic: 'courses', ...conditions }
    await log.append('courses', booked, conditions)
    await log.append('courses', booked, { unless: { match: { types: [`Not${name}`.trim()] } } })
    await log.appendAll([{ ...entry, payloads: booked }])
    expect(await log.read('courses', options).toArray()).toHaveLength(4)
    expect(await log.read('courses', { match: { types: [name] } }).toArray()).toHaveLength(4)
    const other = log.read<{ type: 'Closed' }>('courses', { match: { types: ['Closed'] } })
    expectTypeOf(await other.toArray()).toEqualTypeOf<EventOf<{ type: 'Closed' }>[]>()
  })
})

describe('a decision', () => {
  test('gets checked events, and appends with the declared tags', async () => {
    await log.append('courses', opened)
    const book = () =>
      decide(
        withTracing(log),
        'courses',
        {
          match: { types: ['Opened', 'Booked'], tags: ['course:1'] },
          initial: () => 0,
          evolve: (free, event) =>
            event.type === 'Opened' ? event.data.seats : free - event.data.student.length,
        },
        (free) => (free > 0 ? [{ type: 'Booked', data: { course: 1, student: 'lotte' } }] : []),
      )
    await book()
    const { state, events } = await book()
    expectTypeOf(state).toEqualTypeOf<number>()
    expectTypeOf(events).toEqualTypeOf<readonly NewEventOf<typeof log>[]>()
    expect(state).toBe(25)
  })

  test('with wrong data appends nothing', async () => {
    const options = { initial: () => 0, evolve: () => 0 }
    // @ts-expect-error: the student is missing
    const decided = decide(log, 'courses', options, () => ({ type: 'Booked', data: { course: 1 } }))
    await expect(decided).rejects.toThrow('data.student')
    expect(await stored.topics()).toEqual([])
  })

  test('shares its queue with those on other views of the log', async () => {
    const options = { initial: () => 0, evolve: (count: number) => count + 1 }
    const all = Array.from({ length: 20 }, () =>
      decide(typed(stored), 'courses', options, async () => booked),
    )
    expect((await Promise.all(all)).map(({ attempts }) => attempts)).toEqual(Array(20).fill(1))
  })
})

describe('a scheduled event', () => {
  const later = { key: 'a', delayMs: 86_400_000 }

  test('gets its tags, and is listed with the output of its schema', async () => {
    await log.schedule(
      'a',
      { type: 'Opened', data: { course: 1 } },
      { ...later, unless: { match: { types: ['Noted'] } } },
    )
    await log.append('b', [], {
      schedule: [{ ...later, event: { type: 'Opened', data: { course: 1 } } }],
    })
    await log.appendAll([{ topic: 'c', payloads: booked, schedule: [{ ...later, event: opened }] }])
    await decide(log, 'd', { initial: () => 0, evolve: () => 0 }, () => ({
      events: [{ type: 'Noted', data: 'text' }],
      schedule: [
        {
          ...later,
          event: { type: 'Opened', data: { course: 1 } },
          unless: { match: { types: ['Booked'] } },
        },
      ],
    }))
    const waiting = await log.scheduled('*')
    const seen = waiting.map(
      (event) => event.type === 'Opened' && [event.data.seats, ...event.tags],
    )
    expect(seen).toEqual(Array(4).fill([30, 'course:1', 'seats:30']))
  })

  test('with wrong data stores nothing', async () => {
    const event = { type: 'Noted', data: 5 as never } as const
    await expect(log.schedule('a', event, later)).rejects.toThrow(ArgumentError)
    const write = { events: [booked], schedule: [{ ...later, event }] }
    await expect(
      decide(log, 'a', { initial: () => 0, evolve: () => 0 }, () => write),
    ).rejects.toThrow(ArgumentError)
    expect([await stored.topics(), await stored.scheduled('*')]).toEqual([[], []])
    await stored.schedule('a', event, later)
    const [waiting] = await log.scheduled('a')
    expect(() => waiting!.data).toThrow("The scheduled event 'Noted' of topic 'a' does not match")
  })
})

test('a program can name the events of its log', () => {
  expectTypeOf<StoredEventOf<typeof log, 'Opened'>['data']>().toEqualTypeOf<{
    course: number
    seats: number
  }>()
  expectTypeOf<NewEventOf<typeof log, 'Noted'>['data']>().toEqualTypeOf<string>()
  expect(log).not.toHaveProperty('~events')
})

test('a typed log is still a log, also in generic code', () => {
  const generic = <Schemas extends EventSchemas>(schemas: Schemas): SchemaLog<EventLog, Schemas> =>
    withSchemas(stored, schemas)
  const logs: [EventLogApi, BasicLogApi, BasicLogApi] = [
    log,
    generic({ Noted: z.string() }),
    withSchemas(stored as BasicLogApi, { Noted: z.string() }, { strict: false }),
  ]
  for (const one of logs) expect(one).toBeInstanceOf(EventLog)
})

test('a strict log works with decide, projections and traces', async () => {
  const strict = withSchemas(stored, { Noted: z.string(), Counted: z.number() }, { strict: true })
  await withTracing(strict).append('a', { type: 'Counted', data: 2 })
  const { state } = await decide(
    strict,
    'a',
    {
      match: { types: ['Counted'] },
      initial: () => 0,
      evolve: (sum, event) => {
        expectTypeOf(event.data).toEqualTypeOf<number | undefined>()
        return event.redacted === undefined ? sum + event.data : sum
      },
    },
    () => ({ type: 'Noted', data: 'seen' }),
  )
  const notes: string[] = []
  const projection = new Projection(strict, 'a', {
    store: levelStore(new MemoryLevel(), 'notes'),
    match: { types: ['Noted'] },
    apply(events) {
      for (const event of events) if (event.redacted === undefined) notes.push(event.data)
    },
  })
  await projection.catchUp()
  expect([state, notes]).toEqual([2, ['seen']])
})

/** The type check fails if one of these lines compiles. */
export async function misspelt(): Promise<void> {
  const fold = { initial: () => 0, evolve: () => 0 }
  // Without declared tags, only `strict` keeps other types out of a read.
  const bare = withSchemas(stored, { Noted: z.string() })
  bare.read('a', { match: { types: ['Other'] } })
  const strict = withSchemas(stored, { Noted: z.string() }, { strict: true })
  // @ts-expect-error
  strict.read('a', { match: { types: ['Notd'] } })
  // @ts-expect-error
  await decide(bare, 'a', { ...fold, match: { types: ['Notd'] } }, () => [])
  // @ts-expect-error
  await log.append('a', { type: 'Boked', data: booked.data })
  // @ts-expect-error
  await log.append('a', booked, { unless: { match: { types: ['Boked'] } } })
  // @ts-expect-error
  await log.append('a', booked, { expect: 'empty', unles: {} })
  // @ts-expect-error
  await log.appendAll([{ topic: 'a', payloads: { type: 'Boked', data: booked.data } }])
  await log.appendAll([
    { topic: 'a', payloads: booked },
    // @ts-expect-error
    { topic: 'b', payloads: booked, unless: { match: { types: ['Boked'] } } },
  ])
  // @ts-expect-error
  log.read('a', { match: { types: ['Opened', 'Boked'] } })
  // @ts-expect-error
  log.read('a', { match: [{ tags: ['a'] }, { types: ['Boked'] }] })
  // @ts-expect-error
  log.read('a', { match: { tags: ['a'], typs: ['Booked'] } })
  // @ts-expect-error
  log.cursor('a', 'b', { match: { types: ['Boked'] } })
  // @ts-expect-error
  log.consumer('a', 'b', { match: { types: ['Boked'] } })
  const later = { key: 'a', delayMs: 1 }
  const wrong = { type: 'Boked', data: booked.data } as const
  const unless = { match: { types: ['Boked'] } } as const
  // @ts-expect-error
  await log.schedule('a', wrong, later)
  // @ts-expect-error
  await log.schedule('a', booked, { ...later, unless })
  // @ts-expect-error
  await log.append('a', booked, { schedule: [{ ...later, event: wrong }] })
  // @ts-expect-error
  await log.append('a', booked, { schedule: [{ ...later, event: booked, unless }] })
  // @ts-expect-error
  await decide(log, 'a', fold, () => ({ events: [], schedule: [{ ...later, event: wrong }] }))
  const entry = { ...later, event: booked, unless }
  // @ts-expect-error
  await decide(log, 'a', fold, () => ({ events: [], schedule: [entry] }))
  const store = levelStore(new MemoryLevel(), 'a')
  // @ts-expect-error
  await new Projection(log, 'a', { store, match: { types: ['Boked'] }, apply: () => 0 }).run()
  // @ts-expect-error
  await decide(log, 'a', { ...fold, match: { types: ['Boked'] } }, () => [])
  // @ts-expect-error
  await decide(log, 'a', fold, () => [{ type: 'Boked', data: booked.data }])
  // @ts-expect-error
  await decide(log, 'a', fold, async () => ({ type: 'Boked', data: booked.data }))
  await decide(
    log,
    'a',
    {
      ...fold,
      match: { types: ['Opened'] },
      // @ts-expect-error
      evolve: (_, event) => (event.type === 'Booked' ? 1 : 0),
    },
    () => [],
  )
}

test('a strict projection can rely on `data` only if it has `applyRedacted`', async () => {
  const strict = withSchemas(stored, { Noted: z.string(), Counted: z.number() }, { strict: true })
  await strict.append('notes', [
    { type: 'Noted', data: 'secret', tags: ['gone'] },
    { type: 'Noted', data: 'kept' },
  ])
  await strict.redact('notes', { match: { tags: ['gone'] }, reason: 'asked', keepTags: [] })
  const store = levelStore(new MemoryLevel(), 'notes')
  const seen: string[] = []
  await using projection = new Projection(strict, 'notes', {
    store,
    apply(events) {
      for (const event of events) {
        if (event.type === 'Noted') seen.push(event.data)
        if (event.redacted) seen.push(event.redacted.reason)
      }
    },
    applyRedacted: (events) => seen.push(...events.map(({ redacted }) => redacted.reason)),
  })
  await projection.catchUp()
  expect(seen).toEqual(['asked', 'kept'])

  await new Projection(strict, 'notes', {
    store,
    apply: ([event]) => expectTypeOf(event!.data).toEqualTypeOf<string | number | undefined>(),
  }).close()
})
