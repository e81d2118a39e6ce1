import { type ListedEvent, byTime } from './listed-event.js'

/**
 * Groups events that are out of order by the hashes of their index lists. Each list is sorted by time when it is
 * needed.
 */
export class EventLists {
  readonly #lists = new Map<number, ListedEvent[]>()
  readonly #unsorted = new Set<number>()

  add(event: ListedEvent): void {
    for (let at = 0; at < event.lists.length; at++) {
      // V8 needs no allocation for a signed number.
      const hash = event.lists[at]! | 0
      const list = this.#lists.get(hash)
      if (list === undefined) this.#lists.set(hash, [event])
      else if (byTime(list[list.push(event) - 2]!, event) > 0) this.#unsorted.add(hash)
    }
  }

  /** `add` may append to the result, even out of order. But the events that it has now keep their indexes. */
  get(hash: number): readonly ListedEvent[] {
    const list = this.#lists.get(hash | 0) ?? []
    if (!this.#unsorted.delete(hash | 0)) return list
    const sorted = list.toSorted(byTime)
    this.#lists.set(hash | 0, sorted)
    return sorted
  }

  /** In ascending order. */
  hashes(): Uint32Array {
    return Uint32Array.from(this.#lists.keys()).sort()
  }
}
