/**
 * Tells `decide` and `fold` whether a state can have all events of its topics. So that this costs no call of its own,
 * each engine reports it at the end of the text `removals` that `history()` returns, and checks it in an append whose
 * `unless` has `needsAll`.
 *
 * Without a query, a state is incomplete once a topic has lost its first event. With a query, nothing tells whether a trim
 * has removed an event that matches. So such a state refuses a retention instead, whoever has set it. That also covers the
 * events that a retention redacts in place.
 */
import type { Retention } from '../api/topic-api.js'
import type { CheckedConflict } from '../append/append-part.js'
import { withoutMark } from '../consumer/letter-topic.js'
import { type CheckedTopics, readsTopic } from '../arguments/position.js'
import { GoetheError } from '../errors.js'

export interface Completeness {
  /** One of the topics that lack their first event. */
  readonly trimmedTopic: string | undefined
  /** How the retentions of the named topics limit them. 'size' stands for `count` and `bytes`. A prefix names no topic. */
  readonly retention: 'none' | 'age' | 'size'
}

/** Release 0.14 sends and reads only this end, and only for named topics. */
export const trimmedMark = '.trimmed'

/** The end of `removals`. It has no underscore, which separates the fields of a state's position. */
export function textOfCompleteness({ trimmedTopic, retention }: Completeness): string {
  if (trimmedTopic === undefined) return `.limit-${retention}`
  return `.limit-${retention}.${encodeURIComponent(trimmedTopic).replaceAll('_', '%5F')}${trimmedMark}`
}

/** Undefined if the text comes from release 0.14. */
export function completenessOf(removals: string | undefined): Completeness | undefined {
  const [, retention, topic] =
    /\.limit-(none|age|size)(?:\.(.+)\.trimmed)?$/.exec(removals ?? '') ?? []
  if (retention === undefined) return undefined
  const trimmedTopic = topic === undefined ? undefined : decodeURIComponent(topic)
  return { trimmedTopic, retention: retention as Completeness['retention'] }
}

export function kindOfRetentions(
  retentions: readonly (Retention | null | undefined)[],
): Completeness['retention'] {
  const limits = retentions.map((one) => withoutMark(one ?? null))
  if (limits.some((one) => (one?.count ?? one?.bytes) !== undefined)) return 'size'
  return limits.some((one) => one?.ageMs !== undefined) ? 'age' : 'none'
}

/** The topics that a command names. A prefix may also cover topics that its rule does not need, such as a queue. */
export function namedTopics(selector: CheckedTopics, ownTopic?: string): readonly string[] {
  if (selector.type === 'list') return selector.topics
  if (selector.type === 'topic') return [selector.topic]
  return ownTopic !== undefined && readsTopic(selector, ownTopic) ? [ownTopic] : []
}

/** The topics that must have no retention for an append with `needsAll`. Undefined if none may be trimmed instead. */
export function unlimitedTopicsOf(
  topic: string,
  { selector, query }: CheckedConflict,
): readonly string[] | undefined {
  return query && namedTopics(selector, topic)
}

/** The refusal of an append with `needsAll`. The command then asks for the facts, and explains them. */
export function incompleteState(topic: string): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `The append to topic '${topic}' needs all events of the topics in 'unless', but these are trimmed or have a retention`,
    { details: { topic } },
  )
}
