/**
 * Remembers each producer's last request, and the last `Stream-Seq` of a stream, so that repeated and reordered
 * requests are recognized. An append stores them twice: as a record in a topic of the server, and as a *mark*, which is
 * tags and metadata on its last message. Earlier releases have stored only the mark, so the later of the two counts.
 */
import type { AppendEntry, NewEvent } from '@goethe/core'
import { originOf, streamTags } from '@goethe/core/internal/format'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import type { Producer } from './producer-order.js'
import { type Stream, startOf } from './streams.js'
import { type WriterMark, lastWriterRecord, writerEntry } from './writer-records.js'

export interface Writer {
  readonly producer: Producer | undefined
  /** The `Stream-Seq` of the request. */
  readonly streamSeq: string | undefined
}

/** Returns the messages with a mark on the last one, and the record of what the writer has done. */
export function writtenBy(
  stream: Stream,
  { producer, streamSeq }: Writer,
  messages: readonly NewEvent[],
): { events: readonly NewEvent[]; entry?: AppendEntry } {
  const last = messages.at(-1)
  if (last === undefined || (producer ?? streamSeq) === undefined) return { events: messages }
  const tags = [
    ...(producer === undefined ? [] : [tagOf(producer.id)]),
    ...(streamSeq === undefined ? [] : [streamTags.seq]),
  ]
  const mark: WriterMark = {
    ...(producer !== undefined && { producerEpoch: producer.epoch, producerSeq: producer.seq }),
    ...(streamSeq !== undefined && { streamSeq }),
  }
  const marked = { ...last, tags, metadata: { ...last.metadata, ...mark } }
  return { events: [...messages.slice(0, -1), marked], entry: writerEntry(stream, tags, mark) }
}

/** Returns the last request of a producer that the stream has accepted. */
export async function lastOfProducer(
  log: StreamLog,
  stream: Stream,
  id: string,
): Promise<Producer | undefined> {
  const { closedBy } = stream.record
  // Nothing comes after the request that closed the stream.
  if (closedBy?.id === id) return closedBy
  return lastOf(log, stream, tagOf(id), ({ producerEpoch: epoch, producerSeq: seq }) => {
    return typeof epoch === 'number' && typeof seq === 'number' ? { id, epoch, seq } : undefined
  })
}

/** Returns the last `Stream-Seq` of the stream. */
export function lastStreamSeq(log: StreamLog, stream: Stream): Promise<string | undefined> {
  return lastOf(log, stream, streamTags.seq, ({ streamSeq }) => {
    return typeof streamSeq === 'string' ? streamSeq : undefined
  })
}

async function lastOf<Value>(
  log: StreamLog,
  stream: Stream,
  tag: string,
  valueOf: (metadata: WriterMark) => Value | undefined,
): Promise<Value | undefined> {
  const recorded = await lastWriterRecord(log, stream, tag)
  const after = recorded === undefined ? startOf(stream.record).id : BigInt(recorded.after)
  const to = after === 0n ? undefined : after
  const events = log.read(literally(stream.topic), { match: { tags: [tag] }, reverse: true, to })
  for await (const event of events) {
    // Other APIs may use the same tag, and a dead letter has the mark of another stream.
    const value = valueOf((event.metadata ?? {}) as WriterMark)
    if (value !== undefined && originOf(event) === undefined) return value
  }
  return recorded && valueOf(recorded)
}

function tagOf(producerId: string): string {
  return streamTags.producerPrefix + producerId
}
