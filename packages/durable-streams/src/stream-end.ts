/**
 * Decides which events go with a stream that has ended. Other APIs can append to its topic at any time, and their
 * events must not go unless somebody with the permission `admin` wanted that. So if the creator of an expiring stream
 * lacks it, the stream marks its messages in their metadata, and its expiry stops at the first event without the mark.
 */
import type { LogEvent, NewEvent } from '@goethe/core'
import { originOf } from '@goethe/core/internal/format'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import { type StreamPosition, positionOfOffset } from './stream-position.js'
import type { StreamRecord } from './stream-record.js'
import { type Stream, isOver, startOf } from './streams.js'

const mark = { expiresWithStream: true }

/** Returns a message as an event, with the mark if the stream's expiry removes only marked events. */
export function messageEvent({ expiresOnlyMarked }: StreamRecord, payload: Uint8Array): NewEvent {
  return expiresOnlyMarked ? { payload, metadata: mark } : { payload }
}

/** Returns the last event to remove with a stream that has expired, is kept, or is being deleted. */
export async function endOf(log: StreamLog, stream: Stream): Promise<StreamPosition> {
  const { topic, record, changed, last } = stream
  if (record.end !== undefined) return positionOfOffset(record.end)!
  if (stream.presence === 'present') return last
  let end = startOf(record)
  let usedAt = stream.touchedAt
  for await (const event of log.read(literally(topic), {
    from: { after: end.id },
    to: last.id + 1n,
    skipTrimmed: true,
  })) {
    // Trimmed events may have kept the stream alive up to this one.
    const isAfterTrim = event.sequence > 1 && event.sequence !== end.sequence + 1
    const hadEnded =
      record.deleted !== undefined || isOver(record, isAfterTrim ? event.id : usedAt, event.id)
    if ((hadEnded && event.id > changed.id) || isForeign(record, event)) return end
    end = event
    if (event.id > usedAt) usedAt = event.id
  }
  return last.id > end.id ? last : end
}

/** Whether the event may have come through another API, so that the stream's expiry must keep it. */
function isForeign({ expiresOnlyMarked }: StreamRecord, event: LogEvent): boolean {
  if (!expiresOnlyMarked) return false
  // A redaction removes the mark. What it leaves of an event may still matter to conditions.
  if (event.redacted !== undefined) return event.type !== undefined || event.tags.length > 0
  return event.metadata?.['expiresWithStream'] !== true || originOf(event) !== undefined
}
