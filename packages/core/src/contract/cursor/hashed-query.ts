/**
 * A query as a cursor stores it. A tag may name a person, and no redaction changes a cursor, so it stores only hashes
 * of tags.
 */
import { EventAttributes } from '../api/event-attributes.js'
import type { LogEvent } from '../api/log-event.js'
import { queryOfText, textOfQuery } from '../arguments/event-match.js'
import { type CheckedQuery, type QueryTerms, isMatch, queryOf } from '../arguments/event-query.js'
import { labelHash } from '../format/label-hash.js'
import { bytesOfText } from '../text/utf8.js'

const anyEvent: QueryTerms = { types: undefined, tags: [] }

export class HashedQuery {
  readonly text: string
  readonly #query: CheckedQuery | undefined
  #hash: string | undefined

  /** Takes the text that a cursor has stored. */
  constructor(text: string) {
    this.text = text
    this.#query = queryOfText(text)
  }

  static of(query: CheckedQuery | undefined): HashedQuery {
    const items = query?.items.map(({ types, tags }) => ({
      types,
      tags: tags.map((tag) => ({ ...tag, text: hashOf(tag.text) })),
    }))
    return new HashedQuery(textOfQuery(items && { items }))
  }

  /** The hash of its text. */
  get hash(): string {
    return (this.#hash ??= hashOf(this.text))
  }

  /** What a reader can search for: the query without its tags. */
  get wider(): CheckedQuery | undefined {
    const items = this.#items.map(({ types }) => ({ types, tags: [] }))
    return items.some(({ types }) => types === undefined) ? undefined : queryOf(items)
  }

  /** For each item, the hashes of the tags that an event must have. */
  get tagHashes(): string[][] {
    return this.#items.map(({ tags }) => tags.map(({ text }) => text))
  }

  /** Takes the result of `hashedLabels`. */
  matches(labels: EventAttributes): boolean {
    return this.#query === undefined || isMatch(this.#query, labels)
  }

  /** Whether each event that it matches also matches one of the others. */
  isWithin(others: readonly HashedQuery[]): boolean {
    return this.#items.every(({ types, tags }) =>
      (types ?? [undefined]).every((type) => {
        const hashes = tags.map(({ text }) => text)
        const minimalEvent = new EventAttributes(type?.text, hashes, undefined)
        return others.some((other) => other.matches(minimalEvent))
      }),
    )
  }

  get #items(): readonly QueryTerms[] {
    return this.#query?.items ?? [anyEvent]
  }
}

/** The type of an event, and the hashes of its tags. */
export function hashedLabels({ type, tags }: LogEvent): EventAttributes {
  return new EventAttributes(type, tags.map(hashOf), undefined)
}

function hashOf(tag: string): string {
  return labelHash('tag', bytesOfText(tag)).toString(16)
}
