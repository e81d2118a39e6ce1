import type { ConflictingEvents } from '../api/append-api.js'
import { needsAllKey } from '../api/wrapper-keys.js'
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
  const checked = {
    selector: checkReadTopics(topics),
    query: checkQuery(match),
    after: atMostBeyond(after),
  }
  return needsAllKey in conflict ? { needsAll: true, ...checked } : checked
}

/**
 * As `checkConflict`, for a condition that a caller gives. It refuses 'flight-*' in an append to 'flight-2', because the
 * condition would never find an event. An append cannot wait for the log to tell whether a topic has that name, so other
 * names with a '*' pass.
 */
export function checkNewConflict(topic: string, conflict: ConflictingEvents): CheckedConflict {
  const checked = checkConflict(topic, conflict)
  if (conflict.in === undefined) return checked
  const { selector } = checked
  const names =
    selector.type === 'list'
      ? selector.topics
      : [selector.type === 'topic' ? selector.topic : selector.prefix]
  if (names.some((name) => topic.startsWith(name))) return checked
  const prefix = names
    .filter((name) => name.endsWith('*'))
    .map((name) => name.slice(0, -1))
    .find((start) => topic.startsWith(start) && topic !== start)
  if (prefix === undefined) return checked
  throw new ArgumentError(
    `A '*' in 'in' is no wildcard. To select topics by their beginning, pass { prefix: '${prefix}' }. ` +
      `If you mean a topic with this name, list it together with '${topic}'`,
  )
}
