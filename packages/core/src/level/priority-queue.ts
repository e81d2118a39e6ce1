/** A binary heap, smallest item first. */
export class PriorityQueue<Item> {
  readonly #orderOf: (item: Item) => number | bigint
  /** Heap order: no parent is larger than its children. */
  #items: Item[] = []

  /** `orderOf` returns the number by which items are compared. */
  constructor(orderOf: (item: Item) => number | bigint) {
    this.#orderOf = orderOf
  }

  get size(): number {
    return this.#items.length
  }

  /** The smallest item, which stays in the queue. */
  get first(): Item | undefined {
    return this.#items[0]
  }

  /** A copy of the items, in no order. */
  toArray(): Item[] {
    return [...this.#items]
  }

  add(item: Item): void {
    const items = this.#items
    const order = this.#orderOf(item)
    let index = items.push(item) - 1
    while (index > 0) {
      const parent = (index - 1) >> 1
      if (order >= this.#orderOf(items[parent]!)) break
      items[index] = items[parent]!
      index = parent
    }
    items[index] = item
  }

  /** Removes and returns the smallest item. */
  take(): Item | undefined {
    const items = this.#items
    const first = items[0]
    const last = items.pop()
    if (last === undefined || items.length === 0) return first
    const order = this.#orderOf(last)
    let index = 0
    for (;;) {
      let child = index * 2 + 1
      if (child >= items.length) break
      if (
        child + 1 < items.length &&
        this.#orderOf(items[child + 1]!) < this.#orderOf(items[child]!)
      ) {
        child++
      }
      if (order <= this.#orderOf(items[child]!)) break
      items[index] = items[child]!
      index = child
    }
    items[index] = last
    return first
  }

  clear(): void {
    this.#items = []
  }
}
