import type { Clock } from '../../../contract/clock.js'

/** One timer for many points in time: it fires at the earliest and is then set to the next. */
export class WakeTimer {
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #onWake: (dueMs: number) => void
  readonly #kind: 'background' | undefined
  #atMs: number | undefined
  #cancel: (() => void) | undefined

  /** `elapsedMs` is the monotonic time in which the points in time are given. */
  constructor(
    clock: Clock,
    elapsedMs: () => number,
    onWake: (dueMs: number) => void,
    kind?: 'background',
  ) {
    this.#kind = kind
    this.#clock = clock
    this.#elapsedMs = elapsedMs
    this.#onWake = onWake
  }

  /** Makes the timer fire at this time or earlier. */
  wakeAt(timeMs: number): void {
    if (timeMs === Infinity || (this.#atMs !== undefined && this.#atMs <= timeMs)) return
    this.stop()
    this.#atMs = timeMs
    const delayMs = Math.max(Math.ceil(timeMs - this.#elapsedMs()), 0)
    const wake = (): void => {
      this.stop()
      this.#onWake(timeMs)
    }
    this.#cancel = this.#clock.setTimer(wake, delayMs, this.#kind)
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#atMs = undefined
  }
}
