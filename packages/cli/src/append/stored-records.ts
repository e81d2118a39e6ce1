/**
 * Computes the --skip and the --left-out with which a failed `goethe append` can continue. The reading is ahead of the
 * stored events, so this remembers where the number of bad rows changed until the appends have come that far.
 */

/** What precedes an event in the input. */
export interface Passed {
  /** The records that this command has skipped, without the bad rows among them. */
  readonly records: number
  /** The bad rows. */
  readonly leftOut: number
}

export class StoredRecords {
  readonly #appended: { readonly count: number }
  #stored: Passed
  #records: number
  #added = 0
  /** The later events that follow a bad row. `after` is the number of events before each. */
  readonly #marks: (Passed & { readonly after: number })[] = []

  constructor(start: Passed, appended: { readonly count: number }) {
    this.#stored = start
    this.#records = start.records
    this.#appended = appended
  }

  /** What precedes the last stored event. */
  get passed(): Passed {
    this.#settle()
    return this.#stored
  }

  /** `leftOut` is the number of bad rows so far. */
  addEvent(leftOut: number): void {
    const last = this.#marks.at(-1) ?? this.#stored
    if (leftOut !== last.leftOut) {
      this.#settle()
      this.#marks.push({ after: this.#added, records: this.#records, leftOut })
    }
    this.#added++
  }

  /** Call this for a skipped record that is a bad row, because the next command counts it in --left-out. */
  removeSkipped(): void {
    this.#records--
  }

  #settle(): void {
    while (this.#marks.length > 0 && this.#marks[0]!.after < this.#appended.count) {
      this.#stored = this.#marks.shift()!
    }
  }
}
