import type { LogEvent } from '../api/log-event.js'
import { type CheckedQuery, type QueryTerms, type Term, isMatch, queryOf } from './event-query.js'
import { bytesOfText } from '../text/utf8.js'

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
  return queryOf(items)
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

/** The reverse of `textOfQuery`. */
export function queryOfText(text: string): CheckedQuery | undefined {
  if (text === '') return undefined
  const termOf = (label: string): Term => ({ text: label, bytes: bytesOfText(label) })
  const items = text
    .split('\u0003')
    .slice(0, -1)
    .map((item) => {
      const types = item.split('\u0001')
      const tags = types.pop()!.split('\u0002').slice(0, -1)
      return { types: types.length === 0 ? undefined : types.map(termOf), tags: tags.map(termOf) }
    })
  return queryOf(items)
}
