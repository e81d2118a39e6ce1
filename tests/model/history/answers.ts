/** Judges answers by the history. If nothing overlaps a call, exactly one answer is right. */
import type { LogEvent, Position, ReadOptions } from '@goethe/core'
import { check } from '../check.js'
import type { Promised } from '../promises.js'
import type { History } from './history.js'
import { type Span, isBefore, mayBeBefore } from './span.js'
import { type Selection, type StoredEvent, looksRedacted } from './stored-event.js'

export type Place = Exclude<Position, { cursor: string }>

export interface Question extends Selection, Pick<ReadOptions, 'reverse' | 'limit'> {
  readonly from?: Place | undefined
  readonly to?: bigint | Date | undefined
  readonly since?: bigint | Date | undefined
  readonly until?: bigint | Date | undefined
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

  // An answer that has an event proves that its whole append, and all earlier events, were stored.
  const newest = given.at(reverse ? 0 : -1)
  const isProved = ({ id, stored }: StoredEvent): boolean => {
    return newest !== undefined && (id < newest.id || stored === newest.stored)
  }
  let count = 0
  for (const event of reverse ? history.events.toReversed() : history.events) {
    if (count === limit) break
    if (!isInRange(event, question, span)) continue
    if (event === given[count]) {
      if (!event.mayBeIn(question, span)) break
      count++
    } else if (from !== 'end' || reverse || count > 0) {
      const isDue =
        (isBefore(event.stored, span) || isProved(event)) && event.staysIn(question, span)
      check(promiseFor(event, promise), !isDue, read, 'misses', event)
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
): void {
  const least = events.filter((event) => event.mustBeIn(selection, span)).length
  const most = events.filter((event) => event.mayBeIn(selection, span)).length + surplusMax
  const isRight = least <= count && count <= most
  check('Counts equal the events', isRight, what, selection, span, { count, least, most })
}

function isInRange(
  event: StoredEvent,
  { from, to, since, until, reverse }: Question,
  span: Span,
): boolean {
  if (since !== undefined && compare(event, since) < 0) return false
  if (until !== undefined && compare(event, until) >= 0) return false
  if (reverse) {
    return compare(event, from ?? 'end') <= 0 && (to === undefined || compare(event, to) > 0)
  }
  if (to !== undefined && compare(event, to) >= 0) return false
  return from === 'end' ? !isBefore(event.stored, span) : compare(event, from ?? 'start') >= 0
}

/** Negative if the event is before the place, 0 if it is there, and positive if it is after it. */
export function compare(event: Pick<LogEvent, 'id' | 'sequence'>, place: Place): number {
  if (typeof place === 'string') return place === 'start' ? 1 : -1
  if (typeof place === 'number') return event.sequence - place
  if (typeof place === 'bigint') return Number(event.id - place)
  if (place instanceof Date) return Number(event.id / 1_000_000n) - place.getTime()
  return event.id > place.after ? 1 : -1
}
