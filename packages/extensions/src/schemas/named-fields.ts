/** Remembers which fields one kind of warning has named, so that it names each field of a type once. */

/** The keys of a record are fields too, so a type can have any number of them. */
const namedFieldsMax = 100
const nameLengthMax = 100

export class NamedFields {
  readonly #byType = new Map<string, Set<string>>()

  /** True once a warning has said that it names no more fields of this type. */
  isFull(type: string): boolean {
    return (this.#byType.get(type)?.size ?? 0) > namedFieldsMax
  }

  /** Returns the words for the fields that no warning has named yet. */
  add(type: string, fields: readonly string[]): string[] {
    const named = this.#byType.get(type) ?? new Set<string>()
    this.#byType.set(type, named)
    const words: string[] = []
    for (const field of fields) {
      if (this.isFull(type)) break
      const name = JSON.stringify(field.slice(0, nameLengthMax)).slice(1, -1)
      if (named.has(name)) continue
      named.add(name)
      words.push(this.isFull(type) ? 'more fields (no warning will name them)' : name)
    }
    return words
  }
}
