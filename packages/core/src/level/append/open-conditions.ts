/**
 * The `unless` conditions of accepted appends that have no ids yet. A later event that one of them forbids must not get
 * a lower id.
 */
import type { AppendPart } from '../../contract/append/append-part.js'

export class OpenConditions {
  /** Every event that a query forbids has one of these as its type or as a tag. */
  readonly #labels = new Set<string>()
  #forbidsAll = false

  add({ topic, unless }: AppendPart): void {
    if (unless === undefined) return
    const { selector, query } = unless
    // The appends of one topic keep their order anyway.
    if (selector.type === 'topic' && selector.topic === topic) return
    if (query === undefined) this.#forbidsAll = true
    for (const { types = [], tags } of query?.items ?? []) {
      if (tags.length > 0) this.#labels.add(tags[0]!.text)
      else for (const { text } of types) this.#labels.add(text)
    }
  }

  /** False if no condition forbids an event of the part. */
  mayForbid({ attributes }: AppendPart): boolean {
    if (this.#forbidsAll) return true
    if (this.#labels.size === 0 || attributes === undefined) return false
    const isNamed = (label?: string): boolean => label !== undefined && this.#labels.has(label)
    return attributes.some((ofEvent) => isNamed(ofEvent?.type) || ofEvent?.tags.some(isNamed))
  }

  clear(): void {
    this.#labels.clear()
    this.#forbidsAll = false
  }
}
