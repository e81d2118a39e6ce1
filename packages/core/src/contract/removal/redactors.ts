/** Which events a redaction and the deletion of a topic change, and what is left of them. `now` is in nanoseconds. */
import type { LogEvent } from '../api/log-event.js'
import type { TopicSelector } from '../api/read-api.js'
import type { CheckedRedaction, RedactedPeriod } from '../arguments/erasure-options.js'
import { matchesEvent } from '../arguments/event-match.js'
import { covers } from '../arguments/position.js'
import { dateOf } from '../clock.js'
import { originalOf, originsOf } from '../format/dead-letter-origin.js'
import { isOwnTopic } from '../format/own-records.js'
import { type Redactor, redactedEvent, redactionMark } from '../format/redaction-mark.js'

/** Redacts the matching events of these topics up to an id, and their dead letters. */
export function redactorOfMatches(
  topics: TopicSelector,
  { query, period, reason, keepTags }: CheckedRedaction,
  throughId: bigint,
  now: bigint,
): Redactor {
  const mark = redactionMark(dateOf(now), reason)
  const isKept = (tag: string): boolean =>
    keepTags.some((name) => tag === name || tag.startsWith(`${name}:`))
  return (event) =>
    (query === undefined || matchesEvent(query, event)) &&
    !isOwnTopic(event.topic) &&
    stemsFrom(event, topics, throughId) &&
    (period === undefined || isWithin(period, timeIn(event, topics)))
      ? redactedEvent(event, mark, event.tags.filter(isKept))
      : undefined
}

/** Redacts the dead letters of a deleted topic's events up to an id. */
export function redactorOfLetters(topic: string, throughId: bigint, now: bigint): Redactor {
  const mark = redactionMark(dateOf(now), 'The topic of the event was deleted')
  return (event) =>
    stemsFrom(event, topic, throughId) ? redactedEvent(event, mark, []) : undefined
}

/** Whether an event is one of these topics up to an id, or a dead letter of such an event. */
function stemsFrom(event: LogEvent, topics: TopicSelector, throughId: bigint): boolean {
  return [event, ...originsOf(event)].some(
    ({ topic, id }) => covers(topics, topic) && BigInt(id) <= throughId,
  )
}

/** The time of an event. A dead letter shares the fate of its event, so it has the time of the earliest one in these topics. */
function timeIn(event: LogEvent, topics: TopicSelector): Date {
  let { time } = event
  for (let original = originalOf(event); original !== undefined; original = originalOf(original))
    if (covers(topics, original.topic)) time = original.time
  return time
}

function isWithin({ since, until }: RedactedPeriod, time: Date): boolean {
  return (since === undefined || time >= since) && (until === undefined || time < until)
}
