/** The whole response of a live route: its headers, its resume position and its events. */
import { ArgumentError, type ReadOptions, type ReadTopics, isGoetheError } from '@goethe/core'
import {
  checkNumber,
  checkOptions,
  checkReadTopics,
  describeValue,
  isUnaskedLetter,
} from '@goethe/core/internal'
import { type LiveRequest, checkRequest, isKnownHttp1, resumeIdOf } from './live-request.js'
import {
  type EventBatches,
  type EventStreamOptions,
  defaultHeartbeatMs,
  streamOf,
} from './to-event-stream.js'

export interface LiveOptions extends Pick<EventStreamOptions, 'heartbeatMs'> {
  /**
   * Where a new page begins. With 'end', a page can resume only within the last hour. With 'start', any page can get
   * the whole history. Default: 'end'.
   */
  from?: 'start' | 'end' | undefined
  /** Sends only the events that match. Default: all events. */
  match?: ReadOptions['match']
  /** Ends the response. Abort it when the process stops, or the server waits for each open page. */
  signal?: ReadOptions['signal']
}

/** Any event log, also a client or a log with schemas. */
export interface LiveLog {
  seek(topics: ReadTopics, position: 'end'): Promise<{ readonly id: bigint } | undefined>
  read(topics: ReadTopics, options: ReadOptions): EventBatches
}

/** Lower ids are in early 1970. A log may take such a number for a sequence, or for a time in the wrong unit. */
const usualIdMin = 10n ** 16n

/** Any visitor can name any position, so this is the history that all of them can read. */
const resumableSince = '-1h'

/** It has data, because a browser ignores a message without. A page that does not listen for it asks rarely. */
const reloadMessage =
  'event: reload\ndata: "The page has missed events that are older than an hour"\nretry: 60000\n\n'

/** How long a browser waits before it reconnects. */
const retryMs = 1000

/** Longer than Node.js keeps an idle connection, so that retries cannot keep a stopping server alive. */
const idleRetryMs = 10_000

/**
 * Returns a response that sends the events of these topics to an `EventSource`. It resumes after the id in the header
 * `Last-Event-ID`, or else in the query `from=after:ID`, and has status 400 if that is invalid. Its first message has
 * the type `position`, and gives the page an id before any event arrives. Unless `from` is 'start', a page that has
 * missed an event of more than an hour ago gets only a message of the type `reload`.
 */
export async function liveResponse(
  log: LiveLog,
  topics: ReadTopics,
  request: LiveRequest,
  options: LiveOptions = {},
): Promise<Response> {
  checkRequest(request)
  const { from, match, signal, heartbeatMs } = checkLiveOptions(options)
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
    const after = resumeId ?? (from === 'start' ? 0n : ((await log.seek(topics, 'end'))?.id ?? 0n))
    // Firefox ignores an id without data. The type keeps this message from `onmessage`.
    position = `id: ${after}\nevent: position\ndata: "${after}"\n`
    if (signal?.aborted !== true) {
      const isLimited = resumeId !== undefined && from !== 'start'
      const missed = isLimited && (await missedOldEvents(log, topics, after, { match, signal }))
      if (missed === true) return new Response(reloadMessage, { headers })
      const events =
        missed === false
          ? withoutLetters(
              topics,
              log.read(topics, { from: { after }, match, follow: true, signal }),
            )
          : missed
      const head = `${position}retry: ${retryMs}\n\n`
      return new Response(streamOf(head, events, heartbeatMs), { headers })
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

/**
 * True if the first event after this id is too old to resume at. The id itself says nothing, because it is old in any
 * quiet topic. The log's clock decides. If a read fails, this returns events that fail in the same way: the browser
 * reconnects after a broken stream, but not after an error status.
 */
async function missedOldEvents(
  log: LiveLog,
  topics: ReadTopics,
  after: bigint,
  options: Pick<ReadOptions, 'match' | 'signal'>,
): Promise<boolean | EventBatches> {
  // Wrong topics are the program's mistake, and throw here.
  const missed = log.read(topics, { from: { after }, limit: 1, ...options })
  try {
    const missedId = await firstIdOf(missed)
    if (missedId === undefined) return false
    const recentId = await firstIdOf(
      log.read(topics, { from: resumableSince, limit: 1, ...options }),
    )
    return recentId === undefined || missedId < recentId
  } catch (error) {
    return failingWith(error)
  }
}

async function firstIdOf(events: EventBatches): Promise<bigint | undefined> {
  for await (const [first] of events.batches()) if (first !== undefined) return first.id
  return undefined
}

/** Leaves out each `isUnaskedLetter`. A generator would not do, because its `return` waits for the next event. */
function withoutLetters(topics: ReadTopics, events: EventBatches): EventBatches {
  const selector = checkReadTopics(topics)
  if (selector.type !== 'prefix') return events
  const all = events.batches()
  const batches: ReturnType<EventBatches['batches']> = {
    async next() {
      for (;;) {
        const next = await all.next()
        if (next.done === true) return next
        const value = next.value.filter((event) => !isUnaskedLetter(selector, event))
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
  checkOptions(options, ['from', 'match', 'signal', 'heartbeatMs'])
  const { from = 'end', heartbeatMs } = options
  if (from !== 'start' && from !== 'end')
    throw new ArgumentError(`'from' must be 'start' or 'end'; got ${describeValue(from)}`)
  checkNumber('heartbeatMs', heartbeatMs, { default: defaultHeartbeatMs, min: 1, max: 2 ** 31 - 1 })
  return options
}
