/** Work that runs when it is due, never twice at a time, and again after a failure. */
import { clearTimeout, setTimeout } from 'node:timers'

const retryMsMin = 1000
const retryMsMax = 60_000

export class BackgroundJob {
  readonly #work: () => Promise<unknown>
  readonly #signal: AbortSignal
  #running: Promise<void> | undefined
  #timer: NodeJS.Timeout | undefined
  #isDue = false
  #retryMs = retryMsMin

  /** No run begins once the signal has aborted. */
  constructor(signal: AbortSignal, work: () => Promise<unknown>) {
    this.#signal = signal
    this.#work = work
  }

  /** Runs the work now, or after the run in progress. */
  begin(): void {
    this.#isDue = true
    this.#running ??= this.#run()
  }

  /** Runs the work after a delay, unless a run is planned already. */
  beginIn(delayMs: number): void {
    const begin = (): void => {
      this.#timer = undefined
      this.begin()
    }
    if (!this.#signal.aborted) this.#timer ??= setTimeout(begin, delayMs).unref()
  }

  /** Begins the delay of a planned run again. */
  postpone(): void {
    this.#timer?.refresh()
  }

  /** Resolves when the last run has ended. The signal must have aborted. */
  async ended(): Promise<void> {
    clearTimeout(this.#timer)
    await this.#running
  }

  async #run(): Promise<void> {
    await Promise.resolve()
    while (this.#isDue && !this.#signal.aborted) {
      this.#isDue = false
      try {
        await this.#work()
        this.#retryMs = retryMsMin
      } catch {
        // If the disk is broken, the next write reports it.
        this.beginIn(this.#retryMs)
        this.#retryMs = Math.min(2 * this.#retryMs, retryMsMax)
      }
    }
    this.#running = undefined
  }
}
