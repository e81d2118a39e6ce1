/**
 * Formats events as a body without end: as server-sent events or JSON lines. The connection pulls
 * the text, so a slow reader costs only the memory for what is in flight to it.
 */
import { type Clock, type LogEvent, isGoetheError } from '@goethe/core'
import { textOfPeriodEvent } from '@goethe/core/internal/arguments'
import { carriedMs } from '@goethe/core/internal/format'
import { withHeartbeats } from '@goethe/core/internal/read'
import { type PayloadFormat, eventJson } from '../call/event-json.js'
import { problemOf } from '../call/problem.js'
import { type Continuity, highestIdOf } from '../../store/read-continuity.js'
import { stoppingError } from '../call/stopping.js'

interface FeedOptions {
  format: 'sse' | 'ndjson'
  payload: PayloadFormat
  clock: Clock
  /** The interval of heartbeats on a quiet feed. Undefined for a feed that ends by itself. */
  heartbeatMs: number | undefined
  /** The id after which the feed begins, if it is known. Clients that reconnect continue there. */
  beginsAfter?: bigint | undefined
  /** The log's last id when the feed begins. The web client needs it to look for trims after a reconnect. */
  lastId?: bigint | undefined
  /**
   * The id that the feed sends if it is complete without any event. A browser reconnects with it, and then gets status
   * 204.
   */
  closingId?: bigint | undefined
  /** Follows each id of server-sent events. */
  idSuffix?: string | undefined
  /**
   * True for a read with `since` or `until` in time order. An event whose time differs from that of its id then has the
   * time in its `id` field, because the browser needs both to continue after it.
   */
  isInTimeOrder?: boolean | undefined
  /**
   * Adds the field `point` before each batch of server-sent events. Browsers skip it. It names a state of the log's
   * history, by which the successor of a bucket's writer can refuse a read that would skip events.
   */
  continuity?: Continuity | undefined
  /** Fires when the server stops. The feed then says so and ends. */
  stopping: AbortSignal
  /** Called with the events that are sent to this reader. */
  onRead(events: readonly LogEvent[]): void
  /** Called with the error that ended the feed early. */
  onError(error: unknown): void
}

/** A chunk is passed to the connection once it has this many characters. */
export const chunkLength = 64 * 1024

/**
 * For the stream of a feed: buffers one chunk for each connection. The default is 16, and each chunk
 * has at least one event.
 */
export const oneAhead = { highWaterMark: 1 }

/** How long a browser waits before it reconnects. */
const retryMs = 1000

const newline = '\n'

export async function* eventFeed(
  batches: AsyncIterableIterator<LogEvent[]>,
  options: FeedOptions,
): AsyncGenerator<string> {
  const { format, continuity, stopping, onRead, onError } = options
  const text = format === 'sse' ? sseText : lineText
  const follows = options.heartbeatMs !== undefined
  let { closingId } = options
  try {
    // The client waits for the headers, which are sent with the first bytes.
    if (format === 'sse') yield headText(options)
    else if (follows) yield ''
    for await (const events of withHeartbeats(batches, options.clock, options.heartbeatMs)) {
      if (events === undefined) {
        yield format === 'sse' ? ': heartbeat\n\n' : newline
        continue
      }
      closingId = undefined
      onRead(events)
      const point = continuity && (await continuity.pointOf(highestIdOf(events)))
      let chunk = point !== undefined && format === 'sse' ? `point: ${point}\n\n` : ''
      for (const event of events) {
        chunk += text(event, options)
        if (chunk.length < chunkLength) continue
        yield chunk
        chunk = ''
      }
      if (chunk !== '') yield chunk
    }
    await continuity?.check()
    if (closingId !== undefined) yield `id: ${closingId}${options.idSuffix ?? ''}\n\n`
  } catch (error) {
    if (stopping.aborted || isGoetheError(error, 'GOETHE_CLOSED')) {
      // A feed that ends by itself must not look complete. A live reader continues on another server, after its last id.
      if (!follows) yield problemText(stopping.aborted ? stoppingError() : error, format)
      else if (format === 'sse') yield ': the server stops\n\n'
      return
    }
    const isAborted = isGoetheError(error, 'GOETHE_ABORTED')
    // A caller that may no longer read gets the reason. Other callers that abort the feed have gone
    // away.
    if (isAborted && !isGoetheError(error.cause)) return
    if (!isAborted) onError(error)
    yield problemText(isAborted ? error.cause : error, format)
  }
}

function problemText(error: unknown, format: FeedOptions['format']): string {
  const { body } = problemOf(error)
  return format === 'sse' ? `event: problem\ndata: ${body}\n\n` : `{"problem":${body}}\n`
}

/**
 * Returns the first block. It has no event, but an id if one is known. A browser that loses its
 * connection before the first event sends this id as `Last-Event-ID`, and so misses no event.
 * Browsers skip the fields `heartbeat` and `end`. Other clients learn from `heartbeat` after which
 * silence the connection is lost.
 */
function headText({ beginsAfter, lastId, heartbeatMs, idSuffix = '' }: FeedOptions): string {
  const heartbeat = heartbeatMs === undefined ? '' : `heartbeat: ${heartbeatMs}\n`
  const id = beginsAfter === undefined ? '' : `id: ${beginsAfter}${idSuffix}\n`
  const end = lastId === undefined ? '' : `end: ${lastId}\n`
  return `retry: ${retryMs}\n${heartbeat}${end}${id}\n`
}

function sseText(event: LogEvent, { payload, isInTimeOrder, idSuffix = '' }: FeedOptions): string {
  const needsTime = isInTimeOrder === true && carriedMs(event.attributes) !== undefined
  return `id: ${needsTime ? textOfPeriodEvent(event) : event.id}${idSuffix}\ndata: ${eventJson(event, payload)}\n\n`
}

function lineText(event: LogEvent, { payload }: FeedOptions): string {
  return `${eventJson(event, payload)}\n`
}
