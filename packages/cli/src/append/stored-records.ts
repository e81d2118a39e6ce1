/** Computes the --skip that continues an append. That option also counts the records that --skip-bad-rows has left out. */
export class StoredRecords {
  readonly #appended: { readonly count: number }
  /** The records before the last stored event that have become no event of this command. */
  #passed: number
  #added = 0
  /** For each later record that is left out, the number of events before it. */
  readonly #gaps: { readonly after: number; size: number }[] = []

  constructor(skip: number, appended: { readonly count: number }) {
    this.#passed = skip
    this.#appended = appended
  }

  /** How many records precede the last stored event, without the stored events. */
  get passed(): number {
    this.#settle()
    return this.#passed
  }

  addEvent(): void {
    this.#added++
  }

  addGap(): void {
    const last = this.#gaps.at(-1)
    if (last?.after === this.#added) last.size++
    else this.#gaps.push({ after: this.#added, size: 1 })
    this.#settle()
  }

  #settle(): void {
    while (this.#gaps.length > 0 && this.#gaps[0]!.after < this.#appended.count) {
      this.#passed += this.#gaps.shift()!.size
    }
  }
}
