/**
 * Deletes streams. The events of a stream stay while forks need them. Otherwise the deletion hides
 * them at once, and `StreamCleaner` removes them.
 *
 * A stream's record is the last event of a second topic, its state topic. The record counts the stream's forks. A
 * stream's `presence` is 'present', 'absent', or 'kept' if it was deleted or has expired while forks need its events.
 * The record stores `deleted: 'kept'` after a deletion, but an expiry follows only from the time of the last use.
 */
import { StreamChanges } from './stream-changes.js'
import { endOf } from './stream-end.js'
import { offsetOf } from './stream-position.js'
import type { StreamRecord } from './stream-record.js'
import type { Stream, Streams } from './streams.js'
import type { TopicLocks } from './topic-locks.js'

/**
 * Resolves with the topics whose events nobody needs any more. Forks of one source are deleted one
 * after the other, because each deletion changes the source.
 */
export async function deleteStream(
  streams: Streams,
  locks: TopicLocks,
  topic: string,
): Promise<string[]> {
  const work = (): Promise<string[]> => {
    return streams.decide(async () => deleteLoaded(streams, await streams.present(topic)))
  }
  const { fork } = (await streams.load(topic)).record
  return fork === undefined ? work() : locks.alone(fork.source, work)
}

/** Deletes a stream that the caller has loaded. Rejects with GOETHE_CONFLICT if the stored one differs. */
export async function deleteLoaded(streams: Streams, stream: Stream): Promise<string[]> {
  const changes = new StreamChanges()
  const { record } = stream
  const end = await endOf(streams.log, stream)
  if ((record.forks ?? 0) > 0) {
    changes.end(stream, { ...record, deleted: 'kept', end: offsetOf(end) })
    await changes.write(streams.log)
    return []
  }
  changes.remove(stream, end)
  const sources = await releaseSource(streams, changes, record)
  await changes.write(streams.log)
  return [stream.topic, ...sources]
}

/**
 * Adds to the changes that a fork no longer needs its source. Resolves with the sources that were
 * only kept for it.
 */
export async function releaseSource(
  streams: Streams,
  changes: StreamChanges,
  { fork }: StreamRecord,
): Promise<string[]> {
  if (fork === undefined) return []
  const source = await streams.load(fork.source)
  const record = changes.recordOf(source)
  const forks = (record.forks ?? 0) - 1
  // The source counts no fork, so somebody has deleted its state topic.
  if (forks < 0) return []
  if (source.presence !== 'kept') {
    changes.set(source, { ...record, forks })
    return []
  }
  const end = await endOf(streams.log, source)
  if (forks > 0) {
    // A new record counts as a use of the stream. Without `deleted`, it would bring an expired source back.
    changes.set(source, { ...record, forks, deleted: 'kept', end: offsetOf(end) })
    return []
  }
  changes.remove(source, end)
  return [source.topic, ...(await releaseSource(streams, changes, record))]
}
