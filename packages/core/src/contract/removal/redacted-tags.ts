/**
 * Refuses a redaction without `keepTags` that would take tags of which its caller may not have thought, such as the
 * course of a student's booking, or the other account of a transfer. The rules that rest on them would lapse for good,
 * and only the caller knows which are personal.
 */
import type { CheckedQuery } from '../arguments/event-query.js'
import { ArgumentError } from '../errors.js'
import type { Redactor } from '../format/redaction-mark.js'

/** A longer list would help nobody. */
const namesMax = 10

export class RedactedTags {
  readonly #matched: ReadonlySet<string>
  readonly #others = new Set<string>()
  /** A tag without a colon may itself be personal data, which no error must print. */
  #hasUnnamed = false

  constructor(query: CheckedQuery | undefined) {
    const items = query?.items ?? []
    this.#matched = new Set(items.flatMap(({ tags }) => tags.map(({ text }) => text)))
  }

  /** Returns a redactor that also notes the tags of the events that it changes. */
  watch(redact: Redactor): Redactor {
    return (event) => {
      const redacted = redact(event)
      // The second redaction of an event is meant for the tags that the first one has kept.
      if (redacted === undefined || event.redacted !== undefined) return redacted
      for (const tag of event.tags) {
        if (this.#matched.has(tag)) continue
        const colon = tag.indexOf(':')
        if (colon <= 0) this.#hasUnnamed = true
        else if (this.#others.size < namesMax) this.#others.add(tag.slice(0, colon))
      }
      return redacted
    }
  }

  /** Throws ArgumentError if a watched redactor has met other tags than those of the query. */
  check(): void {
    const kinds = []
    if (this.#others.size > 0)
      kinds.push(`other tags named '${[...this.#others].sort().join("', '")}'`)
    if (this.#hasUnnamed) kinds.push('tags without a colon')
    if (kinds.length === 0) return
    throw new ArgumentError(
      `This redaction would also remove ${kinds.join(' and ')}, by which rules may find the events. ` +
        "List those that must stay in 'keepTags' (--keep-tag), which also keeps matched tags with these names, or pass keepTags: [] (--keep-no-tags)",
    )
  }
}
