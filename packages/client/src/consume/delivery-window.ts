/**
 * Decides how many deliveries a consumer instance requests: those that the program waits for, and some to prefetch. The
 * faster the program handles events, the more it prefetches.
 */
export class DeliveryWindow {
  /** False if the instance requests only the deliveries that the program waits for. */
  prefetches = true
  readonly #max: number
  #size = 1
  /** Deliveries requested on this stream that have not arrived yet. */
  #credit = 0

  constructor(max: number) {
    this.#max = max
  }

  /** Doubles the window, because the program handles deliveries faster than they arrive. */
  grow(): void {
    this.#size = Math.min(this.#size * 2, this.#max)
  }

  /** Resets the window, because the program did not take prefetched deliveries in time. */
  shrink(): void {
    this.#size = 1
  }

  /** Records that a requested delivery has arrived. */
  received(): void {
    if (this.#credit > 0) this.#credit--
  }

  /**
   * Returns how many deliveries to request now, given the prefetched ones and those that the
   * program waits for.
   */
  ask(prefetched: number, awaited: number): number {
    const expected = prefetched + this.#credit
    const size = this.prefetches ? this.#size : 0
    if (expected > size / 2 && expected >= awaited) return 0
    const wanted = Math.max(size, awaited) - expected
    if (wanted <= 0) return 0
    this.#credit += wanted
    return wanted
  }

  /**
   * Returns how many deliveries to request on a new stream, because requests on the old one are
   * lost.
   */
  askAgain(prefetched: number, awaited: number): number {
    this.#credit = Math.max(awaited, prefetched === 0 && this.prefetches ? 1 : 0)
    return this.#credit
  }

  /** Drops the outstanding requests, because no more deliveries will arrive. */
  close(): void {
    this.#credit = 0
  }
}
