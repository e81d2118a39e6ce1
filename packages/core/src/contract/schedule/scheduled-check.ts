/** Checks the arguments of `scheduled` and `runScheduled`. */
import type { TopicSelector } from '../api/read-api.js'
import type { ScheduledOptions } from '../api/schedule-api.js'
import { checkScheduleKey } from '../append/schedule-check.js'
import { checkOptions, checkPageLimit } from '../arguments/arguments.js'
import { checkConsistency } from '../arguments/consistency.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { checkSelector } from '../arguments/position.js'
import { isWaitingPosition, nameOfPosition, partsOfName } from '../arguments/waiting-position.js'
import { ArgumentError } from '../errors.js'

/** Throws ArgumentError for wrong arguments. Returns the options with their defaults. */
export function checkScheduled(
  topics: TopicSelector,
  options: ScheduledOptions = {},
): ScheduledOptions & { limit: number } {
  checkOptions(options, ['key', 'after', 'limit', 'consistency'])
  const { type } = checkSelector(topics)
  const { key, after, limit } = options
  if (key !== undefined) checkScheduleKey(key)
  if (key !== undefined && type !== 'topic') {
    throw new ArgumentError("'key' needs a single topic")
  }
  if (after !== undefined && !isWaitingPosition(after)) {
    throw new ArgumentError(
      `'after' must be the position of a scheduled event; got ${describeValue(after)}`,
    )
  }
  const consistency = checkConsistency(options.consistency)
  return { key, after, limit: checkPageLimit(limit), consistency }
}

/**
 * Returns the event's key. Throws ArgumentError for wrong arguments. A server checks permissions by the topic, so the
 * position must belong to it.
 */
export function checkRunScheduled(topic: string, position: string): string {
  nameBytes('topic', topic)
  const name = isWaitingPosition(position) ? nameOfPosition(position) : ''
  if (name.startsWith(`${topic}:`)) return partsOfName(name).key
  throw new ArgumentError(
    `The position must come from the list of the scheduled events of topic '${topic}'; got ${describeValue(position)}`,
  )
}
