/** Judges answers by the history. If nothing overlaps a call, exactly one answer is right. */
import type { LogEvent, Position, ReadOptions } from '@goethe/core'
import { check } from '../check.js'
import type { Promised } from '../promises.js'
import type { History } from './history.js'
import { type Span, isBefore, mayBeBefore } from './span.js'
import { type Selection, type StoredEvent, looksRedacted } from './stored-event.js'
import { type TimePlace, byTime, compareTime, mayBeOutOfOrder, msOf, startsOf } from './times.js'

export type Place = Exclude<Position, { cursor: string }>

export interface Question
  extends Selection, Pick<ReadOptions, 'reverse' | 'limit' | 'follow' | 'expired'> {
  readonly from?: Place | undefined
  readonly to?: bigint | Date | undefined
  readonly since?: bigint | Date | undefined
  readonly until?: bigint | Date | undefined
  /** A page of a period begins behind this event, in the direction of the read. */
  readonly behind?: LogEvent | undefined
  /** True for the read of a cursor. */
  readonly isOfCursor?: boolean
}

/** The events that a question could find, in the order of its answer. */
interface Range {
  readonly events: readonly StoredEvent[]
  readonly isInLogOrder: boolean
  /** The answer may begin at any event up to this id. */
  readonly latestStart?: bigint
}

/** Checks that the events are a filter of the history: in order, none too many, and none missing. */
export function judgeRead(
  promise: Promised,
  history: History,
  question: Question,
  answer: readonly LogEvent[],
  span: Span,
): void {
  const { reverse = false, limit = Infinity, from, topics } = question
  const read = { ...question, ...span }
  const given = answer.map((event) => history.find(event))
  for (const [at, event] of given.entries()) judgeContent(answer[at]!, event, event.redacted, span)
  // A topic that begins anew gives its sequences to other events.
  if (typeof from === 'number' && history.mayBeDeleted(topics, span)) return
  check(promise, given.length <= limit, read, 'gives', given.length)

  const range = rangeOf(history, question, span)
  if (range === undefined) return
  // An answer that has an event proves that its whole append, and all earlier events, were stored.
  const newest = range.isInLogOrder ? given.at(reverse ? 0 : -1) : undefined
  const isProved = ({ id, stored }: StoredEvent): boolean => {
    return newest !== undefined && (id < newest.id || stored === newest.stored)
  }
  let count = 0
  for (const event of reverse ? range.events.toReversed() : range.events) {
    if (count === limit) break
    if (event === given[count]) {
      if (!event.mayBeIn(question, span)) break
      count++
    } else if (
      count > 0 ||
      ((from !== 'end' || reverse) && event.id >= (range.latestStart ?? 0n))
    ) {
      const isDue =
        (isBefore(event.stored, span) || isProved(event)) && event.staysIn(question, span)
      const isExcused =
        isDue && isInTimeOrder(question) && !question.expired && history.mayHaveExpired(event, span)
      check(promiseFor(event, promise), !isDue || isExcused, read, 'misses', event)
    }
  }
  check(promise, count === given.length, read, 'must not give', given[count], 'at', count)
}

/** An event that is missing although it is there has probably passed for one of the log's records. */
export function promiseFor({ content }: StoredEvent, otherwise: Promised): Promised {
  return content.metadata?.['deadLetter'] ? 'Only the log writes its own records' : otherwise
}

/** Checks that an event is as it was appended, or as a redaction has left it. */
export function judgeContent(got: LogEvent, event: StoredEvent, redacted: Span, call: Span): void {
  const isRedacted = looksRedacted(got)
  if (isRedacted) check('Events do not change', mayBeBefore(redacted, call), event, 'is redacted')
  else check('Erasure is finished', !isBefore(redacted, call), call, 'gets all of', event)
  const right = isRedacted ? { payload: '', tags: event.tagsIfRedacted } : event.content
  const isSame =
    got.topic === event.topic &&
    got.sequence === event.sequence &&
    got.type === event.content.type &&
    got.text() === right.payload &&
    got.tags.join() === (right.tags?.join() ?? '') &&
    got.metadata?.['note'] === right.metadata?.['note']
  check('Events do not change', isSame, event, 'is read as', got)
  if (!isRedacted || event.secret === '') return
  const rest = JSON.stringify(got.metadata)
  check('Erasure is finished', !rest.includes(event.secret), event, 'keeps', rest)
}

