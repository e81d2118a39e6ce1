/**
 * Copies the options of `decide` and `fold`. A call uses them after it has waited, and by then the caller may have
 * changed them for its next call.
 */
import type { DecideOptions } from '../api/decision-api.js'
import type { EventQuery, EventQueryItem, ReadTopics } from '../api/read-api.js'

export type OwnOptions<State> = Pick<
  DecideOptions<State>,
  | 'match'
  | 'in'
  | 'cache'
  | 'snapshot'
  | 'skipTrimmed'
  | 'idempotencyKey'
  | 'fingerprint'
  | 'signal'
  | 'clock'
>

/** Copies options that have passed their checks. The functions stay with their object, because they may use `this`. */
export function ownOptions<State>(options: OwnOptions<State>): OwnOptions<State> {
  const {
    match,
    in: topics,
    cache,
    snapshot,
    skipTrimmed,
    idempotencyKey,
    fingerprint,
    signal,
    clock,
  } = options
  return {
    match: match && copyOfQuery(match),
    in: topics && copyOfTopics(topics),
    cache,
    snapshot,
    skipTrimmed,
    idempotencyKey,
    fingerprint,
    signal,
    clock,
  }
}

function copyOfQuery(match: EventQuery): EventQuery {
  return Array.isArray(match) ? match.map(copyOfItem) : copyOfItem(match as EventQueryItem)
}

function copyOfItem({ types, tags }: EventQueryItem): EventQueryItem {
  return { types: types?.slice(), tags: tags?.slice() }
}

function copyOfTopics(topics: ReadTopics): ReadTopics {
  if (typeof topics === 'string') return topics
  return 'prefix' in topics ? { prefix: topics.prefix } : topics.slice()
}
