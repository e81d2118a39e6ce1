/**
 * One table of all ways to get events, and of all that can happen meanwhile. Each cell is a test. A way behaves as the
 * column says, unless it gives a reason why it differs. Projections and wrappers run this table in their own packages.
 */
import type { AbortSignalLike } from '../src/contract/api/abort-signal.js'
import type { EventLogApi } from '../src/contract/api/api.js'
import type { CursorApi } from '../src/contract/api/cursor-api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assertEqual } from './assert.js'
import { printedBy } from './printed-warnings.js'
import type { Suite } from './suite.js'
import { abortController, range } from './support.js'

/** A program that handles events one by one, and waits for new ones. */
interface Job {
  readonly done: Promise<unknown>
  close(): Promise<void>
  /** The object through which it reads, if that is a cursor. */
  readonly cursor?: CursorApi
}

interface Outcome {
  /** The sequences that the program has got. */
  readonly got: readonly number[]
  /** The code of its error. */
  readonly error?: string
  readonly warning?: string
}

export interface Way {
  readonly name: string
  /** True if it always finishes a batch. The events after the second one then come in an append of their own. */
  readonly takesBatches?: boolean
  start(
    log: EventLogApi,
    topics: ReadTopics,
    signal: AbortSignalLike,
    handle: (event: LogEvent) => Promise<void>,
  ): Job
  readonly differs: Partial<Record<ColumnName, readonly [reason: string, outcome: Outcome]>>
}

interface Scene {
  readonly log: EventLogApi
  readonly job: Job
  readonly topics: ReadTopics
  abort(): void
}

interface Column {
  /** The length of the topic. Default: 4. */
  readonly count?: number
  /** Happens while the program handles its second event. */
  meanwhile(scene: Scene): unknown
  /** Happens after the program has ended. It then starts again, with the returned topics. */
  beforeRestart?(log: EventLogApi, topics: ReadTopics): Promise<ReadTopics>
  readonly outcome: Outcome
}

const name = 'billing'
const all = [1, 2, 3, 4]
const fenced = { got: [1, 2], error: 'GOETHE_FENCED' }
const abort = {
  meanwhile: (scene: Scene) => scene.abort(),
  outcome: { got: [1, 2], error: 'GOETHE_ABORTED' },
}
const close = { meanwhile: ({ job }: Scene) => void job.close(), outcome: { got: [1, 2] } }

type ColumnName =
  | 'an abort'
  | 'an abort in a long topic'
  | 'a close'
  | 'a close of the log'
  | 'its own seek back'
  | "another's seek back"
  | 'a second reader'
  | 'a trim'
  | 'one more topic'

const columns: Record<ColumnName, Column> = {
  'an abort': abort,
  'an abort in a long topic': { count: 600, ...abort },
  'a close': close,
  'a close of the log': {
    meanwhile: ({ log }) => log.close(),
    outcome: { got: [1, 2], error: 'GOETHE_CLOSED' },
  },
  'its own seek back': {
    meanwhile: ({ log, job, topics }) => (job.cursor ?? log.cursor(topics, name)).seek('start'),
    outcome: fenced,
  },
  "another's seek back": {
    meanwhile: ({ log, topics }) => log.cursor(topics, name).seek('start'),
    outcome: fenced,
  },
  'a second reader': {
    meanwhile: ({ log, job, topics }) =>
      (job.cursor ?? log.cursor(topics, name)).read({ limit: 1 }).toArray(),
    outcome: fenced,
  },
  'a trim': {
    ...close,
    beforeRestart: (log, topics) => log.trim('orders', { before: 4 }).then(() => topics),
    outcome: { got: [1, 2, 4], warning: 'GOETHE_EVENTS_LOST' },
  },
  'one more topic': {
    ...close,
    beforeRestart: async () => ['orders', 'refunds'],
    outcome: { got: all },
  },
}

const hasNoName = 'the log stores no position for it'
const goesOn = ['its workers go on from there', { got: [1, 2, ...all] }] as const

const refusesLoss = [
  'it has no hold, and skips no event',
  { got: [1, 2], error: 'GOETHE_EVENT_NOT_FOUND' },
] as const

const refusesTopics = [
  'it cannot inherit its progress',
  { got: [1, 2], error: 'ArgumentError' },
] as const

