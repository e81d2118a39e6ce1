import type { CommittedEvent, CursorOptions, EventReference } from '../api/cursor-api.js'
import { ArgumentError } from '../errors.js'
import {
  type CursorTopics,
  checkCursorTopics,
  describeTopics,
  topicsOfCursor,
} from '../arguments/cursor-topics.js'
import { parsedValue } from '../arguments/exact-position.js'
import { eventIdOfText } from '../arguments/position-text.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { selects } from '../arguments/position.js'
import type { ReadTopics } from '../api/read-api.js'
import { checkCursorHold } from './hold-option.js'

/** Options of a cursor of an embedded log. */
export interface OwnCursorOptions extends CursorOptions {
  /**
   * Continues a session that `begin`, `commit` or `seek` of another object returned. For servers,
   * whose callers own the cursor.
   */
  session?: number | undefined
  /**
   * For servers with a bucket: the last point in the log's history that the read of the committed events has reported.
   */
  point?: string | undefined
}

/** Throws ArgumentError for invalid topics or an invalid consumer or `hold`. */
export function checkCursor(topics: ReadTopics, consumer: string, hold: unknown): CursorTopics {
  const checked = checkCursorTopics(topics)
  nameBytes('consumer', consumer)
  checkCursorHold(hold)
  return checked
}

/**
 * Throws ArgumentError unless the value can be an event of the cursor's topics; `topics` is their
 * name (see cursor-topics.ts).
 */
export function checkReference(event: CommittedEvent, topics: string): EventReference {
  const { id: given, sequence } = (event ?? {}) as Partial<CommittedEvent>
  const id = typeof given === 'string' ? parsedValue("'id'", given, eventIdOfText(given)) : given
  if (typeof id !== 'bigint' || typeof sequence !== 'number') {
    throw new ArgumentError(
      `commit() needs an event, the result of its toObject(), or { id: bigint, sequence: number }; got ${describeValue(event)}`,
    )
  }
  const of = (event as { topic?: unknown }).topic
  if (of !== undefined && !(typeof of === 'string' && selects(topicsOfCursor(topics), of))) {
    throw new ArgumentError(
      `An event of topic '${String(of)}' cannot move a cursor of ${describeTopics(topics)}`,
    )
  }
  return { id, sequence }
}
