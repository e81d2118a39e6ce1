/** Calls that describe the log. */
import type { EventLogApi, EventPlace, TopicDescription } from '@goethe/core'
import { check, checkEqual } from '../check.js'
import { deadLetterTopic } from '../choices.js'
import { dueTopic, recurringTopic } from '../history/scheduled-event.js'
import { judgeCount } from '../history/answers.js'
import type { Change, History } from '../history/history.js'
import { type Span, isBefore, mayBeBefore, never, overlap } from '../history/span.js'
import { type StoredEvent, selects } from '../history/stored-event.js'
import { compareTime, msOf } from '../history/times.js'
import { type World, orCode } from '../world.js'

const promise = 'Counts equal the events'

export async function listTopics(world: World): Promise<void> {
  const { history, choose } = world
  await world.ask(
    ['topics'],
    () => world.log.topics(),
    (names, span) => {
      const all = [...choose.topicNames, deadLetterTopic, dueTopic, recurringTopic].sort()
      for (const topic of all) judgeExistence(history, topic, names.includes(topic), span)
      checkEqual(
        promise,
        'topics',
        names,
        all.filter((topic) => names.includes(topic)),
      )
    },
  )
}

export async function describe(world: World, topic = world.choose.topic()): Promise<void> {
  const { history, round } = world
  let removals: Change[] = []
  await world.ask(
    ['describe', { topic }],
    async () => {
      const answer = await orCode(world.log.describe(topic), 'GOETHE_TOPIC_NOT_FOUND')
      removals = [...history.removals]
      return answer
    },
    (answer, span) => {
      judgeExistence(history, topic, typeof answer !== 'string', span)
      if (typeof answer === 'string') return
      // A removal whose write has failed may hide events that the log has again after it opens.
      const failed = removals.filter((one) => one.span.ended === Infinity)
      const mayBeUnreadable = (event: StoredEvent): boolean =>
        round.isDamaged ||
        mayBeBefore(event.removed, span) ||
        failed.some((one) => one.mayReach(event))
      for (const place of [answer.first, answer.last])
        if (place !== undefined) judgeTimeOf(history, place, span, mayBeUnreadable)
      judgeDescription(history, answer, span, mayBeUnreadable)
    },
  )
}

export function judgeExistence(history: History, topic: string, exists: boolean, span: Span): void {
  const events = history.of(topic)
  const isDeleted = ({ stored }: StoredEvent): boolean =>
    history.deletions.some((one) => {
      return (
        one.topic === topic && one.isDone && isBefore(stored, one.span) && isBefore(one.span, span)
      )
    })
  const staysKnown = ({ stored }: StoredEvent): boolean =>
    isBefore(stored, span) && !history.mayBeDeleted(topic, { ...span, begun: stored.begun })
  const isRight = exists
    ? events.some((event) => mayBeBefore(event.stored, span) && !isDeleted(event))
    : !events.some(staysKnown)
  check(promise, isRight, { topic, exists }, span)
}

/** Of an event that it cannot read, the log knows only the id. */
function judgeTimeOf(
  history: History,
  place: EventPlace,
  span: Span,
  mayBeUnreadable: (event: StoredEvent) => boolean,
): void {
  const event = history.events.find(({ id }) => id === place.id)
  if (event?.timeMs === undefined) return
  const ms = place.time.getTime()
  const isRight = ms === event.timeMs || (ms === msOf(event.id) && mayBeUnreadable(event))
  check('Events keep their time', isRight, 'describe', span, 'gives the time', ms, 'to', event)
}

function judgeDescription(
  history: History,
  answer: TopicDescription,
  span: Span,
  mayBeUnreadable: (event: StoredEvent) => boolean,
): void {
  const { topic, first, last, count, bytes } = answer
  const events = history.of(topic)
  judgeCount('describe', count, events, { topics: topic }, span)
  // Each redaction also cuts trimmed events out of their blocks, in all topics.
  if (changeDuring(events, span) || history.redactions.some((one) => overlap(one.span, span)))
    return
  const left = events.filter((event) => event.mustBeIn({ topics: topic }, span))
  const newest = events.findLast(({ stored }) => isBefore(stored, span))!
  checkEqual(
    promise,
    { describe: topic, ...span },
    [first?.id, first?.sequence, last.id, last.sequence, bytes],
    [left[0]?.id, left[0]?.sequence, newest.id, newest.sequence, bytesOf(left, span)],
  )
  if (left.some(mayBeUnreadable)) return
  const times = left.map(({ timeMs }) => timeMs)
  if (!times.every((time) => time !== undefined)) return
  if (left.some((event) => history.mayHaveExpired(event, span))) return
  times.sort((one, other) => one - other)
  checkEqual(
    'Events keep their time',
    { describe: topic, ...span },
    [answer.earliestTime?.getTime(), answer.latestTime?.getTime()],
    [times[0], times.at(-1)],
  )
}

export async function histogram(world: World): Promise<void> {
  const topics = world.choose.topics()
  const { since, until } =
    (world.hasTimes && world.choose.maybe(0.6, () => world.times.period())) || {}
  await world.ask(
    ['histogram', { topics, since, until }],
    () => world.log.histogram(topics, (since ?? until) && { since, until }),
    (buckets, span) => {
      const all = world.history.events.filter(({ topic }) => selects(topics, topic))
      if (all.some((event) => event.timeMs === undefined && event.mayBeIn({ topics }, span))) return
      const isWithin = (event: StoredEvent, start = new Date(0), end?: Date): boolean =>
        compareTime(event, start) >= 0 && (end === undefined || compareTime(event, end) < 0)
      const events = all.filter((event) => isWithin(event, since, until))
      const total = buckets.reduce((sum, { count }) => sum + count, 0)
      const mayLack = (event: StoredEvent): boolean => world.history.mayHaveExpired(event, span)
      judgeCount('histogram', total, events, { topics }, span, 0, mayLack)
      const isWhole =
        !changeDuring(all, span) &&
        !all.some(mayLack) &&
        all.every(({ removed, redacted }) => removed === never && redacted === never)
      for (const [at, { start, count, bytes }] of buckets.entries()) {
        const own = events.filter((event) => isWithin(event, start, buckets[at + 1]?.start))
        judgeCount({ bucket: start }, count, own, { topics }, span, 0, mayLack)
        if (isWhole) checkEqual(promise, { bucket: start }, bytes, bytesOf(own, span))
      }
    },
  )
}

export async function verify(log: EventLogApi): Promise<void> {
  for await (const step of log.verify())
    check('verify finds nothing', step.type !== 'problem', step)
}

function changeDuring(events: readonly StoredEvent[], span: Span): boolean {
  return events.some(({ stored, removed, redacted }) => {
    if (isBefore(removed, span)) return false
    return overlap(stored, span) || overlap(removed, span) || overlap(redacted, span)
  })
}

function bytesOf(events: readonly StoredEvent[], span: Span): number {
  return events
    .filter(({ stored, redacted }) => isBefore(stored, span) && !isBefore(redacted, span))
    .reduce((sum, { content }) => sum + content.payload.length, 0)
}
