/** The events that a commit has accepted so far, for the conditions of the next appends. */
import type { EventAttributes } from '../../contract/api/event-attributes.js'
import { isCopyWithin } from '../../contract/format/dead-letter-origin.js'
import { isMatch } from '../../contract/arguments/event-query.js'
import type { AppendPart, CheckedConflict } from '../../contract/append/append-part.js'

interface FreshEvent {
  readonly topic: string
  readonly attributes: EventAttributes | undefined
}

export class FreshEvents {
  readonly #all: FreshEvent[] = []
  readonly #byType = new Map<string, FreshEvent[]>()
  readonly #byTag = new Map<string, FreshEvent[]>()

  add({ topic, payloads, attributes }: AppendPart): void {
    for (let index = 0; index < payloads.length; index++) {
      const event = { topic, attributes: attributes?.[index] }
      this.#all.push(event)
      if (event.attributes === undefined) continue
      const { type, tags } = event.attributes
      if (type !== undefined) put(this.#byType, type, event)
      for (const tag of tags) put(this.#byTag, tag, event)
    }
  }

  /** Returns a conflicting event. */
  find({
    selector,
    query,
  }: CheckedConflict): { topic: string; type: string | undefined } | undefined {
    // A dead letter repeats the type and the tags of its original, so it does not count where its original is selected.
    const found = this.#candidates(query).find(
      ({ topic, attributes }) =>
        (selector.type === 'topic' ? selector.topic === topic : selector.matches(topic)) &&
        (query === undefined ||
          (isMatch(query, attributes) && !isCopyWithin(selector, { topic, attributes }))),
    )
    return found && { topic: found.topic, type: found.attributes?.type }
  }

  /** Includes every event that matches. Each item of a query has a tag or a type; only a large query has a `tree`. */
  #candidates(query: CheckedConflict['query']): FreshEvent[] {
    if (query === undefined || query.tree !== undefined) return this.#all
    return query.items.flatMap(({ types, tags }) => {
      const [tag] = tags
      if (tag !== undefined) return this.#byTag.get(tag.text) ?? []
      return (types ?? []).flatMap(({ text }) => this.#byType.get(text) ?? [])
    })
  }
}

function put(events: Map<string, FreshEvent[]>, label: string, event: FreshEvent): void {
  const known = events.get(label)
  if (known === undefined) events.set(label, [event])
  else known.push(event)
}
