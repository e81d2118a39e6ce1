import type { AbortSignalLike, Consistency } from '@goethe/core'
import type { CheckedPosition, CheckedQuery, CheckedTopics } from '@goethe/core/internal'
import { idText, matchText, positionText, topicsQuery } from '../query.js'
import type { Query } from '../requests.js'

/** A read with checked arguments. */
export interface ReadRequest {
  readonly selector: CheckedTopics
  readonly from: CheckedPosition
  readonly to?: bigint | undefined
  /** Set only if `from` cannot express them. */
  readonly since?: bigint | undefined
  readonly until?: bigint | undefined
  readonly match: CheckedQuery | undefined
  readonly reverse?: boolean
  /** Infinity: no limit. */
  readonly limit: number
  readonly consistency: Consistency
  readonly signal: AbortSignalLike | undefined
}

/** The parameters of `GET /v1/events`, without its limit. */
export function readQuery(request: ReadRequest): Query {
  const { selector, from, to, since, until, match, reverse, consistency } = request
  return {
    ...topicsQuery(selector),
    from: positionText(from),
    to: to === undefined ? undefined : idText(to),
    since: since === undefined ? undefined : idText(since),
    until: until === undefined ? undefined : idText(until),
    match: matchText(match),
    reverse: reverse || undefined,
    consistency: consistency === 'local' ? undefined : consistency,
  }
}
