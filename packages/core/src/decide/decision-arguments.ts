import type { NewEvent, Payload } from '../api/append-api.js'
import type { DecideOptions, DecidedWrite, Decision } from '../api/decision-api.js'
import { checkNumber, checkOptions } from '../arguments/arguments.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import { decisionAttemptsMaxDefault, decisionTimeoutMsDefault } from '../limits.js'

const optionNames = [
  'match',
  'in',
  'initial',
  'evolve',
  'attemptsMax',
  'timeoutMs',
  'signal',
  'clock',
]
const writeFields = ['events', 'schedule', 'unschedule']
const attemptsBounds = { default: decisionAttemptsMaxDefault, min: 1 }
const timeoutBounds = { default: decisionTimeoutMsDefault, min: 1 }

/** The limits of a decision, with their defaults. */
export interface DecisionLimits {
  readonly attemptsMax: number
  readonly timeoutMs: number
}

/** Throws ArgumentError for wrong arguments of `decide`, except those that its read checks. */
export function checkDecide<State>(
  topic: string,
  options: DecideOptions<State>,
  callback: unknown,
): DecisionLimits {
  nameBytes('topic', topic)
  checkOptions(options, optionNames)
  checkFunction("'initial'", options?.initial)
  checkFunction("'evolve'", options.evolve)
  checkFunction('The last argument of decide()', callback)
  if (options.clock !== undefined) checkFunction("'clock.setTimer'", options.clock?.setTimer)
  return {
    attemptsMax: checkNumber('attemptsMax', options.attemptsMax, attemptsBounds),
    timeoutMs: checkNumber('timeoutMs', options.timeoutMs, timeoutBounds),
  }
}

/** Returns what a decision writes, or undefined if that is nothing. The append checks the contents. */
export function writeOf(decision: Decision): DecidedWrite | undefined {
  if (decision === undefined || decision === null) {
    throw new ArgumentError(
      `The callback of decide() returns events, or [] to append nothing; got ${describeValue(decision)}`,
    )
  }
  if (Array.isArray(decision)) return decision.length === 0 ? undefined : { events: decision }
  const isWrite = typeof decision === 'object' && writeFields.some((name) => name in decision)
  if (!isWrite) return { events: [decision as Payload | NewEvent] }
  checkOptions(decision, writeFields)
  const write = decision as DecidedWrite
  const { events, schedule = [], unschedule = [] } = write
  const count =
    lengthOf('events', events) + lengthOf('schedule', schedule) + lengthOf('unschedule', unschedule)
  return count === 0 ? undefined : write
}

function lengthOf(name: string, list: unknown): number {
  if (Array.isArray(list)) return list.length
  throw new ArgumentError(`'${name}' of a decision is an array; got ${describeValue(list)}`)
}

function checkFunction(name: string, value: unknown): void {
  if (typeof value === 'function') return
  throw new ArgumentError(`${name} is a function; got ${describeValue(value)}`)
}
