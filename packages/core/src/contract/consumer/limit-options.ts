import type { ConsumerOptions } from '../api/consumer-api.js'
import { checkNumber, checkOptions } from '../arguments/arguments.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import { inFlightEventsMax, limitCountMax, limitWindowMsMax, priorityMax } from '../limits.js'

/** A worker's definition of its limit. It has both `count` and `perMs`, or neither. */
export interface CheckedLimit {
  readonly name: string
  readonly concurrency: number | undefined
  readonly count: number | undefined
  readonly perMs: number | undefined
  readonly priority: number
}

/** Returns undefined without a limit. Throws ArgumentError for an invalid limit or priority. */
export function checkConsumerLimit({ limit, priority }: ConsumerOptions): CheckedLimit | undefined {
  if (limit === undefined) {
    if (priority === undefined) return undefined
    throw new ArgumentError(
      "'priority' needs a 'limit', because it decides who gets a free place of that limit",
    )
  }
  if (typeof limit !== 'object' || limit === null) {
    throw new ArgumentError(
      `'limit' must be an object such as { name: 'mail', concurrency: 4 }; got ${describeValue(limit)}`,
    )
  }
  checkOptions(limit, ['name', 'concurrency', 'count', 'perMs'])
  const { name, concurrency, count, perMs } = limit
  checkLimitName(name)
  checkNumber('limit.concurrency', concurrency, { default: 1, min: 1, max: inFlightEventsMax })
  checkNumber('limit.count', count, { default: 1, min: 1, max: limitCountMax })
  checkNumber('limit.perMs', perMs, { default: 1, min: 1, max: limitWindowMsMax })
  if ((count === undefined) !== (perMs === undefined) || (concurrency ?? count) === undefined) {
    throw new ArgumentError(
      "'limit' must have 'concurrency', or both 'count' and 'perMs', or all three",
    )
  }
  const bounds = { default: 0, min: -priorityMax, max: priorityMax }
  return { name, concurrency, count, perMs, priority: checkNumber('priority', priority, bounds) }
}

function checkLimitName(name: string): void {
  try {
    nameBytes('topic', name)
  } catch (error) {
    throw new ArgumentError(
      `'limit.name' must follow the rules of topic names. ${(error as Error).message}`,
    )
  }
}
