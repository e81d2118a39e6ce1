/**
 * A map with ascending numbers as keys, for entries with a short life. A `Map` would allocate a new
 * table again and again, and each old table keeps its entries alive until the next full garbage
 * collection; that took half of the time of a fast consumer. This map clears the entries that it
 * deletes.
 */
interface Page<Value> {
  readonly values: (Value | undefined)[]
  used: number
}

/** Numbers in one page: limits the space that one long-lived entry occupies. */
const pageSize = 64

export class NumberMap<Value extends object> {
  readonly #pages = new Map<number, Page<Value>>()
  #size = 0
  // The last used page, which is usually the next one, too.
  #lastIndex = -1
  #last: Page<Value> | undefined

  get size(): number {
    return this.#size
  }

  get(number: number): Value | undefined {
    return this.#page(Math.floor(number / pageSize))?.values[number % pageSize]
  }

  set(number: number, value: Value): void {
    const index = Math.floor(number / pageSize)
    const page = this.#page(index) ?? this.#addPage(index)
    const at = number % pageSize
    if (page.values[at] === undefined) {
      page.used++
      this.#size++
    }
    page.values[at] = value
  }

  /** Returns false if there was no such entry. */
  delete(number: number): boolean {
    const index = Math.floor(number / pageSize)
    const page = this.#page(index)
    const at = number % pageSize
    if (page?.values[at] === undefined) return false
    page.values[at] = undefined
    this.#size--
    if (--page.used === 0) {
      this.#pages.delete(index)
      this.#lastIndex = -1
      this.#last = undefined
    }
    return true
  }

  clear(): void {
    for (const { values } of this.#pages.values()) values.fill(undefined)
    this.#pages.clear()
    this.#size = 0
    this.#lastIndex = -1
    this.#last = undefined
  }

  /** Entries in the order of their numbers, if they were set in that order. */
  *entries(): Generator<[number: number, value: Value], void, undefined> {
    for (const [index, { values }] of this.#pages) {
      for (const [at, value] of values.entries()) {
        if (value !== undefined) yield [index * pageSize + at, value]
      }
    }
  }

  *values(): Generator<Value, void, undefined> {
    for (const [, value] of this.entries()) yield value
  }

  #page(index: number): Page<Value> | undefined {
    if (index === this.#lastIndex) return this.#last
    const page = this.#pages.get(index)
    if (page === undefined) return undefined
    this.#lastIndex = index
    this.#last = page
    return page
  }

  #addPage(index: number): Page<Value> {
    const page = { values: new Array<Value | undefined>(pageSize).fill(undefined), used: 0 }
    this.#pages.set(index, page)
    this.#lastIndex = index
    this.#last = page
    return page
  }
}