/** Checks a number of events. */
export function judgeCount(
  what: unknown,
  count: number,
  events: readonly StoredEvent[],
  selection: Selection,
  span: Span,
  surplusMax = 0,
  mayLack: (event: StoredEvent) => boolean = () => false,
): void {
  const least = events.filter((event) => event.mustBeIn(selection, span) && !mayLack(event)).length
  const most = events.filter((event) => event.mayBeIn(selection, span)).length + surplusMax
  const isRight = least <= count && count <= most
  check('Counts equal the events', isRight, what, selection, span, { count, least, most })
}

/** True if a period may refuse to begin or to end at an id, because that has no place in its order. */
export function mayLackPlace(history: History, question: Question, span: Span): boolean {
  const { topics, from, to } = question
  const own = history.events.filter((event) => event.isOf({ topics }))
  const lacks = (id: bigint | undefined): boolean =>
    id !== undefined && !own.some((event) => event.id === id && event.mustBeIn({ topics }, span))
  return isInTimeOrder(question) && own.some(mayBeOutOfOrder) && [from, to].map(idOf).some(lacks)
}

/** Cursors and open followers get all that follows a time. In any other read, a time selects events. */
export function startsAtTime({ from, to, since, until, follow, isOfCursor }: Question): boolean {
  const isOpen = follow === true && (since ?? until) === undefined && !(to instanceof Date)
  return from instanceof Date && (isOfCursor === true || isOpen)
}

function isInTimeOrder({ since, until, follow }: Question): boolean {
  return (since ?? until) !== undefined && follow !== true
}

function idOf(place: Place | undefined): bigint | undefined {
  if (typeof place === 'bigint') return place
  return typeof place === 'object' && 'after' in place ? place.after : undefined
}

/** Undefined if a removal leaves open where in the order of time the read begins or ends. */
export function rangeOf(history: History, question: Question, span: Span): Range | undefined {
  const { topics, since, until, from, to, reverse, behind } = question
  if (startsAtTime(question)) {
    const [low, latestStart] = startsOf(history.events, topics, from as Date, span)
    return { ...rangeOf(history, { ...question, from: low }, span)!, latestStart }
  }
  const own = history.events.filter((event) => event.isOf({ topics }))
  const isPeriod = (since ?? until) !== undefined || from instanceof Date || to instanceof Date
  // Nobody has got an event whose time is unknown.
  const within = own.filter(
    (event) =>
      !isPeriod ||
      (event.timeMs !== undefined &&
        compareTime(event, since ?? 0n) >= 0 &&
        (until === undefined || compareTime(event, until) < 0)),
  )
  const isInLogOrder = !isInTimeOrder(question) || !own.some(mayBeOutOfOrder)
  const comparerOf = (place: Place): ((event: StoredEvent) => number) | undefined =>
    isInLogOrder ? (event) => compare(event, place) : inTimeOrder(own, place, question, span)
  const fromOf = comparerOf(from ?? (reverse ? 'end' : 'start'))
  const toOf = comparerOf(to ?? (reverse ? 'start' : 'end'))
  if (fromOf === undefined || toOf === undefined) return undefined
  const sign = reverse ? -1 : 1
  const last = behind && history.find(behind)
  const events = within.filter(
    (event) =>
      (from === 'end' && !reverse ? !isBefore(event.stored, span) : sign * fromOf(event) >= 0) &&
      sign * toOf(event) < 0 &&
      (last === undefined || sign * byTime(event, last) > 0),
  )
  return { events: isInLogOrder ? events : events.sort(byTime), isInLogOrder }
}

/** Returns the counterpart of `compare` in a period. An id or a sequence stands for the place of its event there. */
function inTimeOrder(
  own: readonly StoredEvent[],
  place: Place,
  { topics }: Question,
  span: Span,
): ((event: StoredEvent) => number) | undefined {
  if (typeof place === 'string' || place instanceof Date) return (event) => compare(event, place)
  const id = idOf(place)
  const named = own.findLast((event) =>
    id === undefined ? event.sequence === place : event.id === id,
  )
  const isSure = named?.mustBeIn({ topics }, span) === true && named.timeMs !== undefined
  if (!isSure && (id === undefined || (named !== undefined && mayBeOutOfOrder(named))))
    return undefined
  const at: TimePlace = named ?? { timeMs: msOf(id!), id: id! }
  return (event) => byTime(event, at) || (typeof place === 'object' ? -1 : 0)
}

/** Negative if the event is before the place, 0 if it is there, and positive if it is after it. */
export function compare(event: StoredEvent, place: Place): number {
  if (typeof place === 'string') return place === 'start' ? 1 : -1
  if (typeof place === 'number') return event.sequence - place
  if (typeof place === 'bigint') return Number(event.id - place)
  if (place instanceof Date) return compareTime(event, place)
  return event.id > place.after ? 1 : -1
}
