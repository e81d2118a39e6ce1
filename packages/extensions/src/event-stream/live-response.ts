/**
 * Builds the whole response of a route that sends server-sent events to a web page: its headers, its resume position
 * and its events. A browser reconnects by itself with the last id that it got. So most of this file decides whether a
 * page may resume there, or must reload because it has missed events that are too old or were removed.
 */
import {
  ArgumentError,
  type BasicLogApi,
  GoetheError,
  type ReadOptions,
  type ReadTopics,
  type TimeInput,
  isGoetheError,
  systemClock,
} from '@goethe/core'
import { clockOf } from '@goethe/core/internal/api'
import {
  checkNumber,
  checkOptions,
  checkReadTopics,
  describeValue,
  exactTime,
  isTimePosition,
  pointOfText,
} from '@goethe/core/internal/arguments'
import { type OrderedReadOptions, logOrderKey, lostTopic } from '@goethe/core/internal/read'
import { type LiveRequest, checkRequest, isKnownHttp1, resumeIdOf } from './live-request.js'
import {
  type EventBatches,
  type EventStreamOptions,
  type StreamMessages,
  defaultHeartbeatMs,
  streamOf,
} from './to-event-stream.js'

export interface LiveOptions extends Pick<EventStreamOptions, 'heartbeatMs'> {
  /**
   * Where a new page begins: 'start', 'end' or a time. A time names the first event that is not older, and the page gets
   * all that follow it. Any page can get the events from there on, and those that have arrived within the last hour.
   * Default: 'end'.
   */
  from?: 'start' | 'end' | Exclude<TimeInput, bigint | string> | (string & {}) | undefined
  /**
   * Sends only the events whose `time` is at or after this one, so that an import does not flood the page. A time such
   * as '-5m' counts back from each request, also after a reconnect. Default: all events.
   */
  since?: TimeInput | undefined
  /** Sends only the events that match. Default: all events. */
  match?: ReadOptions['match']
  /** Ends the response. Abort it when the process stops, or the server waits for each open page. */
  signal?: ReadOptions['signal']
}

/** Any event log, also a client or a log with schemas. */
export interface LiveLog extends Pick<BasicLogApi, 'topics' | 'history'> {
  seek(topics: ReadTopics, position: 'end'): Promise<{ readonly id: bigint } | undefined>
  read(topics: ReadTopics, options: ReadOptions): EventBatches
}

type Start = NonNullable<LiveOptions['from']>

/** Lower ids are in early 1970. A log may take such a number for a sequence, or for a time in the wrong unit. */
const usualIdMin = 10n ** 16n

/** Any visitor can name any position, so this is the history that all of them can read. */
const resumableNs = 3_600_000_000_000n

/** It has data, because a browser ignores a message without. A page that does not listen for it asks rarely. */
const reloadMessage =
  'event: reload\ndata: "The page has missed events that are older than an hour"\nretry: 60000\n\n'

const lossMessage =
  'event: reload\ndata: "The page has missed events that were removed"\nretry: 60000\n\n'

/** How long a browser waits before it reconnects. */
const retryMs = 1000

/** Longer than Node.js keeps an idle connection, so that retries cannot keep a stopping server alive. */
const idleRetryMs = 10_000

/**
 * Returns a response that sends the events of these topics to an `EventSource`. It resumes after the id in the header
 * `Last-Event-ID`, or else in the query `from=after:ID`, and has status 400 if that is invalid. Its first message has
 * the type `position`, and gives the page an id before any event arrives. A page that has missed an event before
 * the option `from`, which arrived more than an hour ago, gets only a message of the type `reload`. Without `match` and `since`,
 * so does a page that has missed events which a trim, retention or the deletion of a topic has removed.
 */