const ownWays: readonly Way[] = [
  {
    name: 'a read',
    start(log, topics, signal, handle) {
      const reader = log.read(topics, { follow: true, signal })
      return { done: each(reader, handle), close: () => reader.close() }
    },
    differs: {
      'a close of the log': [
        'it commits nothing, so it may return what it has fetched',
        { got: all },
      ],
      'its own seek back': [hasNoName, { got: all }],
      "another's seek back": [hasNoName, { got: all }],
      'a second reader': [hasNoName, { got: all }],
      'a trim': [hasNoName, { got: [1, 2, 4] }],
      'one more topic': [hasNoName, { got: [1, 2, ...all] }],
    },
  },
  {
    name: 'a cursor',
    start(log, topics, signal, handle) {
      const cursor = log.cursor(topics, name)
      const reader = cursor.read({ follow: true, signal })
      const done = each(reader, (event) => handle(event).then(() => cursor.commit(event)))
      return { done, cursor, close: () => reader[Symbol.asyncDispose]() }
    },
    differs: { 'a trim': refusesLoss, 'one more topic': refusesTopics },
  },
  {
    name: 'a cursor that commits after its loop',
    start(log, topics, signal, handle) {
      const cursor = log.cursor(topics, name)
      const reader = cursor.read({ follow: true, signal })
      let last: LogEvent
      const done = each(reader, (event) => handle((last = event))).then(() => cursor.commit(last))
      return { done, cursor, close: () => reader.close() }
    },
    differs: {
      "another's seek back": ['only a commit asks the log', { ...fenced, got: all }],
      'a trim': refusesLoss,
      'one more topic': refusesTopics,
    },
  },
  {
    name: 'the loop of a consumer',
    start(log, topics, signal, handle) {
      const consumer = log.consumer(topics, name, { hold: false, maxInFlight: 1, signal })
      const done = each(consumer, ({ event, ack }) =>
        handle(event).then(() => ack().catch(() => undefined)),
      )
      return { done, close: () => consumer.close({ timeoutMs: 60_000 }) }
    },
    differs: { 'its own seek back': goesOn, "another's seek back": goesOn },
  },
  {
    name: 'the handler of a consumer',
    start(log, topics, signal, handle) {
      const consumer = log.consumer(topics, name, { hold: false, maxInFlight: 1, signal })
      const done = consumer.run((event) => handle(event), { onError: () => undefined })
      return { done, close: () => consumer.close({ timeoutMs: 60_000 }) }
    },
    differs: {
      'its own seek back': goesOn,
      "another's seek back": goesOn,
    },
  },
]

export function interruptionTests({ group, test }: Suite, ways: readonly Way[] = ownWays): void {
  for (const way of ways) {
    group(`interruptions of ${way.name}`, () => {
      for (const [title, column] of Object.entries(columns)) {
        const [reason, outcome] = way.differs[title as ColumnName] ?? [undefined, column.outcome]
        const fact = reason === undefined ? 'has the usual outcome' : `differs, because ${reason}`
        for (const [kind, topics] of [
          ['one topic', 'orders'],
          ['a prefix', { prefix: 'order' }],
        ] as const) {
          test(`${title} ${fact} (${kind})`, async ({ log }) => {
            assertEqual(await play(log, way, topics, column), outcome)
          })
        }
      }
    })
  }
}

async function play(
  log: EventLogApi,
  way: Way,
  first: ReadTopics,
  column: Column,
): Promise<Outcome> {
  const { count = 4 } = column
  const events = range(1, count).map((data) => ({ type: 'Placed', data }))
  await log.append('orders', events.splice(0, way.takesBatches ? 2 : count))
  const got: number[] = []
  let error: string | undefined
  const run = async (topics: ReadTopics): Promise<void> => {
    const controller = abortController()
    const job: Job = way.start(log, topics, controller.signal, async ({ sequence }) => {
      if (got.push(sequence) === 2) {
        if (events.length > 0) await log.append('orders', events)
        await column.meanwhile({ log, job, topics, abort: () => controller.abort() })
      }
      if (sequence === count) void job.close()
    })
    await job.done.catch(
      (thrown: Error & { code?: string }) => (error = thrown.code ?? thrown.name),
    )
    await job.close()
  }
  const warnings = await printedBy(async () => {
    await run(first)
    if (column.beforeRestart) await run(await column.beforeRestart(log, first))
  })
  return { got, ...(error && { error }), ...(warnings.length > 0 && { warning: warnings.join() }) }
}

async function each<Item>(
  items: AsyncIterable<Item>,
  handle: (item: Item) => Promise<unknown>,
): Promise<void> {
  for await (const item of items) await handle(item)
}
