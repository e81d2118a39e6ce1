/** What all logs share of `retryNow`. */
import type { ReadTopics } from '../api/read-api.js'
import type { RetryNowOptions } from '../api/retry-api.js'
import { checkOptions, checkSignal } from '../arguments/arguments.js'
import { type CursorTopics, checkCursorTopics } from '../arguments/cursor-topics.js'
import { type CheckedQuery, checkQuery } from '../arguments/event-query.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { checkPosition } from '../arguments/position.js'
import { ArgumentError } from '../errors.js'

export interface CheckedRetry extends Pick<RetryNowOptions, 'id' | 'signal'> {
  readonly topics: CursorTopics
  readonly match: CheckedQuery | undefined
}

/** Throws ArgumentError for invalid arguments. */
export function checkRetryNow(
  selector: ReadTopics,
  consumer: string,
  options: RetryNowOptions = {},
): CheckedRetry {
  nameBytes('consumer', consumer)
  checkOptions(options, ['match', 'id', 'signal'])
  const { match, id, signal } = options
  checkSignal(signal)
  if (id !== undefined && typeof id !== 'bigint')
    throw new ArgumentError(`'id' must be a bigint; got ${describeValue(id)}`)
  if (id !== undefined) checkPosition(id, true)
  return { topics: checkCursorTopics(selector), match: checkQuery(match), id, signal }
}
