/**
 * Tells the log how a projection stands, so that the console, the command line and the metrics show it.
 * The projection never waits for a report and never fails by one.
 */
import {
  type BasicLogApi,
  type GoetheErrorCode,
  type LogEvent,
  type ProjectionReport,
  type ProjectionState,
  type ReadTopics,
  isGoetheError,
} from '@goethe/core'
import { textOfError } from '@goethe/core/contract'
import type { CheckedProjection } from './projection-options.js'

/** Progress is reported at most this often, because each report is a write. */
const pauseMs = 1000

/** `close` waits for the last report, also if the server is gone. */
const timeoutMs = 5000

/** After these errors, the same report may succeed later. */
const passing: readonly GoetheErrorCode[] = [
  'GOETHE_ABORTED',
  'GOETHE_CANCELLED',
  'GOETHE_DEADLINE',
  'GOETHE_NOT_LEADER',
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_UNAVAILABLE',
]

type Reported = Pick<CheckedProjection<unknown>, 'version' | 'match' | 'clock'> & { name: string }

export class Reporter {
  readonly #log: BasicLogApi
  readonly #topics: ReadTopics
  readonly #projection: Reported
  /** Undefined until the projection has read its database. */
  #lastId: bigint | undefined
  #state: ProjectionState = 'ok'
  /** The error that the log does not know yet. */
  #error: ProjectionReport['error']
  #hasNews = false
  #isUrgent = false
  #hasFailed = false
  #isOver = false
  #sending: Promise<void> | undefined
  #endPause: (() => void) | undefined

  constructor(log: BasicLogApi, topics: ReadTopics, projection: Reported) {
    this.#log = log
    this.#topics = topics
    this.#projection = projection
  }

  /** The projection has read its position, which says nothing about its state. */
  stands(lastId: bigint): void {
    if (lastId === this.#lastId) return
    this.#lastId = lastId
    this.#hasNews = true
  }

  /** An attempt has worked. */
  applied(lastId: bigint): void {
    this.stands(lastId)
    this.#become('ok')
    this.#sendSoon()
  }

  /** `events` are those of the failed transaction. With 0 attempts, the projection goes on. */
  failed(error: unknown, attempts: number, events: readonly LogEvent[], state = this.#state): void {
    // A newer version has taken over, and reports for itself.
    if (isGoetheError(error, 'GOETHE_FENCED')) return
    const [event] = events.length === 1 ? events : []
    // The log could not tell whether the message quotes an event that is redacted by now.
    const message =
      events.length > 1 ? `One of ${events.length} events has failed` : (textOfError(error) ?? '')
    const place = event && { topic: event.topic, id: event.id, sequence: event.sequence }
    this.#error = { message, attempts, event: place }
    this.#hasNews = true
    this.#become(state)
    this.#sendSoon()
  }

  /** No further attempt follows by itself. */
  stopped(): void {
    if (this.#state === 'retrying') this.#become('failed')
    this.flush()
  }

  /** Sends the news without the pause. */
  flush(): void {
    this.#isUrgent = this.#hasNews
    this.#sendSoon()
  }

  async close(): Promise<void> {
    this.stopped()
    while (this.#sending !== undefined) await this.#sending
    this.#isOver = true
    this.#endPause?.()
  }

  #become(state: ProjectionState): void {
    if (state === this.#state) return
    this.#state = state
    this.#hasNews = true
    this.#isUrgent = true
  }

  #sendSoon(): void {
    if (!this.#hasNews || this.#isOver || this.#sending !== undefined) return
    if (this.#endPause !== undefined && (!this.#isUrgent || this.#hasFailed)) return
    this.#endPause?.()
    this.#sending = this.#send().then((goesOn) => {
      this.#sending = undefined
      const endPause = (): void => {
        this.#endPause = undefined
        if (goesOn) this.#sendSoon()
      }
      this.#endPause = this.#projection.clock.setTimer(endPause, pauseMs, 'background')
      this.#sendSoon()
    })
  }

  /** Resolves with false if it makes no sense to repeat the report. */
  async #send(): Promise<boolean> {
    const { name, version, match } = this.#projection
    const error = this.#error
    const report = { version, match, lastId: this.#lastId, state: this.#state, error }
    this.#hasNews = false
    this.#isUrgent = false
    try {
      const signal = AbortSignal.timeout(timeoutMs)
      await this.#log.reportProjection(this.#topics, name, report, { signal })
      if (this.#error === error) this.#error = undefined
      this.#hasFailed = false
      return true
    } catch (failure) {
      this.#hasNews = true
      this.#hasFailed = true
      // A program may have the right to read, and no other.
      if (isGoetheError(failure, 'GOETHE_FORBIDDEN')) this.#isOver = true
      return passing.some((code) => isGoetheError(failure, code))
    }
  }
}
