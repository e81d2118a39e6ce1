/**
 * Stores each producer's last request, and the last `Stream-Seq` of a stream, as records in a topic of the server. The
 * last message of a request has the same facts as a *mark* in its metadata, but only the records outlive trims,
 * retention and redactions. Each producer has a tag, as has `Stream-Seq`, and the last record with a tag counts.
 */
import { type AppendEntry, type LogEvent, isGoetheError } from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import { shortNameOf, writersTopicOf } from './stream-topics.js'
import { type Stream, type Streams, startOf } from './streams.js'

export interface WriterMark {
  readonly producerEpoch?: unknown
  readonly producerSeq?: unknown
  readonly streamSeq?: unknown
}

interface WriterRecord extends WriterMark {
  readonly topic: string
  /** The id after which the messages of the request begin. */
  readonly after: string
}

/** Outdated records are removed after this many new ones. */
export const recordsPerCompaction = 256

/** The newest records stay where they are, because their writers are probably active. */
const newestKept = 64
const movedPerAppend = 32

/** Returns the append that records a request. It belongs behind the messages, in the same write. */
export function writerEntry(
  stream: Stream,
  tags: readonly string[],
  mark: WriterMark,
): AppendEntry {
  const { topic, record, last } = stream
  const start = startOf(record)
  const after = String(last.id > start.id ? last.id : start.id)
  const data: WriterRecord = { ...mark, topic, after }
  return { topic: writersTopicOf(topic), payloads: { data, tags: tags.map(shortNameOf) } }
}

export async function lastWriterRecord(
  log: StreamLog,
  stream: Stream,
  tag: string,
): Promise<WriterRecord | undefined> {
  const options = { match: { tags: [shortNameOf(tag)] }, reverse: true, limit: 1 }
  const [event] = await log.read(literally(writersTopicOf(stream.topic)), options).toArray()
  return event !== undefined && belongsTo(stream, event) ? event.json<WriterRecord>() : undefined
}

/** Removes outdated records up to a sequence, after it has moved those that count to the end. */
export async function compactWriterRecords(
  log: StreamLog,
  stream: Stream,
  lastSequence: number,
): Promise<void> {
  const topic = writersTopicOf(stream.topic)
  const before = lastSequence - newestKept
  const latest = new Map<string, LogEvent>()
  let count = 0
  let after = 0n
  for await (const event of log.read(literally(topic), { skipTrimmed: true })) {
    for (const tag of event.tags) latest.set(tag, event)
    after = event.id
    count++
  }
  const moved = [...latest]
    .filter(([, event]) => event.sequence < before && belongsTo(stream, event))
    .map(([tag, { payload }]) => ({ payload, tags: [tag] }))
  // A compaction that must copy more than half of the records would save too little.
  if (moved.length * 2 > count) return
  for (let at = 0; at < moved.length; at += movedPerAppend) {
    const events = moved.slice(at, at + movedPerAppend)
    // A copy must not get behind a newer record, which another member may write meanwhile.
    await log.append(topic, events, {
      unless: { match: events.map(({ tags }) => ({ tags })), after },
    })
  }
  await log.trim(topic, { before })
}

/** Deletes a topic of records if their stream is gone. `log` must not forward. */
export async function dropWriterRecords(
  streams: Streams,
  log: StreamLog,
  topic: string,
): Promise<void> {
  const last = await log.seek(literally(topic), 'end')
  if (last === undefined || last.redacted !== undefined) return
  if (belongsTo(await streams.load(last.json<WriterRecord>().topic), last)) return
  await log.deleteTopic(topic, { lastId: last.id }).catch((error: unknown) => {
    if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) throw error
  })
}

/** False for a record of a deleted stream or topic that had the same name. */
function belongsTo({ record, createdId }: Stream, event: LogEvent): boolean {
  if (createdId === undefined || event.id < createdId || event.redacted !== undefined) return false
  return BigInt(event.json<WriterRecord>().after) >= startOf(record).id
}
