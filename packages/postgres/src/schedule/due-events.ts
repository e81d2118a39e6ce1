/**
 * Decides when this process appends due events. Its own appends and the watcher's polls tell it when the first one is due,
 * at no cost. Without those, it asks the database now and then, which is called a look. A run appends the events that are
 * due at its start; see due-steps.ts. Its timers do not keep the process alive.
 */
import { elapsedMsOf, isGoetheError } from '@goethe/core/internal/basics'
import { reportFailure } from '../background-failures.js'
import type { LogContext } from '../context.js'
import { dueFirstLookMs, dueLookMsMax } from '../limits.js'
import { DueSteps } from './due-steps.js'

export class DueEvents {
  readonly #context: LogContext
  readonly #steps: DueSteps
  readonly #elapsedMs: () => number
  /** Waits on the log's clock for the first event that this process knows of. */
  #alarm: { readonly atMs: number; cancel(): void } | undefined
  #cancelLook: (() => void) | undefined
  /** The delay of the planned look, and that of the one after it. */
  #lookMs = 0
  #pauseMs = 0
  /** True after a refusal, as in a process that may only read. It then tries again only with its next look. */
  #wasRefused = false
  /** The run that has not begun yet. */
  #next: Promise<void> | undefined
  /** True if the program has asked for that run. */
  #isNextAsked = false
  /** Resolves when all runs so far have ended. */
  #ended: Promise<unknown> = Promise.resolve()

  constructor(context: LogContext) {
    this.#context = context
    this.#steps = new DueSteps(context)
    this.#elapsedMs = elapsedMsOf(context.clock)
    this.#lookAfter(dueFirstLookMs, dueLookMsMax)
    context.lifecycle.onClose(() => {
      this.#alarm?.cancel()
      this.#cancelLook?.()
      return this.#ended
    })
  }

  /** For `appendDue`. Resolves when the events are appended that are due now. */
  append(): Promise<void> {
    this.#isNextAsked = true
    return this.#nextRun()
  }

  /** Appends due events in the background. A failure becomes an error of the log. */
  async settle(): Promise<void> {
    const isReported = this.#next !== undefined
    await this.#nextRun().catch(async (error: unknown) => {
      if (!isReported) await reportFailure(this.#context, error)
    })
  }

  /** Takes note of the database's answer to when the first event is due. */
  note(dueInMs: number): void {
    if (this.#wasRefused || this.#isOff) return
    if (dueInMs <= 0) return void this.settle()
    const atMs = this.#elapsedMs() + dueInMs
    if (this.#alarm !== undefined && this.#alarm.atMs <= atMs) return
    this.#alarm?.cancel()
    const ring = (): void => {
      this.#alarm = undefined
      void this.settle()
    }
    this.#alarm = { atMs, cancel: this.#context.clock.setTimer(ring, dueInMs, 'background') }
  }

  /** Looks soon, and then less and less often. Call it when a transaction that has not ended yet schedules events. */
  expect(): void {
    const { pollIntervalMs } = this.#context.options
    // A stream of such transactions must not put the look off again and again.
    this.#pauseMs = pollIntervalMs
    if (this.#lookMs > pollIntervalMs) this.#lookAfter(pollIntervalMs, pollIntervalMs * 4)
  }

  get #isOff(): boolean {
    const { lifecycle, options } = this.#context
    return lifecycle.isClosed || options.holdScheduled === true
  }

  get #mayAppend(): boolean {
    const { holdScheduled } = this.#context.options
    return !this.#isOff && !(typeof holdScheduled === 'function' && holdScheduled())
  }

  #lookAfter(delayMs: number, pauseMs: number): void {
    this.#cancelLook?.()
    if (this.#isOff) return
    this.#lookMs = Math.min(delayMs, dueLookMsMax)
    this.#pauseMs = pauseMs
    const look = (): void => {
      this.#lookAfter(this.#pauseMs, Math.min(this.#pauseMs * 4, dueLookMsMax))
      void this.settle()
    }
    this.#cancelLook = this.#context.database.realClock.setTimer(look, this.#lookMs, 'background')
  }

  #nextRun(): Promise<void> {
    // A run that has begun may miss events. A test clock also moves in one go before the next run reads it.
    if (this.#next !== undefined) return this.#next
    const next = this.#ended.then(() => {
      const isAsked = this.#isNextAsked
      this.#next = undefined
      this.#isNextAsked = false
      return this.#run(isAsked)
    })
    this.#ended = next.catch(() => undefined)
    return (this.#next = next)
  }

  async #run(isAsked: boolean): Promise<void> {
    try {
      if (!this.#mayAppend) return
      const { dueInMs, isBlocked } = await this.#steps.run(() => this.#mayAppend, isAsked)
      this.#wasRefused = false
      // The run is blocked if a transaction has locked the events that are still due.
      if (isBlocked) this.expect()
      else if (dueInMs !== null) this.note(dueInMs)
    } catch (error) {
      // The first answer after an outage shows that the database is back, so that answer may start a run.
      this.#wasRefused =
        !isGoetheError(error, 'GOETHE_UNAVAILABLE') &&
        !isGoetheError(error, 'GOETHE_OUTCOME_UNKNOWN')
      throw error
    }
  }
}
