/** Judges a read that a trim may overtake. It must reject or read again where it would leave events out. */
import type { LogEvent } from '@goethe/core'
import { check } from '../check.js'
import { type Question, rangeOf, startsAtTime } from './answers.js'
import type { History } from './history.js'
import { type Span, isBefore, mayBeBefore, overlap } from './span.js'
import type { StoredEvent } from './stored-event.js'

/** The details of the error of a read that has missed events. */
export interface Missed {
  readonly topic: string
  readonly firstSequence?: number
}

/** What one iteration of a reader has given. */
export interface Iteration {
  readonly events: readonly LogEvent[]
  /** The moment at which a loop got its first event; Infinity without one, and for `toArray`. */
  readonly firstMoment: number
  readonly isLoop: boolean
  readonly missed: Missed | undefined
}

/**
 * Which trims a way must notice.
 *
 * - `sequences`: those that leave a gap between two events of a topic.
 * - `topics`: also those that take the end of a topic of which the read has had an event.
 * - `all`: also those of other topics, once a loop has had its first event.
 */
export type Noticed = 'sequences' | 'topics' | 'all'

/** Call it only for a read without `skipTrimmed`. */
export function judgeGaps(
  history: History,
  question: Question,
  iteration: Iteration,
  span: Span,
  noticed: Noticed,
): void {
  const { events, firstMoment, isLoop, missed } = iteration
  const { topics, from, follow, limit = Infinity } = question
  const read = { ...question, ...span }
  const mayReject = refusesGaps(question) && (isLoop || follow === true) && events.length < limit
  check('A refusal has a reason', !missed || mayReject, read, 'must not reject with', missed)
  // A topic that begins anew gives its sequences to other events.
  if (!refusesGaps(question) || (typeof from === 'number' && history.mayBeDeleted(topics, span)))
    return

  const given = new Set(events.map((event) => history.find(event)))
  const lacking = rangeOf(history, question, span)!.events.filter(
    (event) => !given.has(event) && mayBeBefore(event.stored, span),
  )
  const lastId = events.at(-1)?.id ?? 0n
  if (missed !== undefined) {
    const isReason = ({ topic, sequence, removed }: StoredEvent): boolean =>
      topic === missed.topic &&
      sequence === (missed.firstSequence ?? sequence) &&
      overlap(removed, span)
    check('A refusal has a reason', lacking.some(isReason), read, 'has not missed', missed)
  }

  const hasEnded = missed === undefined && events.length < limit
  const isGap = ({ topic, id, stored, removed }: StoredEvent): boolean => {
    if (history.deletionsOf(topic, span).length > 0) return false
    const own = events.filter((event) => event.topic === topic)
    const hasEarlier = own.some((event) => event.id < id)
    if (hasEarlier && own.some((event) => event.id > id)) return true
    const isPassed = id < lastId || (hasEnded && isBefore(stored, span))
    if (!isPassed || noticed === 'sequences') return false
    return (
      hasEarlier || (noticed === 'all' && id > (events[0]?.id ?? id) && removed.begun > firstMoment)
    )
  }
  const gap = lacking.find(isGap)
  check('No gap, no duplicate', gap === undefined, read, 'passes over', gap)
}

function refusesGaps(question: Question): boolean {
  const { reverse, match, since, until, from, to } = question
  const hasTime = to instanceof Date || (from instanceof Date && !startsAtTime(question))
  return !reverse && (match ?? since ?? until) === undefined && !hasTime
}
