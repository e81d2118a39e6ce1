/**
 * A connect that waits keeps the process alive, also on a socket without a reference. Behind a firewall that drops
 * packets, the connects of a process overlap, so a finished program would never end. Therefore all of them leave a
 * common gap now and then. They have sent nothing yet, and begin again after it.
 */
import type { Clock } from '@goethe/core'

/** The longest time without a gap, and so the longest time that a connect may take. */
export const connectingMsMax = 4000

/** Node.js needs one turn of its event loop to see that nothing is left to do. */
export const gapMs = 50

export class ConnectGaps {
  readonly #clock: Clock
  readonly #connects = new Set<() => void>()
  #cancelNext: (() => void) | undefined
  #gap: Promise<void> | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Resolves at the end of the gap. Undefined outside of one. */
  get gap(): Promise<void> | undefined {
    return this.#gap
  }

  /** Notes a connect. A gap calls `interrupt`, which must end it. Call the result when the connect has ended. */
  add(interrupt: () => void): () => void {
    if (this.#connects.size === 0)
      this.#cancelNext = this.#clock.setTimer(() => this.#begin(), connectingMsMax, 'background')
    this.#connects.add(interrupt)
    return () => {
      if (this.#connects.delete(interrupt) && this.#connects.size === 0) this.#cancelNext?.()
    }
  }

  #begin(): void {
    this.#gap = new Promise((resolve) => {
      const end = (): void => {
        this.#gap = undefined
        resolve()
      }
      this.#clock.setTimer(end, gapMs, 'background')
    })
    const connects = [...this.#connects]
    this.#connects.clear()
    for (const interrupt of connects) interrupt()
  }
}
