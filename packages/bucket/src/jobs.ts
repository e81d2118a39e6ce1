/** Repeats work in the background, and keeps what went wrong. So no failure stays unnoticed. */
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'

const retryMsMax = 30_000
const outageCodes = ['GOETHE_UNAVAILABLE', 'GOETHE_UNAUTHENTICATED']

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

  /**
   * Runs the work again and again, with `pauseMs` in between. Failures make a short pause longer. Rare work comes
   * sooner if the bucket did not let it in, because its error would outlast the outage by a whole pause.
   */
  repeat(name: string, pauseMs: number, work: () => Promise<void>, delayMs = pauseMs): void {
    if (this.#isStopped) return
    const run = (): void => {
      const retryMs = Math.max(pauseMs, 2 * delayMs)
      this.run(name, work).then(
        () => this.repeat(name, pauseMs, work),
        ({ code }: GoetheError) => {
          const longestMs = outageCodes.includes(code) ? retryMsMax : Math.max(pauseMs, retryMsMax)
          this.repeat(name, pauseMs, work, Math.min(retryMs, longestMs))
        },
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

  /** Drops the error of a job whose work another one has done. */
  forget(name: string): void {
    this.#errors.delete(name)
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
