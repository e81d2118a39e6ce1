/** Counts the calls that have failed in a row, and spaces the calls out once that looks like an outage. */
import { startWait } from '../api/wait.js'
import type { BatchSettings } from './batch-settings.js'

/** So many failed calls in a row look like an outage. One bad event in the largest batch causes at most 15. */
export const outageCalls = 32

export class CallPacer {
  /** How many calls have failed since the last response. */
  failedCalls = 0
  /** How many calls have shown that the handler's service is up. */
  responses = 0
  isStopped = false
  readonly #settings: BatchSettings
  /** The functions that end the present pauses. */
  readonly #pauses = new Set<() => void>()

  constructor(settings: BatchSettings) {
    this.#settings = settings
  }

  get isOutage(): boolean {
    return this.failedCalls >= outageCalls
  }

  /** True if the next call must wait. */
  get isPausing(): boolean {
    return this.isOutage && !this.isStopped && this.#settings.outagePauseMs > 0
  }

  noteResponse(): void {
    this.failedCalls = 0
    this.responses++
  }

  noteFailure(): void {
    this.failedCalls++
  }

  /** Ends the pauses for good. */
  stop(): void {
    this.isStopped = true
    for (const end of this.#pauses) end()
  }

  pause(): Promise<void> {
    const { clock, outagePauseMs, warnOfPauses } = this.#settings
    const { ended, end } = startWait(clock, outagePauseMs)
    this.#pauses.add(end)
    void ended.then(() => this.#pauses.delete(end))
    // The program may close the worker when it gets the warning.
    warnOfPauses()
    return ended
  }
}
