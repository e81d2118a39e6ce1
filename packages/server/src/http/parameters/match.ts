import { type EventQuery, GoetheError } from '@goethe/core'
import { checkQuery } from '@goethe/core/internal/arguments'
import { parseExactText } from '@goethe/protocol/text'

interface MatchQuery {
  type?: string[]
  tag?: string[]
  /** Several items in JSON, instead of `type` and `tag`. */
  match?: string
}

/** Returns which events a request selects; undefined for all. Throws GOETHE_INVALID_ARGUMENT. */
export function matchOf({ type: types, tag: tags, match }: MatchQuery): EventQuery | undefined {
  const hasItem = types !== undefined || tags !== undefined
  if (match === undefined) return hasItem ? { types, tags } : undefined
  if (hasItem) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "'match' cannot be combined with 'type' and 'tag'; put the types and tags into 'match'",
    )
  }
  const query = parseExactText(match, "'match'") as EventQuery
  checkQuery(query)
  return query
}
