/** Notices an input that runs the other way than the options say, because its events then end up reversed in the log. */
export class TimeDirection {
  #last: bigint | undefined
  #rises = false
  #falls = false
  #repeats = false

  add(time: bigint): void {
    if (this.#last !== undefined) {
      this.#rises ||= time > this.#last
      this.#falls ||= time < this.#last
      this.#repeats ||= time === this.#last
    }
    this.#last = time
  }

  notesOn(
    name: string,
    { sort = false, newestFirst = false }: { sort?: boolean; newestFirst?: boolean },
  ): string[] {
    if (!sort) {
      if (this.#rises || !this.#falls) return []
      return [
        `${name} has its newest event first. Each event keeps its time, but consumers get them in this order. With --newest-first, they get the oldest one first`,
      ]
    }
    if (!this.#repeats || this.#rises !== newestFirst || this.#falls === newestFirst) return []
    return [
      newestFirst
        ? `${name} has its oldest event first, but --newest-first reverses events with the same time. To keep their order, pass --sort instead`
        : `${name} has its newest event first, but --sort keeps the order of events with the same time. To reverse those too, pass --newest-first`,
    ]
  }
}
