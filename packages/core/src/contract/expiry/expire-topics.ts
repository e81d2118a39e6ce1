import { boundedHoldMs } from '../limits.js'
import { engineFactsOf } from '../api/engine-facts.js'
import type { ExpireOptions, ExpireResult, ExpiryLog } from '../api/expiry-api.js'
import { checkBoolean, checkNumber, checkOptions, checkSignal } from '../arguments/arguments.js'
import { checkReadable } from '../arguments/awaited-log.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { dateOf, nanoseconds, systemClock } from '../clock.js'
import { ArgumentError } from '../errors.js'
import { isOwnTopic, ownTopicPrefix } from '../format/own-records.js'
import { removalNow } from '../removal/removal-time.js'
import { ExpiryRun } from './expiry-run.js'

/**
 * Removes the old events of all topics with a prefix, except those that a hold keeps. The log stores no rule, so
 * call it regularly. Runs may overlap, and the next run completes one that was interrupted. On a server, it needs
 * the permissions `read` and `admin` on the prefix.
 *
 * @example
 * // Permanently remove the sessions that have had no event for 30 days, and the old events of the others.
 * const ageMs = 30 * 86_400_000
 * const { events, topics } = await expireTopics(log, 'session-', { ageMs, deleteEmpty: true })
 * console.log(events, 'events and', topics, 'topics removed')
 *
 * @throws GOETHE_CORRUPT or GOETHE_FORBIDDEN for single topics, after it has expired the others.
 * @throws GOETHE_ABORTED, and the other errors of `trim` and `deleteTopic`, which end the run.
 * @see {@link ExpireOptions}
 * @see `goethe/docs/2-build/retention.md#expire-topics-by-prefix`
 */
export async function expireTopics(
  log: ExpiryLog,
  prefix: string,
  options: ExpireOptions,
): Promise<ExpireResult> {
  checkReadable(log)
  checkPrefix(prefix)
  checkOptions(options, ['ageMs', 'deleteEmpty', 'signal', 'clock'])
  if (options?.ageMs === undefined) {
    throw new ArgumentError('expireTopics() needs an age, such as { ageMs: 30 * 86_400_000 }')
  }
  const ageMs = checkNumber('ageMs', options.ageMs, { default: 0, min: 1 })
  const deleteEmpty = checkBoolean('deleteEmpty', options.deleteEmpty)
  const { signal, clock = engineFactsOf(log)?.clock ?? systemClock() } = options
  checkSignal(signal)
  if (typeof clock?.now !== 'function') {
    throw new ArgumentError(`'clock' must have the method now(); got ${describeValue(clock)}`)
  }
  const now = options.clock === undefined ? await removalNow(log, clock.now()) : clock.now()
  const beforeMs = dateOf(now).getTime() - ageMs
  // No event is older than 1970.
  if (beforeMs <= 0) return { events: 0, topics: 0, held: 0 }
  const before = nanoseconds(new Date(beforeMs))
  const holdBound = now - BigInt(boundedHoldMs) * 1_000_000n
  return new ExpiryRun(log, { prefix, before, holdBound, deleteEmpty, signal }).run()
}

function checkPrefix(prefix: unknown): void {
  if (typeof prefix !== 'string') {
    throw new ArgumentError(
      `The prefix must be a string, such as 'session-'; got ${describeValue(prefix)}`,
    )
  }
  if (prefix === '' || prefix === '*') {
    throw new ArgumentError('The prefix must not be empty, because the whole log would expire')
  }
  if (prefix.endsWith('*')) {
    throw new ArgumentError(
      `A prefix must not end with '*', which is no wildcard; pass ${JSON.stringify(prefix.slice(0, -1))}`,
    )
  }
  if (isOwnTopic(prefix)) {
    throw new ArgumentError(
      `The prefix must not start with '${ownTopicPrefix}', because a server keeps the state of Durable Streams there`,
    )
  }
  nameBytes('topic', prefix)
}
