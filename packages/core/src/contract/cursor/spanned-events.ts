/**
 * Tells which events the spans in the record of a cursor stand for. A consumer of several topics stores its work after
 * its position as *spans*: consecutive ranges of ids, in each of which all its events have the same state. Replayed
 * dead letters have spans of sequences.
 */
import type { LogEvent } from '../api/log-event.js'
import type { CursorTopics } from '../arguments/cursor-topics.js'
import type { CheckedTopics } from '../arguments/position.js'
import type { CursorRecord } from '../format/cursor-record.js'
import { isCopyWithin, isOf } from '../format/dead-letter-origin.js'
import type { WorkAhead } from '../format/work-ahead.js'
import { HashedQuery, hashedLabels } from './hashed-query.js'
import { QueryStarts } from './query-starts.js'

/** One list of spans, and how to find its events in the log. */
export interface Spanned {
  readonly ahead: WorkAhead
  readonly selector: CheckedTopics
  readonly firstId: bigint
  /** The number by which the spans refer to an event: its id or its sequence. */
  placeOf(event: LogEvent): bigint
  /** False for an event that lies within a span, but is not for this consumer. */
  isOwn(event: LogEvent): boolean
}

/** The spans of a cursor of several topics, and then those of its replayed dead letters. */
export function* spannedOf(
  { name, selector }: CursorTopics,
  consumer: string,
  { id, ahead, replays = [], queries }: CursorRecord,
): Generator<Spanned> {
  if (ahead !== undefined) {
    const starts = new QueryStarts()
    const hashed = queries && starts.restore(queries).map(({ text }) => new HashedQuery(text))
    yield {
      ahead,
      selector,
      firstId: id + 1n,
      placeOf: (event) => event.id,
      isOwn: (event) => {
        if (isCopyWithin(selector, event)) return false
        if (hashed === undefined) return true
        const labels = hashedLabels(event)
        return hashed.some((query) => starts.applies(query, event.id) && query.matches(labels))
      },
    }
  }
  for (const { topic, firstId, ahead: letters } of replays) {
    yield {
      ahead: letters,
      selector: { type: 'topic', topic },
      firstId,
      placeOf: ({ sequence }) => BigInt(sequence),
      isOwn: (event) => isOf(event, name, consumer),
    }
  }
}
