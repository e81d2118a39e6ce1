import type { LogEvent } from '../api/log-event.js'
import { type CheckedQuery, type QueryTerms, isMatch } from './event-query.js'

/** Whether a query matches an event; undefined matches all. */
export function matchesEvent(query: CheckedQuery | undefined, event: LogEvent): boolean {
  return query === undefined || isMatch(query, event.attributes)
}

/** The query that matches what any of these match. */
export function anyOf(queries: readonly (CheckedQuery | undefined)[]): CheckedQuery | undefined {
  const items: QueryTerms[] = []
  for (const query of queries) {
    if (query === undefined) return undefined
    items.push(...query.items)
  }
  return { items }
}

/** A text that is equal for equal queries. */
export function textOfQuery(query: CheckedQuery | undefined): string {
  // No label has a control character.
  let text = ''
  for (const { types = [], tags } of query?.items ?? []) {
    for (const type of types) text += `${type.text}\u0001`
    for (const tag of tags) text += `${tag.text}\u0002`
    text += '\u0003'
  }
  return text
}
