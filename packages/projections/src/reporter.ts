/**
 * Tells the log a projection's position and errors, so that the console, the command line and the metrics show it.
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
import { textOfError } from '@goethe/core/internal/consumer'
import type { CheckedProjection } from './projection-options.js'

/** Progress is reported at most this often, because each report is a write. */
const pauseMs = 1000

/** The log takes 35 seconds of silence for a stop. */
const heartbeatMs = 10_000

/** `close` waits for the last report, also if the server is gone. */
const timeoutMs = 5000

/** After these errors, the same report may succeed later. */
const transientCodes: readonly GoetheErrorCode[] = [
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
  readonly #id = crypto.getRandomValues(new Uint32Array(3)).join('-')
  /** Defined while the projection runs. */
  #endHeartbeats: (() => void) | undefined
  #isHeartbeatDue = false
  #hasUnsent = false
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

  /** The projection runs until `stopped`. */
  started(): void {
    const beat = (): void => {
      this.#endHeartbeats = this.#projection.clock.setTimer(beat, heartbeatMs, 'background')
      this.#isHeartbeatDue = true
      this.#sendSoon()
    }
    beat()
  }

  /** The projection has read its position, which says nothing about its state. */
  stands(lastId: bigint): void {
    if (lastId === this.#lastId) return
    this.#lastId = lastId
    this.#hasUnsent = true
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
    const reference = event && { topic: event.topic, id: event.id, sequence: event.sequence }
    this.#error = { message, attempts, event: reference }
    this.#hasUnsent = true
    this.#become(state)
    this.#sendSoon()
  }

  /** No further attempt follows by itself. */
  stopped(): void {
    if (this.#endHeartbeats !== undefined) this.#isHeartbeatDue = true
    this.#endHeartbeats?.()
    this.#endHeartbeats = undefined
    if (this.#state === 'retrying') this.#become('failed')
    this.flush()
  }

  /** Sends what has changed without the pause. */
  flush(): void {
    this.#isUrgent = this.#hasUnsent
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
    this.#hasUnsent = true
    this.#isUrgent = true
  }

  #sendSoon(): void {
    if (this.#isOver || this.#sending !== undefined) return
    const mustWait = this.#endPause !== undefined && (!this.#isUrgent || this.#hasFailed)
    if (this.#hasUnsent && !mustWait) this.#sendUnsent()
    else if (this.#isHeartbeatDue) this.#sendHeartbeat()
  }

  #sendHeartbeat(): void {
    const report = { version: this.#projection.version, state: this.#state }
    const goOn = (): void => {
      this.#sending = undefined
      this.#sendSoon()
    }
    this.#sending = this.#deliver(report, true).then(goOn, goOn)
  }

  #sendUnsent(): void {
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
    const { version, match } = this.#projection
    const error = this.#error
    const report = { version, match, lastId: this.#lastId, state: this.#state, error }
    this.#hasUnsent = false
    this.#isUrgent = false
    try {
      await this.#deliver(report, false)
      if (this.#error === error) this.#error = undefined
      this.#hasFailed = false
      return true
    } catch (failure) {
      this.#hasUnsent = true
      this.#hasFailed = true
      return transientCodes.some((code) => isGoetheError(failure, code))
    }
  }

  async #deliver(report: ProjectionReport, isHeartbeat: boolean): Promise<void> {
    const instance = { id: this.#id, isRunning: this.#endHeartbeats !== undefined, isHeartbeat }
    const signal = AbortSignal.timeout(timeoutMs)
    this.#isHeartbeatDue = false
    try {
      const { name } = this.#projection
      await this.#log.reportProjection(this.#topics, name, { instance, ...report }, { signal })
    } catch (failure) {
      // A program may have the permission to read, and no other.
      if (isGoetheError(failure, 'GOETHE_FORBIDDEN')) this.#isOver = true
      // `close` must not wait once more for a server that is gone.
      if (signal.aborted && this.#endHeartbeats === undefined) this.#isHeartbeatDue = false
      throw failure
    }
  }
}
