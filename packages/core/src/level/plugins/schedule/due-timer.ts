/**
 * Has the log append scheduled events when they are due. It keeps nothing in memory but the time and the position of
 * the first one, and a log that never had one starts no timer.
 *
 * A *position* is a text that sorts scheduled events by their due times. A *step* is one commit that appends due
 * events. A *setback* means that the clock was corrected after it had been far ahead.
 */
import type { RunOutcome } from '../../../contract/api/schedule-api.js'
import type { Committer } from '../../append/committer.js'
import { elapsedMsOf } from '../../../contract/clock.js'
import { type GoetheError, isGoetheError } from '../../../contract/errors.js'
import { dueRetryMs, queueBytesPerPayload, restoredPauseMs } from '../../../contract/limits.js'
import { dueCheckMs } from './tuning.js'
import { Calendar } from '../../../contract/schedule/calendar.js'
import { positionOf } from '../../../contract/arguments/waiting-position.js'
import { type Setback, SetbackWatch } from '../../../contract/schedule/wrong-clock.js'
import { type DueContext, DueStep } from './due-step.js'
import type { ScheduleClock } from '../../schedule-clock.js'

interface TimerContext extends DueContext {
  committer: Committer
  time: ScheduleClock
  /** True holds all due events. A function tells whether they must wait at present. */
  paused: boolean | (() => boolean)
  lastId(): bigint
  isWritable(): boolean
  /** True while the log has no other events than those that an import gave it. */
  isRestored(): boolean
  onError(error: GoetheError): void
}

/** After all positions. */
const end = '~'

export class DueTimer {
  readonly calendar = new Calendar()
  readonly #context: TimerContext
  readonly #elapsedMs: () => number
  readonly #setbacks = new SetbackWatch()
  /** No event is due before this time. */
  #nextMs = Infinity
  /** No event is before this position. A scan from the start would pass all deleted entries. */
  #from = ''
  /** True if the first event is not known. */
  #mustFindFirst = false
  /** True if the first event may be gone. Its timer would keep the process alive in vain. */
  #mayBeGone = false
  /** When to start again from the first position, on the monotonic clock. */
  #retryAtMs = Infinity
  /**
   * The time of the first event that a step has passed over after a failure. The reported one stays while a retry runs.
   */
  readonly #stuckMs = { found: Infinity, reported: Infinity }
  /** Set if the log has only imported events: when it was opened or restored, and how long overdue events wait. */
  #restored: { atMs: number; pausedUntilMs: number } | undefined
  #cancel: (() => void) | undefined
  #running: Promise<void> | undefined

  constructor(context: TimerContext) {
    this.#context = context
    this.#elapsedMs = elapsedMsOf(context.clock)
  }

