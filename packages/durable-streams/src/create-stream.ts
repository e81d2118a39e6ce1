/**
 * Creates streams and forks. Repeating a request for a stream that exists changes nothing.
 *
 * A *fork* is a stream that inherits the messages of its source up to an offset. A stream is 'kept' if it was deleted
 * or has expired, but forks still need its events. Otherwise such a stream is 'absent', like one that never existed.
 */
import { deleteLoaded } from './delete-stream.js'
import { type ForkPoint, forkPointOf } from './fork-point.js'
import { StreamChanges } from './stream-changes.js'
import { messageEvent } from './stream-end.js'
import { mediaTypeOf, messagesOf } from './stream-messages.js'
import {
  type StreamPosition,
  isSamePosition,
  offsetOf,
  positionOfOffset,
} from './stream-position.js'
import type { StreamRecord } from './stream-record.js'
import { StreamRefusal } from './stream-refusal.js'
import { type Stream, type Streams, tailOf } from './streams.js'
import type { TopicLocks } from './topic-locks.js'

/** When a stream expires: at a time, some seconds after its last use, or never. */
export type Expiry = Pick<StreamRecord, 'expiresAt' | 'ttlSeconds'>

export interface ForkRequest {
  /** The topic of the source. */
  readonly source: string
  /** Default: the end of the source. */
  readonly offset: StreamPosition | undefined
  /** So many messages or bytes after the offset are inherited too. */
  readonly subOffset: number
}

export interface CreateRequest {
  readonly topic: string
  /** Undefined if the request has none. */
  readonly contentType: string | undefined
  readonly charset: string | undefined
  /** Called before each message of a JSON list is parsed. It throws to refuse the body. */
  readonly onMessage: () => void
  readonly expiry: Expiry
  /** Whether the caller has the right to delete the events of the topic. */
  readonly mayDelete: boolean
  readonly isClosed: boolean
  readonly fork: ForkRequest | undefined
  readonly body: Uint8Array
}

export interface Created {
  readonly contentType: string
  readonly next: StreamPosition
  readonly isClosed: boolean
  readonly isNew: boolean
}

const defaultType = 'application/octet-stream'

/** Forks of one source are created one after the other, because each one changes the source. */
export function createStream(
  streams: Streams,
  locks: TopicLocks,
  request: CreateRequest,
): Promise<Created> {
  const { fork } = request
  // `decide` tries again after a conflict. A stream that was only found may be stale, so it confirms that result.
  const work = (): Promise<Created> =>
    streams.decide(
      () => createOrFind(streams, request),
      ({ isNew }) => !isNew,
    )
  return fork === undefined ? work() : locks.alone(fork.source, work)
}

async function createOrFind(streams: Streams, request: CreateRequest): Promise<Created> {
  let stream = await streams.load(request.topic)
  if (stream.isExpired && stream.presence === 'absent') {
    await deleteLoaded(streams, stream)
    stream = await streams.load(request.topic)
  }
  if (stream.presence === 'absent') return create(streams, stream, request)
  const { topic, record } = stream
  if (stream.presence === 'kept') {
    throw conflict(`Stream '${topic}' was deleted, but forks still need its events`)
  }
  const difference = differenceOf(record, request)
  if (difference !== undefined) throw conflict(`Stream '${topic}' exists, but ${difference}`)
  const { contentType, isClosed = false } = record
  return { contentType, next: tailOf(stream), isClosed, isNew: false }
}

async function create(streams: Streams, before: Stream, request: CreateRequest): Promise<Created> {
  const { topic, fork, body, charset, isClosed } = request
  const changes = new StreamChanges()
  const point = fork && (await forkFrom(streams, changes, fork))
  const source = point?.source.record
  const contentType = request.contentType ?? source?.contentType ?? defaultType
  if (source !== undefined) checkSource(source, contentType)
  const expiry =
    hasExpiry(request.expiry) || source === undefined ? request.expiry : expiryOf(source)
  const record: StreamRecord = {
    contentType,
    ...expiry,
    // A caller who may not delete events must not remove those of other APIs through an expiry.
    expiresOnlyMarked: (hasExpiry(expiry) && !request.mayDelete) || undefined,
    isClosed: isClosed || undefined,
    start: startAfter(before),
    ...(point && { inherited: point.inherited, fork: point.fork }),
  }
  changes.set(before, record)
  const payloads = [
    ...(point?.copied ?? []).map((copy) => ({ ...copy, ...messageEvent(record, copy.payload) })),
    ...messagesOf(contentType, body, charset, request.onMessage).map((message) =>
      messageEvent(record, message),
    ),
  ]
  if (payloads.length > 0) changes.append({ topic, payloads })
  const [receipt] = await changes.write(streams.log)
  const next =
    receipt === undefined
      ? tailOf({ ...before, record })
      : { id: receipt.lastId, sequence: receipt.lastSequence }
  return { contentType, next, isClosed, isNew: true }
}

