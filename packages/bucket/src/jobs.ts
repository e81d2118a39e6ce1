/** Repeats work in the background, and keeps what went wrong. So no failure stays unnoticed. */
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'

const retryMsMax = 30_000

export class Jobs {
  /** Called when a job begins to fail, or fails in another way. */
  onError: (error: GoetheError) => void = () => undefined
  readonly #clock: Clock
  readonly #errors = new Map<string, GoetheError>()
  readonly #timers = new Map<string, () => void>()
  #isStopped = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get error(): GoetheError | undefined {
    return this.#errors.values().next().value
  }

  /** Runs the work again and again, with `pauseMs` in between. Failures make the pause longer. */
  repeat(name: string, pauseMs: number, work: () => Promise<void>, delayMs = pauseMs): void {
    if (this.#isStopped) return
    const run = (): void => {
      const retryMs = Math.max(pauseMs, Math.min(2 * delayMs, retryMsMax))
      this.run(name, work).then(
        () => this.repeat(name, pauseMs, work),
        () => this.repeat(name, pauseMs, work, retryMs),
      )
    }
    this.#timers.set(name, this.#clock.setTimer(run, delayMs, 'background'))
  }

  /** Runs the work once. Its error stays until work of that name succeeds. */
  async run(name: string, work: () => Promise<void>): Promise<void> {
    try {
      await work()
      this.#errors.delete(name)
    } catch (cause) {
      const error = asGoetheError(cause)
      const isNews = ![...this.#errors.values()].some(({ code }) => code === error.code)
      if (!this.#isStopped) this.#errors.set(name, error)
      if (!this.#isStopped && isNews) this.onError(error)
      throw error
    }
  }

  stop(): void {
    this.#isStopped = true
    for (const cancel of this.#timers.values()) cancel()
  }
}

export function asGoetheError(cause: unknown): GoetheError {
  if (isGoetheError(cause)) return cause
  const message = `The log could not be copied to or from its bucket: ${(cause as Error).message}`
  return new GoetheError('GOETHE_WRITE_FAILED', message, { cause })
}
