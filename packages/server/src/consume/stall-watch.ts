/**
 * A frozen server may have a successor when it wakes. Its HTTP workers may have told that one which keys they handle,
 * while their takes still wait here. So after a stall, ordered events go out only once the log has confirmed its role.
 */
import type { Clock } from '@goethe/core'
import { elapsedMsOf } from '@goethe/core/contract'

const lookMs = 500

/** A longer time between two looks is a stall. */
const stallMs = 1000

export class StallWatch {
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #confirmRole: () => Promise<void>
  #lookedMs: number
  #stalls = 0
  /** How many of the stalls came before a confirmation began. */
  #confirmed = 0
  #stopTimer: (() => void) | undefined

  constructor(clock: Clock, confirmRole: () => Promise<void>) {
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#confirmRole = confirmRole
    this.#lookedMs = this.#elapsedMs()
  }

  /** True from a stall until `confirm`. Starts the watch; a time without it counts as a stall. */
  hasStalled(): boolean {
    this.#look()
    return this.#confirmed < this.#stalls
  }

  async confirm(): Promise<void> {
    const stalls = this.#stalls
    await this.#confirmRole()
    this.#confirmed = Math.max(this.#confirmed, stalls)
  }

  stop(): void {
    this.#stopTimer?.()
    this.#stopTimer = undefined
  }

  #look(): void {
    const nowMs = this.#elapsedMs()
    if (nowMs - this.#lookedMs > stallMs) this.#stalls++
    this.#lookedMs = nowMs
    this.#stopTimer ??= this.#clock.setTimer(this.#onTimer, lookMs, 'background')
  }

  readonly #onTimer = (): void => {
    this.#stopTimer = undefined
    this.#look()
  }
}
