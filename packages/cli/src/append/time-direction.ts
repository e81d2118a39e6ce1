import type { EventOptions } from '@goethe/input'

/** Follows the times of an input, to tell which way it runs. */
export class TimeDirection {
  #last: bigint | undefined
  #rises = 0
  #falls = 0
  #hasTies = false

  add(time: bigint): void {
    if (time === this.#last) this.#hasTies = true
    else if (this.#last !== undefined && time > this.#last) this.#rises++
    else if (this.#last !== undefined) this.#falls++
    this.#last = time
  }

  /** How often the time has changed. */
  get steps(): number {
    return this.#rises + this.#falls
  }

  get mostlyFalls(): boolean {
    return this.#falls > this.#rises
  }

  /** A few rows may be out of place. A single step back shows no direction, because it may be such a row. */
  get isNewestFirst(): boolean {
    return this.#falls > Math.max(1, 3 * this.#rises)
  }

  /** Tells of an input that runs the other way than the options say, because its events end up reversed in the log. */
  notesOn(name: string, { sort = false, newestFirst = false }: EventOptions): string[] {
    const [rises, falls] = [this.#rises > 0, this.#falls > 0]
    if (!sort) {
      if (rises || !falls) return []
      return [
        `${name} has its newest event first. Each event keeps its time, but consumers get them in this order. With --newest-first, they get the oldest one first`,
      ]
    }
    if (!this.#hasTies || rises !== newestFirst || falls === newestFirst) return []
    return [
      newestFirst
        ? `${name} has its oldest event first, but --newest-first reverses events with the same time. To keep their order, pass --sort instead`
        : `${name} has its newest event first, but --sort keeps the order of events with the same time. To reverse those too, pass --newest-first`,
    ]
  }
}
