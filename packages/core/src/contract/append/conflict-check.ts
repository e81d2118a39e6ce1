import type { ConflictingEvents } from '../api/append-api.js'
import { checkOptions } from '../arguments/arguments.js'
import { checkQuery } from '../arguments/event-query.js'
import { describeValue } from '../arguments/names.js'
import { atMostBeyond, checkReadTopics } from '../arguments/position.js'
import { ArgumentError } from '../errors.js'
import type { CheckedConflict } from './append-part.js'

/** Throws ArgumentError for a wrong `unless`. `topic` is the default of its `in`. */
export function checkConflict(topic: string, conflict: ConflictingEvents): CheckedConflict {
  checkOptions(conflict, ['match', 'in', 'after'])
  const { match, in: topics = topic, after = 0n } = conflict
  if (typeof after !== 'bigint' || after < 0n) {
    throw new ArgumentError(
      `'after' must be the id of an event (bigint); got ${describeValue(after)}`,
    )
  }
  return { selector: checkReadTopics(topics), query: checkQuery(match), after: atMostBeyond(after) }
}
