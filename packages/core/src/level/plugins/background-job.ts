/** Work that runs when it is due, never twice at a time, and again after a failure. */
import type { Clock } from '../../contract/clock.js'
import { GoetheError, isGoetheError } from '../../contract/errors.js'
import { doubledMs } from '../../contract/support/backoff.js'
import { jobRetryMsMax } from './tuning.js'

export interface JobContext {
  clock: Clock
  committer: { readonly failure: GoetheError | undefined }
  onError(error: GoetheError): void
}

/** Resolves with false if it could not finish. The job then tries again, and reports nothing. */
type Work = () => Promise<boolean | void>

const retryMsMin = 2000

export class BackgroundJob {
  readonly #context: JobContext
  readonly #work: Work
  #ended: Promise<void> | undefined
  #cancelTimer: (() => void) | undefined
  #isDue = false
  #isRunning = false
  #isClosed = false
  #retries = 0
  /** The message of the last failure, until a run finishes. */
  #reported: string | undefined

  constructor(context: JobContext, work: Work) {
    this.#context = context
    this.#work = work
  }

  get isPlanned(): boolean {
    return this.#cancelTimer !== undefined
  }

  get isRunning(): boolean {
    return this.#isRunning
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Runs the work now, or after the run in progress. */
  begin(): void {
    this.#isDue = true
    if (!this.#isRunning) this.#ended = this.#run()
  }

  /** Runs the work after a delay, unless a run is planned already. */
  beginIn(delayMs: number, { keepsProcess = false } = {}): void {
    if (this.#isClosed) return
    const begin = (): void => {
      this.#cancelTimer = undefined
      this.begin()
    }
    const kind = keepsProcess ? undefined : 'background'
    this.#cancelTimer ??= this.#context.clock.setTimer(begin, delayMs, kind)
  }

  /** Runs the work after a delay, instead of the run that is planned. */
  postpone(delayMs: number): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    this.beginIn(delayMs)
  }

  /** Drops the runs that have not begun. */
  cancel(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    this.#isDue = false
  }

  /** Resolves when the run in progress has ended. */
  async ended(): Promise<void> {
    await this.#ended
  }

  /** Begins no more runs, and resolves when the last one has ended. */
  close(): Promise<void> {
    this.#isClosed = true
    this.cancel()
    return this.ended()
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    while (this.#isDue && !this.#isClosed) {
      this.#isDue = false
      try {
        if ((await this.#work()) === false) this.#retry()
        else [this.#retries, this.#reported] = [0, undefined]
      } catch (cause) {
        this.#fail(isGoetheError(cause) ? cause : defectError(cause))
      }
    }
    this.#isRunning = false
  }

  #retry(): void {
    this.beginIn(doubledMs(this.#retries++, retryMsMin, jobRetryMsMax))
  }

  #fail(error: GoetheError): void {
    const { committer, onError } = this.#context
    this.cancel()
    // The committer reports its own failure. Neither it nor a closed store recovers.
    if (this.#isClosed || committer.failure !== undefined || error.code === 'GOETHE_CLOSED') return
    this.#retry()
    // A listener that throws must not stop the job.
    if (error.message !== this.#reported) void Promise.resolve(error).then(onError)
    this.#reported = error.message
  }
}

/** Not GOETHE_WRITE_FAILED, which tells listeners that the log takes no more appends. */
function defectError(cause: unknown): GoetheError {
  const message = `A background job failed, and the log will try it again: ${String(cause)}`
  return new GoetheError('GOETHE_INTERNAL', message, { cause })
}
