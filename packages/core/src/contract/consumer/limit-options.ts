import type { ConsumerOptions } from '../api/consumer-api.js'
import { checkNumber, checkOptions } from '../arguments/arguments.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import { inFlightEventsMax, limitCountMax, limitWindowMsMax, priorityMax } from '../limits.js'
import { checkKeyName } from './order-keys.js'

/** The numbers of a limit. They include both `count` and `perMs`, or neither. */
export interface LimitNumbers {
  readonly concurrency: number | undefined
  readonly count: number | undefined
  readonly perMs: number | undefined
}

/** A worker's definition of its limit. */
export interface CheckedLimit extends LimitNumbers {
  readonly name: string
  readonly priority: number
}

/** A worker's definition of the limit for each value. */
export interface CheckedLimitEach extends LimitNumbers {
  readonly by: string
}

/** True for a worker with either kind of limit. It prefetches nothing, because each event that it holds uses a slot. */
export function hasLimit({
  limit,
  limitEach,
}: Pick<ConsumerOptions, 'limit' | 'limitEach'>): boolean {
  return (limit ?? limitEach) !== undefined
}

/** Returns undefined without a limit. Throws ArgumentError for an invalid limit or priority. */
export function checkConsumerLimit({ limit, priority }: ConsumerOptions): CheckedLimit | undefined {
  if (limit === undefined) {
    if (priority === undefined) return undefined
    throw new ArgumentError(
      "'priority' needs a 'limit', because it decides who gets a free slot of that limit",
    )
  }
  if (typeof limit !== 'object' || limit === null) {
    throw new ArgumentError(
      `'limit' must be an object such as { name: 'mail', concurrency: 4 }; got ${describeValue(limit)}`,
    )
  }
  checkOptions(limit, ['name', 'concurrency', 'count', 'perMs'])
  const { name } = limit
  checkLimitName(name)
  const numbers = checkLimitNumbers('limit', limit)
  const bounds = { default: 0, min: -priorityMax, max: priorityMax }
  return { name, ...numbers, priority: checkNumber('priority', priority, bounds) }
}

/** Returns undefined without `limitEach`. Throws ArgumentError if it is invalid. */
export function checkLimitEach({ limitEach }: ConsumerOptions): CheckedLimitEach | undefined {
  if (limitEach === undefined) return undefined
  if (typeof limitEach !== 'object' || limitEach === null) {
    throw new ArgumentError(
      `'limitEach' must be an object such as { by: 'tenant', concurrency: 2 }; got ${describeValue(limitEach)}`,
    )
  }
  checkOptions(limitEach, ['by', 'concurrency', 'count', 'perMs'])
  const { by } = limitEach
  checkKeyName('limitEach.by', by, 'put all events under one limit')
  return { by, ...checkLimitNumbers('limitEach', limitEach) }
}

function checkLimitNumbers(
  option: string,
  { concurrency, count, perMs }: Partial<LimitNumbers>,
): LimitNumbers {
  checkNumber(`${option}.concurrency`, concurrency, { default: 1, min: 1, max: inFlightEventsMax })
  checkNumber(`${option}.count`, count, { default: 1, min: 1, max: limitCountMax })
  checkNumber(`${option}.perMs`, perMs, { default: 1, min: 1, max: limitWindowMsMax })
  if ((count === undefined) !== (perMs === undefined) || (concurrency ?? count) === undefined) {
    throw new ArgumentError(
      `'${option}' must have 'concurrency', or both 'count' and 'perMs', or all three`,
    )
  }
  return { concurrency, count, perMs }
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