export async function liveResponse(
  log: LiveLog,
  topics: ReadTopics,
  request: LiveRequest,
  options: LiveOptions = {},
): Promise<Response> {
  checkRequest(request)
  const { from = 'end', since, match, signal, heartbeatMs } = checkLiveOptions(options)
  const resumeId = resumeIdOf(request)
  if (resumeId === 'invalid') {
    const message = "Last-Event-ID must be the id of an event, and 'from' must be after:<id>\n"
    return new Response(message, { status: 400 })
  }
  const refusal =
    resumeId === undefined ? undefined : await refusalOf(log, topics, resumeId, signal)
  if (refusal !== undefined) return new Response(`${refusal}\n`, { status: 400 })
  const closes = isKnownHttp1(request)
  const headers = {
    'content-type': 'text/event-stream',
    // Compression and nginx would hold the events back.
    'cache-control': 'no-store, no-transform',
    'x-accel-buffering': 'no',
    // A page would reconnect through the same connection, and so keep a stopping server alive. HTTP/2 forbids the header.
    ...(closes && { connection: 'close' }),
  }
  if (request.method === 'HEAD') return new Response(null, { headers })
  let position = ''
  try {
    // With a filter, nothing tells whether the page would have got a removed event.
    const needsAll = match === undefined && since === undefined
    let after = resumeId ?? (await idBefore(log, topics, from))
    const isNew = needsAll && resumeId === undefined
    if (isNew) after = await idAfterRemoved(log, topics, after)
    position = positionMessage(after)
    if (signal?.aborted !== true) {
      const afterBatch = isNew && from !== 'end' ? await skippingRemoved(log, topics) : undefined
      // A page that resumes may go back one hour, or to where a new page would begin. `missed` is true if it
      // would go further, and a stream that fails if the check has failed.
      const isLimited = resumeId !== undefined && from !== 'start'
      const rest = { from: { after }, since, match, signal }
      const missed = isLimited && (await missedOldEvents(log, topics, rest, from))
      if (missed === true) return new Response(reloadMessage, { headers })
      const events =
        missed === false
          ? withoutDeadLetters(topics, log.read(topics, { follow: true, ...rest }))
          : missed
      const checked =
        needsAll && missed === false && (resumeId !== undefined || from === 'end')
          ? failingOnRemoval(log, topics, after, events)
          : events
      const head = `${position}retry: ${retryMs}\n\n`
      return new Response(
        streamOf(head, checked, heartbeatMs, { afterLoss: lossMessage, afterBatch }),
        { headers },
      )
    }
  } catch (error) {
    if (signal?.aborted !== true || !isGoetheError(error, 'GOETHE_CLOSED')) throw error
  }
  // The process is stopping. After an error status, the browser would not reconnect.
  return new Response(`${position}retry: ${closes ? retryMs : idleRetryMs}\n\n`, { headers })
}

/**
 * Returns why the log refuses to read after this id, if it does. Only the log knows whether it has very low ids, and it
 * says so when a read begins. That would be too late for the status, and the browser would reconnect forever.
 */
async function refusalOf(
  log: LiveLog,
  topics: ReadTopics,
  after: bigint,
  signal: LiveOptions['signal'],
): Promise<string | undefined> {
  if (after === 0n || after >= usualIdMin || signal?.aborted === true) return undefined
  // Wrong topics are the program's mistake, and throw here.
  const events = log.read(topics, { from: { after }, limit: 1, signal })
  try {
    await firstIdOf(events)
  } catch (error) {
    // The live read reports all other errors.
    if (error instanceof ArgumentError || isGoetheError(error, 'GOETHE_INVALID_ARGUMENT'))
      return error.message
  }
  return undefined
}

/** The id after which a new page begins. */
async function idBefore(log: LiveLog, topics: ReadTopics, from: Start): Promise<bigint> {
  if (from === 'start') return 0n
  const lastId = (await log.seek(topics, 'end'))?.id ?? 0n
  if (from === 'end' || from === 'now') return lastId
  const firstId = await firstIdOf(log.read(topics, { from, limit: 1 }))
  if (firstId !== undefined && firstId <= lastId) return firstId - 1n
  // A start in the future waits.
  const [time, now] = [exactTime('from', from, clockOf(log)), clockOf(log).now()]
  return time > now && time > lastId ? time - 1n : lastId
}

/** Firefox ignores an id without data. The type keeps this message from `onmessage`. */
function positionMessage(id: bigint): string {
  return `id: ${id}\nevent: position\ndata: "${id}"\n`
}

async function hasRemovedEvents(log: LiveLog, topics: ReadTopics, after: bigint): Promise<boolean> {
  // A deletion begins as a trim, so this order misses none that is in flight.
  const topic =
    (await lostTopic(log, topics, { trimmedAfter: after })) ??
    (await lostTopic(log, topics, { deletedAfter: after }))
  return topic !== undefined
}

/** Moves a position of a new page past the events that are gone, so that it does not seem to have missed them. */
async function idAfterRemoved(log: LiveLog, topics: ReadTopics, after: bigint): Promise<bigint> {
  if (!(await hasRemovedEvents(log, topics, after))) return after
  const lastId = pointOfText((await log.history()).point)?.lastId ?? after
  const nextId = await firstIdOf(log.read(topics, { from: { after }, limit: 1 }))
  if (nextId !== undefined) return nextId - 1n
  return lastId > after ? lastId : after
}

