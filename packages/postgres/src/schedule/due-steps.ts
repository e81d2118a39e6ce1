/** Appends the events that are due, in the steps of due.sql. */
import type { GoetheError } from '@goethe/core/internal/basics'
import { SetbackWatch } from '@goethe/core/internal/schedule'
import { type LogContext, channelOf } from '../context.js'
import { callBytesMax, dueEventsMax } from '../limits.js'
import type { DueStep, Plan, Plans } from '../operations/schedule.js'
import { occurrenceName, planOf } from './plans.js'
import { restartRecurrences } from './restart-recurrences.js'

export interface DueResult {
  /** The time until the next event is due; null if none waits. */
  readonly dueInMs: number | null
  /** True if a transaction has locked the events that are still due. */
  readonly isBlocked: boolean
}

export class DueSteps {
  readonly #context: LogContext
  /** The recurrences that this process cannot compute. It leaves their events to other processes. */
  readonly #passed = new Set<string>()
  readonly #setbacks = new SetbackWatch()

  constructor(context: LogContext) {
    this.#context = context
  }

  /**
   * Ends when the events are appended that were due at its start, or when `mayGoOn` returns false. A run that the
   * program has asked for does not wait after an import.
   */
  async run(mayGoOn: () => boolean, isAsked: boolean): Promise<DueResult> {
    let step = await this.#step({ plans: {} }, isAsked)
    if (await this.#handlesSetback(step)) step = await this.#step({ plans: {} }, isAsked)
    const startMs = step.nowMs
    // A step may take nothing because it lacks plans, or because another process has been faster. Two in a row may not.
    let idleSteps = step.count === 0 ? 1 : 0
    while (step.nextMs !== null && step.nextMs <= startMs && idleSteps < 2 && mayGoOn()) {
      const { nextMs } = step
      step = await this.#step(this.#plansFor(step), isAsked)
      idleSteps = step.count === 0 && step.nextMs === nextMs ? idleSteps + 1 : 0
    }
    const dueInMs = step.nextMs === null ? null : step.nextMs - step.nowMs
    return { dueInMs, isBlocked: idleSteps === 2 }
  }

  /** Resolves with whether the clock was set back so far that recurring events may have got other times. */
  async #handlesSetback({ nowMs, lastIdMs, nextMs }: DueStep): Promise<boolean> {
    const setback = this.#setbacks.look(nowMs, lastIdMs)
    if (setback === undefined) return false
    if (nextMs !== null) await restartRecurrences(this.#context.database, setback)
    this.#setbacks.handled(setback)
    return nextMs !== null
  }

  async #step(plans: Plans, isAsked: boolean): Promise<DueStep> {
    const { database, facts, options, watcher } = this.#context
    const step = await database.change('append_due', {
      limit: dueEventsMax,
      bytesMax: callBytesMax,
      passed: [...this.#passed],
      notify: options.listen === undefined ? undefined : channelOf(facts),
      isAsked: isAsked || undefined,
      ...plans,
    })
    if (step.count > 0) watcher.poke()
    return step
  }

  #plansFor({ recurring, nowMs }: DueStep): Plans {
    const plans: Record<string, Plan> = {}
    for (const event of recurring) {
      if (this.#passed.has(event.recurrence!)) continue
      try {
        plans[occurrenceName(event)] = planOf(event, nowMs)
      } catch (error) {
        this.#passed.add(event.recurrence!)
        this.#context.emit('error', error as GoetheError)
      }
    }
    return { plans, plannedMs: nowMs }
  }
}
