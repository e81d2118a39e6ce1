/** Repeats work in the background, and keeps what went wrong. So no failure stays unnoticed. */
import { type Clock, type GoetheError, isGoetheError } from '@goethe/core'
import { bucketError } from './objects/bucket-error.js'

const retryMsMax = 30_000
/** An *outage* is a failure with one of these codes: the bucket is away, or refuses this log for now. */
const outageCodes = [
  'GOETHE_UNAVAILABLE',
  'GOETHE_UNAUTHENTICATED',
  'GOETHE_FORBIDDEN',
  'GOETHE_INVALID_STORE',
]

export class Jobs {
  /** Called when a job begins to fail, or fails in another way. */
  onError: (error: GoetheError) => void = () => undefined
  readonly #clock: Clock
  readonly #errors = new Map<string, GoetheError>()
  readonly #timers = new Map<string, () => void>()
  /** The jobs that wait for the end of an outage. */
  readonly #retries = new Map<string, () => void>()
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
      this.#retries.delete(name)
      const retryMs = Math.max(pauseMs, 2 * delayMs)
      this.run(name, work).then(
        () => this.repeat(name, pauseMs, work),
        (error: unknown) => {
          const longestMs = mayPass(error) ? retryMsMax : Math.max(pauseMs, retryMsMax)
          this.repeat(name, pauseMs, work, Math.min(retryMs, longestMs))
          if (mayPass(error)) this.#retries.set(name, () => this.repeat(name, pauseMs, work, 0))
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
      // GOETHE_WRITE_FAILED would tell listeners that the log takes no more appends.
      if (!this.#isStopped && isNews) this.onError(asGoetheError(cause, 'GOETHE_INTERNAL'))
      throw error
    }
  }

  /** Ends the backoff of the jobs that an outage has stopped. */
  retryNow(): void {
    for (const [name, retry] of this.#retries) {
      this.#timers.get(name)?.()
      retry()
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

/** True if the bucket may let a later attempt in, by itself or after an operator has changed a setting. */
export function mayPass(error: unknown): boolean {
  return isGoetheError(error) && outageCodes.includes(error.code)
}

export function asGoetheError(
  cause: unknown,
  code: GoetheError['code'] = 'GOETHE_WRITE_FAILED',
): GoetheError {
  if (isGoetheError(cause)) return cause
  const message = `The log could not be copied to or from its bucket: ${(cause as Error).message}`
  return bucketError(code, message, { cause })
}