/**
 * Removed events may have higher ids than the last event that is left. So after that event, a new page gets a position
 * past them, or else it would seem to have missed them when it reconnects.
 */
async function skippingRemoved(
  log: LiveLog,
  topics: ReadTopics,
): Promise<StreamMessages['afterBatch']> {
  const last = await log.seek(topics, 'end')
  if (last === undefined) return undefined
  const behind = await idAfterRemoved(log, topics, last.id)
  if (behind === last.id) return undefined
  return (lastId) => (lastId === last.id ? `${positionMessage(behind)}\n` : '')
}

/**
 * Rejects if an event after the id is gone. It asks before the first batch, which may never come, and after it, because
 * that batch begins with the nearest event. From then on, the read notices a gap itself.
 */
function failingOnRemoval(
  log: LiveLog,
  topics: ReadTopics,
  after: bigint,
  events: EventBatches,
): EventBatches {
  const all = events.batches()
  const check = async (): Promise<void> => {
    if (await hasRemovedEvents(log, topics, after))
      throw new GoetheError('GOETHE_EVENT_NOT_FOUND', 'The page has missed removed events')
  }
  let isChecked = false
  const batches: ReturnType<EventBatches['batches']> = {
    async next() {
      if (isChecked) return all.next()
      isChecked = true
      try {
        const [first] = await Promise.all([all.next(), check()])
        if (first.done !== true) await check()
        return first
      } catch (error) {
        await all.return?.()
        throw error
      }
    },
    return: async () => (await all.return?.()) ?? { done: true, value: undefined },
    [Symbol.asyncIterator]: () => batches,
  }
  return { batches: () => batches }
}

/**
 * True if the first event that a page has missed arrived too long ago, and comes before the start of a new page. The
 * page's own id says nothing, because it is old in any quiet topic. If a read fails, this returns events that fail in
 * the same way: the browser reconnects after a broken stream, but not after an error status.
 */
async function missedOldEvents(
  log: LiveLog,
  topics: ReadTopics,
  rest: ReadOptions,
  from: Start,
): Promise<boolean | EventBatches> {
  const first: OrderedReadOptions = { limit: 1, [logOrderKey]: true, ...rest }
  // Wrong topics are the program's mistake, and throw here.
  const missed = log.read(topics, first)
  try {
    const missedId = await firstIdOf(missed)
    if (missedId === undefined || missedId >= clockOf(log).now() - resumableNs) return false
    return from === 'end' || missedId <= (await idBefore(log, topics, from))
  } catch (error) {
    return failingWith(error)
  }
}

async function firstIdOf(events: EventBatches): Promise<bigint | undefined> {
  for await (const [first] of events.batches()) if (first !== undefined) return first.id
  return undefined
}

/** A server of release 0.14 sends dead letters to a reader of '*'. A generator would not do, because its `return` waits for the next event. */
function withoutDeadLetters(topics: ReadTopics, events: EventBatches): EventBatches {
  const selector = checkReadTopics(topics)
  if (selector.type !== 'prefix') return events
  const all = events.batches()
  const batches: ReturnType<EventBatches['batches']> = {
    async next() {
      for (;;) {
        const next = await all.next()
        if (next.done === true) return next
        const value = next.value.filter((event) => selector.matches(event.topic))
        if (value.length > 0) return { done: false, value }
      }
    },
    return: async () => (await all.return?.()) ?? { done: true, value: undefined },
    [Symbol.asyncIterator]: () => batches,
  }
  return { batches: () => batches }
}

function failingWith(error: unknown): EventBatches {
  const batches: ReturnType<EventBatches['batches']> = {
    next: () => Promise.reject(error as Error),
    [Symbol.asyncIterator]: () => batches,
  }
  return { batches: () => batches }
}

function checkLiveOptions(options: LiveOptions): LiveOptions {
  checkOptions(options, ['from', 'since', 'match', 'signal', 'heartbeatMs'])
  const { from = 'end', since, heartbeatMs } = options
  if (isTimePosition(from)) exactTime('from', from, systemClock())
  else if (from !== 'start' && from !== 'end')
    throw new ArgumentError(`'from' must be 'start', 'end' or a time; got ${describeValue(from)}`)
  if (since !== undefined) exactTime('since', since, systemClock())
  checkNumber('heartbeatMs', heartbeatMs, { default: defaultHeartbeatMs, min: 1, max: 2 ** 31 - 1 })
  return options
}
