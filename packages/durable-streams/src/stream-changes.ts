/**
 * Changes of one or several streams that are written together or not at all. Each change is a new record in the
 * stream's state topic. They are written only if each of the streams is still as it was loaded; otherwise `write`
 * rejects with GOETHE_CONFLICT.
 */
import type { AbortSignalLike, AppendEntry, Receipt } from '@goethe/core'
import type { StreamLog } from './stream-log.js'
import { type StreamPosition, expectationOf, offsetOf } from './stream-position.js'
import type { StreamRecord } from './stream-record.js'
import { stateTopicOf } from './stream-topics.js'
import type { Stream } from './streams.js'

interface Change {
  readonly stream: Stream
  readonly record: StreamRecord
  /** True if the change also fails when the stream has got new events since it was loaded. */
  readonly isFinal: boolean
}

export class StreamChanges {
  readonly #changes = new Map<string, Change>()
  readonly #events: AppendEntry[] = []

  /** Returns the record that a stream has after these changes. */
  recordOf({ topic, record }: Stream): StreamRecord {
    return this.#changes.get(topic)?.record ?? record
  }

  set(stream: Stream, record: StreamRecord): void {
    this.#changes.set(stream.topic, { stream, record, isFinal: false })
  }

  /** Changes a stream that gets no more events. */
  end(stream: Stream, record: StreamRecord): void {
    this.#changes.set(stream.topic, { stream, record, isFinal: true })
  }

  /** Deletes a stream whose events nobody needs, up to `end`. */
  remove(stream: Stream, end: StreamPosition): void {
    const { contentType } = stream.record
    this.end(stream, { contentType, start: offsetOf(end), deleted: 'removed' })
  }

  append(entry: AppendEntry): void {
    this.#events.push({ ...entry, keepRecords: true })
  }

  /** Resolves with the receipt of each append. */
  async write(log: StreamLog, signal?: AbortSignalLike): Promise<Receipt[]> {
    const changes = [...this.#changes.values()].map(entryOf)
    const receipts = await log.appendAll([...this.#events, ...changes], { signal })
    return receipts.slice(0, this.#events.length)
  }
}

function entryOf({ stream, record, isFinal }: Change): AppendEntry {
  const { topic, changed, last } = stream
  return {
    topic: stateTopicOf(topic),
    payloads: JSON.stringify(record),
    expect: expectationOf(changed),
    ...(isFinal && { unless: { in: topic, after: last.id } }),
  }
}