  /** How long the first scheduled event has been due, by the local clock; 0 if the log appends none anyway. */
  get overdueMs(): number {
    if (this.#context.paused === true) return 0
    const firstMs = Math.min(this.#nextMs, this.#stuckMs.reported)
    return Math.max(0, Number(this.#context.clock.now() / 1_000_000n) - firstMs)
  }

  /** Looks for the first scheduled event, in the background. Call it when the log opens, and after an import. */
  start(): void {
    const atMs = Number(this.#context.clock.now() / 1_000_000n)
    const pausedUntilMs = this.#elapsedMs() + restoredPauseMs
    this.#restored = this.#context.isRestored() ? { atMs, pausedUntilMs } : undefined
    this.#from = ''
    this.#mustFindFirst = true
    this.#wake()
  }

  /** Takes note of an event of the commit that is being planned. */
  noteAdded(atMs: number, position: string): void {
    // Only the digits count, because names as text and as bytes may differ in their order.
    const digits = position.slice(0, position.indexOf(':'))
    if (digits < this.#from) this.#from = digits
    if (atMs >= this.#nextMs) return
    this.#nextMs = atMs
    this.#wake()
  }

  noteRemoved(): void {
    this.#mayBeGone = true
  }

  /** Resolves when the events that are due now are appended. */
  async appendDue(): Promise<void> {
    this.#restored = undefined
    // An append in the queue may schedule an event that is due.
    await this.#context.committer.change(async () => [])
    this.#wake()
    await this.#running
  }

  /** Appends the scheduled event at this position now, if its `unless` allows that. 'gone' means that there is none. */
  async runNow(position: string): Promise<RunOutcome> {
    const { store, time } = this.#context
    const { parts, removesWaiting } = await this.#commit((step) => {
      this.noteRemoved()
      return step.planOne(position, Number((time.earliest() ?? 0n) / 1_000_000n))
    })
    if (removesWaiting) return parts.length > 0 ? 'appended' : 'skipped'
    // Nothing was written, so a former leader would answer from an outdated state.
    await store.confirm()
    return 'gone'
  }

  /** Like `appendDue`, but costs nothing unless an event is due. Failures are reported as errors of the log. */
  async settle(): Promise<void> {
    if (this.#nextMs !== Infinity) this.#wake()
    await this.#running?.catch(() => undefined)
  }

  /** Call it when the log takes no more writes. Resolves when the current step has ended. */
  async close(): Promise<void> {
    this.#cancel?.()
    await this.#running?.catch(() => undefined)
  }

  #wake(): void {
    if (this.#context.paused === true || this.#running !== undefined) return
    this.#cancel?.()
    this.#running = this.#run()
    this.#running.catch((error: unknown) => {
      // The committer reports its own failure.
      if (this.#context.isWritable() && isGoetheError(error)) this.#context.onError(error)
    })
  }

  async #run(): Promise<void> {
    // A test clock moves in one go, and would otherwise run this for each second on its way.
    await Promise.resolve()
    try {
      if (this.#elapsedMs() >= this.#retryAtMs) {
        this.#retryAtMs = this.#stuckMs.found = Infinity
        this.#from = ''
        this.#mustFindFirst = true
      }
      const setback = this.#setback()
      if (setback !== undefined) await this.#restartRecurrences(setback)
      while (
        this.#context.isWritable() &&
        (this.#mustFindFirst || this.#dueUntilMs() >= this.#nextMs)
      )
        await this.#step()
    } catch (error) {
      this.#mustFindFirst = true
      this.#sleep(dueCheckMs)
      throw error
    }
    this.#stuckMs.reported = this.#stuckMs.found
    this.#sleep(this.#delayMs())
  }

  #sleep(delayMs: number): void {
    this.#running = undefined
    if (delayMs === Infinity || !this.#context.isWritable()) return
    this.#cancel = this.#context.clock.setTimer(() => {
      this.#mustFindFirst ||= this.#mayBeGone
      this.#wake()
    }, delayMs)
  }

  /** The wall clock may jump, so no timer is long. */
  #delayMs(): number {
    if (this.#nextMs === Infinity && this.#retryAtMs === Infinity) return Infinity
    return Math.max(1, Math.min(this.#nextMs - this.#dueUntilMs(), dueCheckMs))
  }

  /** The time up to which events are due; -Infinity while all must wait. */
  #dueUntilMs(): number {
    const { paused, time } = this.#context
    const now = typeof paused === 'function' && paused() ? undefined : time.earliest()
    return now === undefined || this.#awaitsImport() ? -Infinity : Number(now / 1_000_000n)
  }

  /** The next export may have the events that were overdue in this one, and could not follow them. */
  #awaitsImport(): boolean {
    const restored = this.#restored
    if (restored === undefined) return false
    return this.#nextMs < restored.atMs && this.#elapsedMs() < restored.pausedUntilMs
  }

  #setback(): Setback | undefined {
    const nowMs = this.#dueUntilMs()
    if (nowMs === -Infinity) return undefined
    return this.#setbacks.look(nowMs, Number(this.#context.lastId() / 1_000_000n))
  }

  async #restartRecurrences(setback: Setback): Promise<void> {
    let from: string | undefined = positionOf('', { atMs: setback.afterMs, order: 0 })
    while (from !== undefined) {
      if (!this.#context.isWritable()) return
      const start: string = from
      from = (await this.#commit((step) => step.planSetback(start, setback))).next?.position
    }
    this.#setbacks.handled(setback)
  }

  async #step(): Promise<void> {
    const { store, isWritable, onError } = this.#context
    const { failure, stuckMs } = await this.#commit(async (step) => {
      if (!isWritable()) return
      const untilMs = this.#mustFindFirst ? -Infinity : this.#dueUntilMs()
      this.#mustFindFirst = this.#mayBeGone = false
      await step.plan(this.#from, untilMs)
      this.#nextMs = step.next?.atMs ?? Infinity
      this.#from = step.next?.position ?? end
    })
    if (failure === undefined) return
    this.#stuckMs.found = Math.min(this.#stuckMs.found, stuckMs)
    this.#retryAtMs = Math.min(this.#retryAtMs, this.#elapsedMs() + dueRetryMs)
    if (failure.code === 'GOETHE_CORRUPT') store.noteDamage(failure)
    onError(failure)
  }

  async #commit(plan: (step: DueStep) => Promise<void>): Promise<DueStep> {
    const step = new DueStep(this.#context, this.calendar)
    await this.#context.committer.commit({
      parts: step.parts,
      bytes: queueBytesPerPayload,
      alone: true,
      prepare: async () => {
        await plan(step)
        for (const { atMs, position } of step.added) this.noteAdded(atMs, position)
      },
      operations: () => step.operations,
      effect: () => (step.removesWaiting ? 'change' : undefined),
    })
    return step
  }
}
