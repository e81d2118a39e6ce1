import { startWait } from '../../contract/api/wait.js'
import { type Clock, elapsedMsOf } from '../../contract/clock.js'

/** A step seems very long if the process was stopped or the disk hung. An erasure must not wait as long again. */
const stepPauseMsMax = 10_000

/** So many readings take about a millisecond, which is the coarsest resolution of a browser's clock. */
const clockReadingsMax = 10_000

/** Background work pauses after each step for as long as it took, so that the store has time for its own work. */
export class StepPauses {
  readonly #kind: 'background' | undefined
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  #endPause: (() => void) | undefined
  #isEnded = false
  #skips = 0

  /** A pause of the kind 'background' does not keep the process running. Calls may wait for the other kind. */
  constructor(clock: Clock, kind?: 'background') {
    this.#kind = kind
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
  }

  async run<Result>(step: () => Promise<Result>): Promise<Result> {
    const begunMs = this.#elapsedMs()
    const skips = this.#skips
    const result = await step()
    if (this.#skips > skips) return result
    await this.pause(Math.min(Math.floor(this.#elapsedMs() - begunMs), stepPauseMsMax))
    return result
  }

  /** Ends the current pause, or leaves out the one after the current step. */
  skip(): void {
    this.#skips++
    this.#endPause?.()
  }

  /** Ends the current pause, and leaves out later ones. */
  end(): void {
    this.#isEnded = true
    this.#endPause?.()
  }

  async pause(pauseMs: number): Promise<void> {
    if (pauseMs <= 0 || this.#isEnded) return
    // A step seems long if a test has moved its clock meanwhile. That test may now wait for a call instead of moving it again.
    if (this.#kind !== 'background' && this.#standsStill()) return
    const { ended, end } = startWait(this.#clock, pauseMs, undefined, this.#kind)
    this.#endPause = end
    await ended
  }

  /** A real clock moves while this code runs, but a manual one and fake timers do not. */
  #standsStill(): boolean {
    const firstMs = this.#elapsedMs()
    for (let count = 0; count < clockReadingsMax; count++)
      if (this.#elapsedMs() !== firstMs) return false
    return true
  }
}
