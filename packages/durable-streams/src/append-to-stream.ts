/**
 * Appends to a stream of the Durable Streams protocol, closes it, or both at once. The messages are the events of a
 * topic. The stream's `record` is the last event of a second topic, its state topic, and `changed` names that event.
 *
 * A producer counts the requests of each epoch from 0. A request is 'fenced' if a later epoch has begun, 'late' if it
 * begins an epoch with another number, and a 'gap' if it skips one.
 */
import { type AbortSignalLike, isGoetheError } from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import { type Producer, orderOf } from './producer-order.js'
import { StreamChanges } from './stream-changes.js'
import { messageEvent } from './stream-end.js'
import { mediaTypeOf, someMessagesOf } from './stream-messages.js'
import { type StreamPosition, expectationOf, offsetOf } from './stream-position.js'
import { StreamRefusal } from './stream-refusal.js'
import { stateTopicOf } from './stream-topics.js'
import { type Writer, lastOfProducer, lastStreamSeq, writtenBy } from './stream-writers.js'
import { type Stream, type Streams, tailOf } from './streams.js'
import type { TopicLocks } from './topic-locks.js'
import { compactWriterRecords, recordsPerCompaction } from './writer-records.js'

export interface AppendRequest extends Writer {
  readonly topic: string
  readonly contentType: string
  readonly charset: string | undefined
  /** Called before each message of a JSON list is parsed. It throws to refuse the body. */
  readonly onMessage: () => void
  /** Empty for a request that only closes the stream. */
  readonly body: Uint8Array
  readonly closes: boolean
  /** Refuses messages, which have no type, if the topic begins with an event that has one. */
  readonly sparesTypedTopic: boolean
  readonly signal: AbortSignalLike
}

export interface Appended {
  readonly next: StreamPosition
  readonly isClosed: boolean
  /** The last request of the producer that was accepted, if the request names a producer. */
  readonly producer: Producer | undefined
  /** False if the request had no effect, because the producer repeated it. */
  readonly isNew: boolean
  /** False if the request changed nothing, not even by closing the stream. */
  readonly isWritten: boolean
}

/**
 * A request whose outcome depends on earlier appends takes the topic's lock exclusively, so that such requests do not
 * fail each other's conditions. Other requests run concurrently.
 */
export function appendToStream(
  streams: Streams,
  locks: TopicLocks,
  request: AppendRequest,
): Promise<Appended> {
  const { topic, closes } = request
  // A cluster member may have a stale state. So `decide` catches up and repeats the append after a conflict, after a
  // refusal, and if it has written nothing.
  const work = (): Promise<Appended> =>
    streams.decide(
      () => append(streams, request),
      ({ isWritten }) => !isWritten,
    )
  return closes || isOrdered(request) ? locks.alone(topic, work) : locks.together(topic, work)
}

async function append(streams: Streams, request: AppendRequest): Promise<Appended> {
  const { topic, producer, body, closes } = request
  const stream = await streams.present(topic)
  const { record } = stream
  const last = producer && (await lastOfProducer(streams.log, stream, producer.id))
  const order = producer && orderOf(producer, last)
  const isClosed = record.isClosed === true
  const unchanged = {
    next: tailOf(stream),
    isClosed,
    producer: last,
    isNew: false,
    isWritten: false,
  }
  if (order?.type === 'repeated') return unchanged
  if (order?.type === 'fenced') throw fencedError(last!)
  if (isClosed) {
    if (closes && body.length === 0) return unchanged
    throw closedError(stream)
  }
  if (body.length > 0) checkType(stream, request.contentType)
  if (body.length > 0 && request.sparesTypedTopic) await refuseTypedTopic(streams, topic)
  if (order?.type === 'late') throw lateError(producer!)
  if (order?.type === 'gap') {
    // A gap is lasting once the same request has met it too often.
    const isLasting = streams.gaps.count(topic, producer!, order.expected, streams.now())
    throw (isLasting ? lastingGapError : gapError)(producer!, order.expected)
  }
  await checkStreamSeq(streams, stream, request.streamSeq)
  const next = await write(streams, stream, request)
  return {
    next: next ?? tailOf(stream),
    isClosed: closes,
    producer,
    isNew: body.length > 0,
    isWritten: true,
  }
}

