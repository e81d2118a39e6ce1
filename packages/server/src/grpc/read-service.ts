/**
 * The gRPC methods Read and ReadEvents. Read streams the events in their stored blocks, which the client decodes.
 * ReadEvents streams one message for each event.
 */
import type { Metadata, ServerDuplexStream } from '@grpc/grpc-js'
import { GoetheError, type ReadOptions } from '@goethe/core'
import { isWholeLog } from '@goethe/core/internal/arguments'
import type { BlockRange } from '@goethe/core/internal/format'
import {
  type ReadMessage,
  boundsFromMessage,
  checkClientKnows,
  consistencyFromMessage,
  endingReadsHeader,
  eventToMessage,
  isPeriodRequest,
  lastIdHeader,
  messages,
  notEmpty,
  queryFromMessage,
  readTopicsFromMessage,
} from '@goethe/protocol'
import { type StreamCall, streamHeaders, write } from './grpc-stream.js'
import { startHeartbeats } from './heartbeats.js'
import { incoming } from './incoming.js'
import { asBlocks } from './read-blocks.js'
import { admitWhileOpen } from './received-message.js'
import { sentRanges } from './sent-ranges.js'
import { endAtStart, followsFromMovingStart, idBeforeFollower } from '../store/follower-start.js'
import { type Continuity, continuityOf } from '../store/read-continuity.js'
import type { BlockReader } from '../store/served-log.js'

/**
 * Stored blocks are sent in messages of about this size. Smaller messages cost more time, and
 * larger ones delay the first events.
 */
const messageBytes = 256 * 1024

type ReadStream = ServerDuplexStream<messages.ReadRequest, ReadMessage | messages.Event>

/** A read that has passed the checks of rights and limits. */
interface OpenRead {
  readonly request: messages.ReadRequest
  readonly reader: BlockReader
  /** For a read that follows from the end or from a time: the id after which it begins. */
  readonly beganAfter: bigint | undefined
  /** For a log with a bucket: notices if the client has seen events of a replaced writer. */
  readonly continuity: Continuity | undefined
  /** Send them at once, because the first event may take long: the client learns that its read has begun. */
  readonly headers: Metadata
}

/** Sends the events as fast as the caller reads them. */
type Send = (call: StreamCall, stream: ReadStream, read: OpenRead) => Promise<void>

export function read(call: StreamCall, stream: ReadStream): Promise<void> {
  return serveRead(call, stream, sendBlocks)
}

export function readEvents(call: StreamCall, stream: ReadStream): Promise<void> {
  return serveRead(call, stream, sendEvents)
}

/**
 * Answers the one request of a read. A client that sends `endingReadsHeader` ends its request to
 * stop the read. Other clients end their request as soon as it is complete.
 */
async function serveRead(call: StreamCall, stream: ReadStream, send: Send): Promise<void> {
  const requests = incoming<messages.ReadRequest>(stream, call.signal, admitWhileOpen(call, stream))
  const first = await requests.next()
  if (first.done === true) throw oneMessage()
  const leaving = new AbortController()
  const endsByRequest = stream.metadata.get(endingReadsHeader).length > 0
  requests.next().then(
    ({ done }) => {
      if (done !== true) leaving.abort(oneMessage())
      else if (endsByRequest) leaving.abort()
    },
    // A second message is invalid, the caller has gone away, or the server stops.
    (error: unknown) => leaving.abort(error),
  )
  const signal = AbortSignal.any([call.signal, leaving.signal])
  try {
    await answerRead({ ...call, signal }, stream, first.value, send, (error) =>
      leaving.abort(error),
    )
  } catch (error) {
    if (call.signal.aborted || !leaving.signal.aborted) throw error
    if (leaving.signal.reason instanceof GoetheError) throw leaving.signal.reason
  }
}

function oneMessage(): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    'A call of this method must send exactly one message',
  )
}

