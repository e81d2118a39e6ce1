/** What a caller sees of consumers, projections and scheduled events. */
import type { ConsumerDescription, CursorDescription, ProjectionDescription } from '@goethe/core'
import { WaitingEvent } from '@goethe/core/internal/api'
import { type CheckedTopics, checkReadTopics } from '@goethe/core/internal/arguments'
import { allows, allowsSelector } from '../grants.js'
import type { Grant } from '../identity.js'

/** Whether the caller sees the consumers and projections of these topics. */
export function seesWork(grants: readonly Grant[], topics: CheckedTopics): boolean {
  if (topics.type === 'list')
    return topics.topics.every((topic) => seesWork(grants, { type: 'topic', topic }))
  return allowsSelector(grants, 'consume', topics) || allowsSelector(grants, 'admin', topics)
}

/** The name of a dead-letter topic is only for those who may read it. */
export function visibleCursor(
  grants: readonly Grant[],
  cursor: CursorDescription,
): CursorDescription {
  const { lastDeadLetter, ...others } = cursor
  const isHidden = lastDeadLetter !== undefined && !allows(grants, 'read', lastDeadLetter.topic)
  return withVisibleLimit(grants, isHidden ? others : cursor)
}

/** A limit tells of other consumers, so it is only for those with a right for its name. */
function withVisibleLimit<Work extends CursorDescription | ConsumerDescription>(
  grants: readonly Grant[],
  work: Work,
): Work {
  if (!work.limit || seesWork(grants, { type: 'topic', topic: work.limit.name })) return work
  const visible = { ...work }
  delete visible.limit
  return visible
}

/** An error message may quote events, so it is only for those who may read them. */
export function visibleProjections(
  grants: readonly Grant[],
  projections: readonly ProjectionDescription[],
): ProjectionDescription[] {
  return projections.flatMap((projection) => {
    const topics = checkReadTopics(projection.topics)
    if (!seesWork(grants, topics)) return []
    if (!projection.lastError || allowsSelector(grants, 'read', topics)) return projection
    const lastError = { ...projection.lastError }
    delete lastError.message
    return { ...projection, lastError }
  })
}

/**
 * The errors of a consumer and the values of its tags may quote events, so they are only for those who may read them.
 */
export function visibleConsumer(
  grants: readonly Grant[],
  topics: CheckedTopics,
  consumer: ConsumerDescription,
): ConsumerDescription {
  const visible = withVisibleLimit(grants, consumer)
  if (allowsSelector(grants, 'read', topics)) return visible
  const delayed = consumer.delayed.map((event) => ({ ...event }))
  for (const event of delayed) delete event.error
  const { backlog } = consumer
  const hidden = backlog?.limitEach && {
    backlog: { ...backlog, limitEach: { ...backlog.limitEach, busiest: [] } },
  }
  return { ...visible, delayed, ...hidden }
}

/** A condition names topics, types and tags, so it is only for those who may read its topics. */
export function visibleWaiting(grants: readonly Grant[], event: WaitingEvent): WaitingEvent {
  const { topic, key, at, position, payload, attributes, unless, recurrence } = event
  if (allowsSelector(grants, 'read', checkReadTopics(unless?.in ?? topic))) return event
  return new WaitingEvent({
    topic,
    key,
    at,
    position,
    payload,
    attributes,
    recurrence,
    unless: undefined,
  })
}
