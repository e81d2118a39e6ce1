/**
 * Records when events arrived whose ids are ahead of the time. Ids only ascend, so after one append
 * with a clock that is a year ahead, all later ids are of next year, whatever the clock says. For
 * such events, this class notes at intervals which event was the last one.
 */

/** All events up to `id` had arrived by `time` (UNIX nanoseconds). */
export interface Arrival {
  id: bigint
  time: bigint
}

/**
 * Maximum number of notes. With this many, the age of an event is accurate to a few percent,
 * however old it is.
 */
const arrivalsMax = 256

/** Arrivals within this time share a note. */
const resolutionNs = 1_000_000_000n

export class ArrivalTimes {
  #arrivals: Arrival[]
  /** The time at which the last note was started. */
  #begunAt = 0n

  /** Continues with stored notes. */
  constructor(arrivals: readonly Arrival[] = []) {
    this.#arrivals = [...arrivals]
  }

  /** In ascending order. */
  get all(): readonly Arrival[] {
    return this.#arrivals
  }

  /**
   * Notes that the event `id`, the last one of the log, had arrived by `time`. Returns true if this
   * changes the notes.
   */
  note(id: bigint, time: bigint): boolean {
    const last = this.#arrivals.at(-1)
    if (last !== undefined && last.id >= id) return false
    if (last !== undefined && time - this.#begunAt < resolutionNs) {
      this.#arrivals[this.#arrivals.length - 1] = { id, time }
      return true
    }
    this.#begunAt = time
    this.#arrivals.push({ id, time })
    if (this.#arrivals.length > arrivalsMax) this.#arrivals.splice(this.#leastUseful(time), 1)
    return true
  }

  /** The last event that had arrived by `time`, as far as known; 0n if there is none. */
  lastBy(time: bigint): bigint {
    for (let at = this.#arrivals.length - 1; at >= 0; at--) {
      const arrival = this.#arrivals[at]!
      if (arrival.time <= time) return arrival.id
    }
    return 0n
  }

  /**
   * Finds the note whose removal changes the ages of events least: its events then count as
   * arriving at the time of the next note. The first and the last note stay.
   */
  #leastUseful(now: bigint): number {
    const ages = this.#arrivals.map(({ time }) => Number(now - time))
    let [least, index] = [Infinity, 0]
    for (let at = 1; at < ages.length - 1; at++) {
      const part = (ages[at - 1]! - ages[at + 1]!) / ages[at]!
      if (part < least) [least, index] = [part, at]
    }
    return index
  }

  /** Corrects the times, and drops notes that say no more than the ids themselves. */
  correct(timeOf: (time: bigint) => bigint): void {
    this.#begunAt = timeOf(this.#begunAt)
    this.#arrivals = this.#arrivals
      .map(({ id, time }) => ({ id, time: timeOf(time) }))
      .filter(({ id, time }) => id > time)
  }
}