/**
 * Returns the offset after which a new stream begins: the deletion of the stream before. So offsets
 * of that one are earlier, and readers who have them learn that it is gone.
 */
function startAfter({ changed, last }: Stream): string | undefined {
  if (changed.id === 0n) return undefined
  return offsetOf({ id: changed.id, sequence: last.sequence })
}

/** Finds the point at which a fork begins, and adds to the changes that the source has one more. */
async function forkFrom(
  streams: Streams,
  changes: StreamChanges,
  { source: topic, offset, subOffset }: ForkRequest,
): Promise<ForkPoint & { source: Stream; fork: StreamRecord['fork'] }> {
  // Another member of a cluster may know a later end.
  if (offset === undefined) await streams.log.confirm()
  const source = await streams.load(topic)
  if (source.presence === 'kept') {
    throw conflict(`Stream '${topic}' was deleted, so it cannot be forked`)
  }
  if (source.presence === 'absent') {
    throw new StreamRefusal(404, 'GOETHE_TOPIC_NOT_FOUND', `There is no stream '${topic}' to fork`)
  }
  const from = offset ?? tailOf(source)
  const point = await forkPointOf(streams.log, source, from, subOffset)
  const record = changes.recordOf(source)
  changes.set(source, { ...record, forks: (record.forks ?? 0) + 1 })
  return { ...point, source, fork: { source: topic, offset: offsetOf(from), subOffset } }
}

function checkSource({ contentType }: StreamRecord, asked: string): void {
  if (mediaTypeOf(contentType) === mediaTypeOf(asked)) return
  throw conflict(`The source has the content type ${contentType}, so a fork cannot have ${asked}`)
}

/** Says in what a stream differs from a request; undefined if the request asks for this stream. */
function differenceOf(record: StreamRecord, request: CreateRequest): string | undefined {
  const { contentType, expiry, isClosed, fork } = request
  if (contentType !== undefined && mediaTypeOf(contentType) !== mediaTypeOf(record.contentType)) {
    return `it has the content type ${record.contentType}`
  }
  if (isClosed !== (record.isClosed === true)) return isClosed ? 'it is open' : 'it is closed'
  // A fork without its own expiry has that of its source.
  const isInherited = fork !== undefined && !hasExpiry(expiry)
  if (!isInherited && !isSameExpiry(expiry, record)) return 'it expires at another time'
  return isSameFork(fork, record) ? undefined : 'it is not the requested fork'
}

function isSameFork(asked: ForkRequest | undefined, { fork }: StreamRecord): boolean {
  if (asked === undefined || fork === undefined) return asked === fork
  if (asked.source !== fork.source || asked.subOffset !== fork.subOffset) return false
  // The end of the source may be another one by now.
  return asked.offset === undefined || isSamePosition(asked.offset, positionOfOffset(fork.offset)!)
}

function isSameExpiry(asked: Expiry, { expiresAt, ttlSeconds }: Expiry): boolean {
  if (asked.ttlSeconds !== ttlSeconds) return false
  if (asked.expiresAt === undefined || expiresAt === undefined) return asked.expiresAt === expiresAt
  return Date.parse(asked.expiresAt) === Date.parse(expiresAt)
}

function hasExpiry({ expiresAt, ttlSeconds }: Expiry): boolean {
  return expiresAt !== undefined || ttlSeconds !== undefined
}

function expiryOf({ expiresAt, ttlSeconds }: Expiry): Expiry {
  return { expiresAt, ttlSeconds }
}

function conflict(message: string): StreamRefusal {
  return new StreamRefusal(409, 'GOETHE_CONFLICT', message)
}