/** Resolves with the position of the last new event, if there is one. */
async function write(
  { log }: Streams,
  stream: Stream,
  request: AppendRequest,
): Promise<StreamPosition | undefined> {
  const { topic, record, changed, last } = stream
  const { body, charset, closes, producer, signal } = request
  const messages =
    body.length === 0 ? [] : someMessagesOf(record.contentType, body, charset, request.onMessage)
  const plain = messages.map((message) => messageEvent(record, message))
  const { events, entry } = writtenBy(stream, request, plain)
  const changes = new StreamChanges()
  // The append conflicts if the stream's state has changed since it was read. A close changes that state itself.
  if (events.length > 0) {
    const expect = isOrdered(request) ? expectationOf(last) : undefined
    const unless = closes ? undefined : { in: stateTopicOf(topic), after: changed.id }
    changes.append({ topic, payloads: events, expect, unless })
  }
  if (entry !== undefined) changes.append(entry)
  if (closes) {
    const closed = { ...record, isClosed: true, closedBy: producer } as const
    if (events.length === 0) changes.end(stream, closed)
    else changes.set(stream, closed)
  }
  const [receipt, recorded] = await changes.write(log, signal)
  if (recorded !== undefined && recorded.lastSequence % recordsPerCompaction === 0) {
    await compactWriterRecords(log, stream, recorded.lastSequence).catch((error: unknown) => {
      // The messages are stored, and the next compaction catches up.
      if (!isGoetheError(error)) throw error
    })
  }
  return receipt && { id: receipt.lastId, sequence: receipt.lastSequence }
}

/** True if the outcome depends on earlier appends. */
function isOrdered({ producer, streamSeq }: Writer): boolean {
  return producer !== undefined || streamSeq !== undefined
}

function checkType({ topic, record }: Stream, contentType: string): void {
  if (mediaTypeOf(contentType) === mediaTypeOf(record.contentType)) return
  throw new StreamRefusal(
    409,
    'GOETHE_CONFLICT',
    `Stream '${topic}' has the content type ${record.contentType}, not ${contentType}`,
  )
}

async function refuseTypedTopic({ log }: Streams, topic: string): Promise<void> {
  if ((await log.seek(literally(topic), 'start'))?.type === undefined) return
  throw new StreamRefusal(
    400,
    'GOETHE_INVALID_ARGUMENT',
    `Topic '${topic}' has events with types, and this server has strict schemas. A message of a stream has no type, so append an event instead`,
  )
}

async function checkStreamSeq(
  { log }: Streams,
  stream: Stream,
  streamSeq: string | undefined,
): Promise<void> {
  if (streamSeq === undefined) return
  const last = await lastStreamSeq(log, stream)
  // Header values have one character for each byte, so this compares bytes.
  if (last === undefined || streamSeq > last) return
  throw new StreamRefusal(
    409,
    'GOETHE_CONFLICT',
    `Stream-Seq must be greater than '${last}', the last one of stream '${stream.topic}'`,
  )
}

function closedError(stream: Stream): StreamRefusal {
  return new StreamRefusal(409, 'GOETHE_CONFLICT', `Stream '${stream.topic}' is closed`, {
    'stream-closed': 'true',
    'stream-next-offset': offsetOf(tailOf(stream)),
  })
}

function fencedError({ id, epoch }: Producer): StreamRefusal {
  return new StreamRefusal(
    403,
    'GOETHE_FENCED',
    `Producer '${id}' has begun epoch ${epoch}, so requests of earlier epochs are refused`,
    { 'producer-epoch': String(epoch) },
  )
}

function lateError({ id, epoch, seq }: Producer): StreamRefusal {
  return new StreamRefusal(
    400,
    'GOETHE_INVALID_ARGUMENT',
    `Producer '${id}' must begin epoch ${epoch} with Producer-Seq 0, not ${seq}`,
  )
}

function gapError({ id, seq }: Producer, expected: number): StreamRefusal {
  return new StreamRefusal(
    409,
    'GOETHE_PRODUCER_SEQUENCE',
    `The next Producer-Seq of '${id}' is ${expected}, not ${seq}`,
    { 'producer-expected-seq': String(expected), 'producer-received-seq': String(seq) },
  )
}

function lastingGapError({ id }: Producer, expected: number): StreamRefusal {
  return new StreamRefusal(
    400,
    'GOETHE_PRODUCER_SEQUENCE',
    `Producer-Seq ${expected} of '${id}' is still missing; begin a new epoch with Producer-Seq 0`,
  )
}
