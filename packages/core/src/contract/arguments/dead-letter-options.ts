/** Checks the arguments of the calls that replay and settle dead letters. */
import type { DeadLetterAction, ReplayOptions } from '../api/dead-letter-api.js'
import type { TopicSelector } from '../api/read-api.js'
import { ArgumentError } from '../errors.js'
import { discardedLettersMax } from '../limits.js'
import { checkNumber, checkOptions, checkSignal } from './arguments.js'
import { type CheckedQuery, checkQuery } from './event-query.js'
import { describeValue, nameBytes } from './names.js'
import { checkPosition } from './position.js'

/** The consumer of a dead-letter topic whose cursor notes which dead letters were retried or discarded. */
export const replayConsumer = 'dead-letter-replay'

/** Options that only an embedded log has. */
export interface OwnReplayOptions extends ReplayOptions {
  /**
   * Replays only for consumers whose topics are all among these. For servers, whose callers may not change all
   * consumers.
   */
  within?: readonly TopicSelector[] | undefined
}

/** Throws ArgumentError for invalid options of `replayDeadLetters`. */
export function checkReplay(
  topic: string,
  options: OwnReplayOptions = {},
): { match: CheckedQuery | undefined; limit: number } {
  nameBytes('topic', topic)
  checkOptions(options, ['match', 'consumer', 'limit', 'within', 'signal'])
  checkSignal(options.signal)
  if (options.consumer !== undefined) nameBytes('consumer', options.consumer)
  const limit = checkNumber('limit', options.limit, { default: Infinity, min: 0 })
  return { match: checkQuery(options.match), limit }
}

/** Throws ArgumentError for invalid arguments of `settleDeadLetter`. */
export function checkSettle(topic: string, id: bigint, action: DeadLetterAction): void {
  nameBytes('topic', topic)
  if (typeof id !== 'bigint')
    throw new ArgumentError(`The id must be a bigint; got ${describeValue(id)}`)
  checkPosition(id, true)
  if (action === 'retry' || action === 'discard') return
  throw new ArgumentError(`The action must be 'retry' or 'discard'; got ${describeValue(action)}`)
}

/** Throws ArgumentError for invalid arguments of `discardDeadLetters`. */
export function checkDiscard(topic: string, ids: readonly bigint[]): void {
  nameBytes('topic', topic)
  if (!Array.isArray(ids) || ids.length > discardedLettersMax)
    throw new ArgumentError(
      `The ids must be an array of at most ${discardedLettersMax} bigints; got ${describeValue(ids)}`,
    )
  for (const id of ids) checkSettle(topic, id, 'discard')
}