async function answerRead(
  call: StreamCall,
  stream: ReadStream,
  request: messages.ReadRequest,
  send: Send,
  fail: (error: GoetheError) => void,
): Promise<void> {
  const { log, context, signal } = call
  const topics = notEmpty(readTopicsFromMessage(request.topics), 'Which topics to read')
  const { follow, point } = request
  const options = readOptions(request, signal)
  const needsEnd = followsFromMovingStart(options)
  let reader = log.read(topics, options)
  // Only the start of a read needs this. Later, a read that follows does not fail for lack of it.
  if (consistencyFromMessage(request.consistency) === 'linearizable') await log.confirm()
  // Other servers on a database move the end without this one's knowledge.
  else if (context.database !== undefined && (needsEnd || options.from === 'end'))
    await log.confirm()
  const continuity = continuityOf(log, context, { topics, options, point })
  if (continuity !== undefined) await continuity.check()
  const lastId = await endAtStart(log, context, options)
  // The client can continue from this id if it has to ask again.
  const beganAfter = needsEnd
    ? await idBeforeFollower(log, context.clock, topics, options)
    : undefined
  if (beganAfter !== undefined) {
    reader = log.read(topics, { ...options, from: { after: beganAfter } })
  }
  // Only after `log.read` has checked the caller's rights: a caller that may not read these topics
  // must not learn how many others do.
  const endTail = follow ? admitTail(context, topics) : undefined
  const headers = streamHeaders(context)
  headers.set(endingReadsHeader, '1')
  if (lastId !== undefined) headers.set(lastIdHeader, String(lastId))
  const stopWatch = continuity?.watch(fail)
  try {
    await send(call, stream, { request, reader, beganAfter, continuity, headers })
    await continuity?.check()
  } finally {
    stopWatch?.()
    endTail?.()
  }
}

const sendEvents: Send = async ({ context, signal }, stream, { request, reader, headers }) => {
  stream.sendMetadata(headers)
  for await (const event of reader) {
    checkClientKnows(event.time, request.earlyTimes === true)
    context.metrics.read('grpc', 1, event.payload.length)
    await write(stream, eventToMessage(event), signal)
  }
}

/** Sends the blocks mostly as they are stored. */
const sendBlocks: Send = async ({ context, signal }, stream, open) => {
  const { request, reader, beganAfter, continuity, headers } = open
  const { clock, config } = context
  const heartbeat = { clock, intervalMs: config.keepalive.timeMs, message: { ranges: [] } }
  const heartbeats = request.follow ? startHeartbeats(stream, headers, heartbeat) : undefined
  try {
    stream.sendMetadata(headers)
    const byTime = isPeriodRequest(request)
    // A client that has reconnected looks for trims when it gets the first message.
    if (beganAfter !== undefined || byTime || (request.follow && request.refuseGaps))
      await write(stream, { ranges: [], beganAfter, byTime }, signal)
    for await (const ranges of reader.blocks()) {
      const blocks = asBlocks(ranges, request.reverse)
      const sent = blocks.flatMap((range) => sentRanges(range, request))
      for (const part of messagesOf(sent)) {
        context.metrics.read('grpc', eventsIn(part), bytesIn(part))
        const reached = continuity && (await continuity.pointOf(highestIdIn(part)))
        heartbeats?.announce(bytesIn(part))
        await write(stream, { ranges: part, beganAfter: undefined, point: reached }, signal)
      }
    }
  } finally {
    heartbeats?.stop()
  }
}

/** Counts a read that follows the log in the limits and the metrics, until the returned function is called. */
function admitTail(
  context: StreamCall['context'],
  topics: Parameters<typeof context.admission.tail>[0],
) {
  const release = context.admission.tail(topics)
  const end = context.metrics.tail('grpc')
  return () => {
    release()
    end()
  }
}

export function readOptions(request: messages.ReadRequest, signal: AbortSignal): ReadOptions {
  const { match, reverse, limit, follow } = request
  const deadLetters =
    request.deadLetters ?? (match.length === 0 && isWholeLog(readTopicsFromMessage(request.topics)))
  return {
    match: queryFromMessage(match),
    deadLetters,
    reverse,
    follow,
    // A client of release 0.14 could not turn this check off.
    skipTrimmed: request.refuseGaps !== true,
    signal,
    limit: limit === undefined ? undefined : Number(limit),
    ...boundsFromMessage(request),
  }
}

/** Divides the ranges of one read among messages. */
function* messagesOf(ranges: readonly BlockRange[]): Generator<BlockRange[], void, undefined> {
  let part: BlockRange[] = []
  let bytes = 0
  for (const range of ranges) {
    const size = range.block.bytes.length
    if (part.length > 0 && bytes + size > messageBytes) {
      yield part
      part = []
      bytes = 0
    }
    part.push(range)
    bytes += size
  }
  if (part.length > 0) yield part
}

export function eventsIn(ranges: readonly BlockRange[]): number {
  return ranges.reduce((sum, { count }) => sum + count, 0)
}

export function bytesIn(ranges: readonly BlockRange[]): number {
  return ranges.reduce((sum, { block }) => sum + block.bytes.length, 0)
}

/** In a read by time (`since`, `until`), the highest id need not be the last one. */
export function highestIdIn(ranges: readonly BlockRange[]): bigint {
  return ranges.reduce((highest, { lastId }) => (lastId > highest ? lastId : highest), 0n)
}
