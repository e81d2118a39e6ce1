import type { NewEvent, Payload } from '../api/append-api.js'
import type { DecideOptions, Decision } from '../api/decision-api.js'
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

/** Returns the events of what a callback has returned. The append checks each of them. */
export function eventsOfDecision(decision: Decision): readonly (Payload | NewEvent)[] {
  if (Array.isArray(decision)) return decision as readonly (Payload | NewEvent)[]
  if (decision !== undefined && decision !== null) return [decision as Payload | NewEvent]
  throw new ArgumentError(
    `The callback of decide() returns events, or [] to append nothing; got ${describeValue(decision)}`,
  )
}

function checkFunction(name: string, value: unknown): void {
  if (typeof value === 'function') return
  throw new ArgumentError(`${name} is a function; got ${describeValue(value)}`)
}
