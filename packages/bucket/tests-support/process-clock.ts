/** The clock of one process in a test. Its pauses move the time of all processes, so that the others' timers fire. */
import type { Clock } from '@goethe/core'
import type { ManualClock } from '@goethe/core/testing'
import { setImmediate as nextTurn } from 'node:timers/promises'

export class ProcessClock implements Clock {
  /** How far this clock is ahead. */
  offsetMs = 0
  /** A timer in the foreground counts as a pause up to this delay. Longer ones wait for the time. */
  pauseMsMax = 5000
  readonly #time: ManualClock
  /** The timers that have come due while the process is frozen. */
  #overdue: Set<() => void> | undefined

  constructor(time: ManualClock) {
    this.#time = time
  }

  now(): bigint {
    return this.#time.now() + BigInt(this.offsetMs) * 1_000_000n
  }

  elapsedMs(): number {
    return this.#time.elapsedMs()
  }

  setTimer(callback: () => void, delayMs: number, kind?: 'background'): () => void {
    if (kind === undefined && delayMs <= this.pauseMsMax) {
      const soon = setImmediate(() => {
        // The wait of `close` for an erasure ends at once, because that cannot end without the bucket.
        if (delayMs < 5000) this.#time.advance(delayMs)
        callback()
      })
      return () => clearImmediate(soon)
    }
    const fire = (): void => void (this.#overdue ? this.#overdue.add(fire) : callback())
    const cancel = this.#time.setTimer(fire, delayMs)
    return () => {
      cancel()
      this.#overdue?.delete(fire)
    }
  }

  /** Stops the work of the process in the background. */
  freeze(): void {
    this.#overdue ??= new Set()
  }

  /** The overdue timers fire when the time next moves, so a call of the program may come before them. */
  thaw(): void {
    for (const fire of this.#overdue ?? []) this.#time.setTimer(fire, 0)
    this.#overdue = undefined
  }
}

/** Moves the time in steps, so that repeated work runs again and again. */
export async function pass(time: ManualClock, ms: number, stepMs = 500): Promise<void> {
  for (let left = ms; left > 0; left -= stepMs) {
    time.advance(Math.min(stepMs, left))
    await nextTurn()
  }
}
