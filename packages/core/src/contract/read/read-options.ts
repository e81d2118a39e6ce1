import type {
  Consistency,
  Position,
  ReadOptions,
  SeekOptions,
  ReadTopics,
} from '../api/read-api.js'
import { checkBoolean, checkNumber, checkOptions, checkSignal } from '../arguments/arguments.js'
import { checkConsistency } from '../arguments/consistency.js'
import { checkQuery } from '../arguments/event-query.js'
import { ArgumentError } from '../errors.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import {
  type CheckedPosition,
  type CheckedTopics,
  checkIdOrTime,
  checkPosition,
  checkReadTopics,
  isBefore,
  startOf,
} from '../arguments/position.js'
import type { ReaderBounds } from './range-source.js'

/** The checked arguments of a read, with their defaults. */
export interface CheckedRead {
  selector: CheckedTopics
  from: CheckedPosition
  reverse: boolean
  follow: boolean
  consistency: Consistency
  bounds: ReaderBounds
}

const readOptionNames = [
  'match',
  'from',
  'to',
  'reverse',
  'limit',
  'follow',
  'consistency',
  'signal',
]

/** Throws ArgumentError for wrong arguments of `read`. */
export function checkRead(topics: ReadTopics, options: ReadOptions): CheckedRead {
  checkOptions(options, readOptionNames)
  const selector = checkReadTopics(topics)
  const goesBack = isBefore(options.from)
  const start = startOf(options.from)
  const reverse = checkBoolean('reverse', options.reverse) || goesBack
  const follow = checkBoolean('follow', options.follow)
  const consistency = checkConsistency(options.consistency)
  checkSignal(options.signal)
  if (goesBack && (follow || options.reverse === false)) {
    throw new ArgumentError("{ before: id } reads backwards: leave out 'follow' and 'reverse'")
  }
  if (reverse && follow) throw new ArgumentError("'follow' cannot be combined with 'reverse'")
  const from = checkPosition(
    start === undefined ? (reverse ? 'end' : 'start') : start,
    selector.type === 'topic',
  )
  if (reverse && isAfter(start)) {
    throw new ArgumentError("The position { after: id } cannot be combined with 'reverse'")
  }
  const match = checkQuery(options.match)
  const bounds: ReaderBounds = {
    reverse,
    limit: checkLimit(options.limit),
    match,
    withoutCopiesIn: match && selector,
    to: options.to === undefined ? undefined : checkIdOrTime('to', options.to),
  }
  return { selector, from, reverse, follow, consistency, bounds }
}

/** Throws ArgumentError for an invalid number of events; undefined means no limit. */
export function checkLimit(limit: number | undefined): number {
  return checkNumber('limit', limit, { default: Infinity, min: 0 })
}

/** Throws ArgumentError for wrong arguments of `seek`. */
export function checkSeek(
  topic: string,
  position: Position,
  options: SeekOptions,
): {
  from: CheckedPosition
  nearest: 'next' | 'previous' | 'closest'
  consistency: Consistency
} {
  checkOptions(options, ['nearest', 'consistency'])
  nameBytes('topic', topic)
  const { nearest = 'next' } = options
  if (nearest !== 'next' && nearest !== 'previous' && nearest !== 'closest') {
    throw new ArgumentError(
      `'nearest' must be 'next', 'previous' or 'closest'; got ${describeValue(nearest)}`,
    )
  }
  const consistency = checkConsistency(options.consistency)
  return { from: checkPosition(position, true), nearest, consistency }
}

function isAfter(position: Position | undefined): boolean {
  return typeof position === 'object' && 'after' in position
}
