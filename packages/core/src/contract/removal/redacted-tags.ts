/** Warns if a redaction takes tags of which its caller may not have thought, such as the course of a student's booking. */
import type { RedactOptions } from '../api/upkeep-api.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import type { Redactor } from '../format/redaction-mark.js'
import { warnOnce, warningText } from '../warnings/warn.js'

const code = 'GOETHE_REDACTED_TAGS'

/** A longer list would help nobody. */
const namesMax = 10

export class RedactedTags {
  readonly #matched: ReadonlySet<string>
  readonly #others = new Set<string>()

  constructor({ items }: CheckedQuery) {
    this.#matched = new Set(items.flatMap(({ tags }) => tags.map(({ text }) => nameOf(text))))
  }

  /** Returns a redactor that also notes the tags of the events that it changes. */
  watch(redact: Redactor): Redactor {
    return (event) => {
      const redacted = redact(event)
      // The second redaction of an event is meant for the tags that the first one has kept.
      if (redacted === undefined || event.redacted !== undefined) return redacted
      for (const name of event.tags.map(nameOf))
        if (name !== '' && !this.#matched.has(name) && this.#others.size < namesMax)
          this.#others.add(name)
      return redacted
    }
  }

  get warnings(): string[] {
    if (this.#others.size === 0) return []
    const message =
      `This redaction also removes the tags named '${[...this.#others].sort().join("', '")}', so rules no longer ` +
      "find the events by them. List those that rules need in 'keepTags' (--keep-tag), or pass keepTags: []"
    return [warningText(code, message)]
  }
}

/** Gives the warnings of an engine or a server to the caller of `redact`. */
export function warnOfRedaction(
  log: object,
  { keepTags, onWarning }: RedactOptions,
  warnings: readonly string[],
): void {
  const report = warnOnce(onWarning, onWarning ?? log)
  // A caller with `keepTags` has made a choice. A server cannot tell an empty list from none.
  for (const text of warnings) if (keepTags === undefined || !text.includes(code)) report(text)
}

/** Empty for a tag without a colon. Such a tag may itself be personal data, which no warning must print. */
function nameOf(tag: string): string {
  return tag.slice(0, Math.max(tag.indexOf(':'), 0))
}
