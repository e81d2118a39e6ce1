import type { EventAttributes } from '../api/event-attributes.js'
import { mapped } from '../support/mapped.js'
import type { EventQuery, EventQueryItem } from '../api/read-api.js'
import { ArgumentError } from '../errors.js'
import { queryItemsMax, queryTermsMax } from '../limits.js'
import { comparedTermsMax } from '../tuning.js'
import { checkOptions } from './arguments.js'
import { checkLabel } from './event-label.js'
import { describeValue } from './names.js'
import { QueryTree } from './query-tree.js'
import { bytesOfText } from '../text/utf8.js'

/** A type or a tag, also in UTF-8, as blocks store it. */
export interface Term {
  readonly text: string
  readonly bytes: Uint8Array
}

/** An item of a query: an event matches if it has one of the types and all of the tags. */
export interface QueryTerms {
  /** Undefined for any type. */
  readonly types: readonly Term[] | undefined
  readonly tags: readonly Term[]
}

/** A query that does not match all events. An event matches if it matches one of the items. */
export interface CheckedQuery {
  readonly items: readonly QueryTerms[]
  /** @internal Returns the tree of a large query, and builds it with the first call. Small queries have none. */
  readonly tree?: () => QueryTree
}

/** Throws ArgumentError for a wrong query; returns undefined for one that matches all events. */
export function checkQuery(match: EventQuery | undefined): CheckedQuery | undefined {
  if (match === undefined) return undefined
  const list = Array.isArray(match) ? (match as EventQueryItem[]) : [match as EventQueryItem]
  if (list.length === 0) {
    throw new ArgumentError("'match' must have at least one item; {} matches all events")
  }
  checkSize(list)
  const items = mapped(list, checkItem)
  return items.some(({ types, tags }) => types === undefined && tags.length === 0)
    ? undefined
    : queryOf(items)
}

/** Gives a large query its tree. */
export function queryOf(items: readonly QueryTerms[]): CheckedQuery {
  if (termsOf(items) <= comparedTermsMax) return { items }
  let tree: QueryTree | undefined
  return { items, tree: () => (tree ??= new QueryTree(items)) }
}

/** The number of types and tags in the items of a query. */
export function termsOf(items: readonly (QueryTerms | EventQueryItem)[]): number {
  let terms = 0
  for (const item of items) terms += (item?.types?.length ?? 0) + (item?.tags?.length ?? 0)
  return terms
}

/** True if an event with these attributes matches the query. */
export function isMatch(query: CheckedQuery, attributes: EventAttributes | undefined): boolean {
  if (attributes === undefined) return false
  const { type, storedTags: tags } = attributes
  if (query.tree !== undefined) return query.tree().matches(type, tags)
  return query.items.some(
    (item) =>
      (item.types === undefined || item.types.some(({ text }) => text === type)) &&
      item.tags.every(({ text }) => tags.includes(text)),
  )
}

function checkSize(items: readonly EventQueryItem[]): void {
  if (items.length > queryItemsMax) {
    throw new ArgumentError(`A query can have at most ${queryItemsMax} items; got ${items.length}`)
  }
  const terms = termsOf(items)
  if (terms > queryTermsMax) {
    throw new ArgumentError(
      `A query can have at most ${queryTermsMax} types and tags; got ${terms}`,
    )
  }
}

function checkItem(item: EventQueryItem): QueryTerms {
  if (typeof item !== 'object' || item === null) {
    throw new ArgumentError(
      `'match' must be { types, tags } or an array of such items; got ${describeValue(item)}`,
    )
  }
  checkOptions(item, ['types', 'tags'])
  const { types, tags } = item
  return {
    types: types === undefined ? undefined : checkTerms('types', 'A type', types),
    tags: tags === undefined ? [] : checkTerms('tags', 'A tag', tags),
  }
}

function checkTerms(name: string, what: string, texts: readonly string[]): Term[] {
  if (!Array.isArray(texts) || texts.length === 0) {
    throw new ArgumentError(
      `'${name}' of a query must be an array of at least one string; leave it out to match any`,
    )
  }
  return mapped(
    texts.length === 1 ? (texts as string[]) : [...new Set(texts as string[])],
    (text) => {
      checkLabel(what, text)
      return { text, bytes: bytesOfText(text) }
    },
  )
}

/** A checked query as the contract describes it. */
export function itemsOf({ items }: CheckedQuery): EventQueryItem[] {
  return items.map(({ types, tags }) => ({
    ...(types !== undefined && { types: types.map(({ text }) => text) }),
    ...(tags.length > 0 && { tags: tags.map(({ text }) => text) }),
  }))
}
