import type { HistoryOptions } from '../api/history-api.js'
import { ArgumentError } from '../errors.js'
import { isPointText } from './history-point.js'
import { checkBoolean, checkOptions } from './arguments.js'
import { describeValue } from './names.js'
import { type CheckedTopics, checkReadTopics } from './position.js'

export interface CheckedHistory {
  readonly at: bigint | undefined
  readonly includes: string | undefined
  readonly of?: CheckedTopics | undefined
}

export function checkHistory(options: HistoryOptions = {}): CheckedHistory {
  checkOptions(options, ['at', 'includes', 'of', 'now'])
  checkBoolean('now', options.now)
  const { at, includes } = options
  if (at !== undefined && (typeof at !== 'bigint' || at < 0n || at >= 2n ** 64n))
    throw new ArgumentError(`'at' must be the id of an event; got ${describeValue(at)}`)
  const of = options.of === undefined ? undefined : checkReadTopics(options.of)
  return { at, of, includes: includes === undefined ? undefined : checkPoint('includes', includes) }
}

export function checkPoint(option: string, text: unknown): string {
  if (typeof text === 'string' && isPointText(text)) return text
  throw new ArgumentError(
    `'${option}' must be the 'point' of the log's history or of an export; got ${describeValue(text)}`,
  )
}
