/**
 * Writes the changes of one run with optimistic concurrency. Each write has the condition that the journal has no event
 * of the run after `view.fence`, the id up to which this worker knows it. So it needs no lease to be safe.
 *
 * After a conflict, it loads the new events. If they are only wake-ups, which anybody may append, it tries again. A
 * record, such as the outcome of a step, means that another worker executes the run.
 *
 * A *sweep* copies the open runs to the end of the journal, and trims the rest. A view is out of date if a sweep has
 * come after its `loadedAfter`.
 */
import type { AppendEntry } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import type { Change } from '../journal/changes.js'
import { type Journal, type View, viewOf } from '../journal/journal.js'
import type { Reaction } from '../journal/reactions.js'
import { type RunState, isRecord } from '../journal/run-state.js'
import {
  type Entry,
  entryOfDraft,
  quietType,
  runIdOf,
  withReactions,
} from '../journal/stored-form.js'

/** Somebody else has written a record of the run. The execution must begin again, from the journal. */
export class Superseded extends Error {}

const recordsWithReactions = new Set(['Waiting', 'Retrying', 'Done', 'Failed', quietType('Woken')])

export class RunWriter {
  readonly journal: Journal
  state: RunState
  view: View
  /** Counts the times that `state` has got wake-ups which this worker did not write. */
  reloads = 0
  /**
   * The unstored lists of the operations that the function has begun after each outcome. They go into the next record,
   * so they cost no write of their own.
   */
  readonly reactions: Reaction[] = []
  readonly #serial = new Serial()
  #isContinued = false

  /** `state` must be loaded after the event with the id `loadedAfter` was stored. */
  constructor(journal: Journal, state: RunState, loadedAfter: bigint) {
    this.journal = journal
    this.state = state
    this.view = viewOf(state, loadedAfter)
  }

  /**
   * Stores a change together with entries for other topics. Returns false if a condition of those has failed.
   * A change that depends on wake-ups is a function, which is called again if one comes first. It may then be empty.
   */
  write(
    given: Change | (() => Change | Promise<Change>),
    others: readonly AppendEntry[] = [],
  ): Promise<boolean> {
    return this.#serial.run(async () => {
      const { end } = this.state
      if (end !== undefined || this.#isContinued) throw new Superseded()
      for (;;) {
        const [change, reactions] = this.#withReactions(
          typeof given === 'function' ? await given() : given,
        )
        if (change.events.length === 0) return true
        const firstId = await this.journal.write(this.state, this.view, change, others)
        if (firstId !== undefined) {
          this.reactions.splice(0, reactions)
          return this.#apply(change, firstId)
        }
        if (!(await this.#reload()) && others.length > 0) return false
      }
    })
  }

  /** Loads the wake-ups that have come since the last read or write. */
  async refresh(): Promise<void> {
    await this.#serial.run(async () => {
      const newEntries = await this.journal.entriesAfter(this.state.id, this.view.fence)
      if (newEntries.length > 0 && !this.#addWakeUps(newEntries)) await this.#loadAgain()
    })
  }

  /** Returns the change, and the number of reactions that it has taken. */
  #withReactions(change: Change): [Change, number] {
    const { events } = change
    const at = events.findIndex(
      (event) => runIdOf(event) === this.state.id && recordsWithReactions.has(event.type),
    )
    if (at < 0 || this.reactions.length === 0) return [change, 0]
    return [
      { ...change, events: events.with(at, withReactions(events[at]!, this.reactions)) },
      this.reactions.length,
    ]
  }

  #apply({ events }: Change, firstId: bigint): true {
    for (const [index, event] of events.entries()) {
      if (runIdOf(event) !== this.state.id) continue
      // The next generation needs an execution of its own, so its wake-ups must stay beyond the fence.
      if (event.type === 'Started') return (this.#isContinued = true)
      this.state.apply(entryOfDraft(event, firstId + BigInt(index)))
    }
    this.view = { ...this.view, fence: firstId + BigInt(events.length - 1) }
    return true
  }

  /** Returns false if the view was up to date. */
  async #reload(): Promise<boolean> {
    const newEntries = await this.journal.entriesAfter(this.state.id, this.view.fence)
    return (newEntries.length > 0 && this.#addWakeUps(newEntries)) || this.#loadAgain()
  }

  /** Returns false if the entries are more than wake-ups for the run as this writer knows it. */
  #addWakeUps(newEntries: readonly Entry[]): boolean {
    if (newEntries.some(isRecord)) return false
    for (const entry of newEntries) this.state.apply(entry)
    this.view = { ...this.view, fence: this.state.lastPosition }
    this.reloads++
    return true
  }

  async #loadAgain(): Promise<boolean> {
    const { id, lastRecordId, started } = this.state
    const sweepId = (await this.journal.lastSweep())?.id ?? 0n
    const state = await this.journal.load(id)
    if (state.lastRecordId !== lastRecordId || state.started?.id !== started?.id)
      throw new Superseded()
    if (state.lastPosition <= this.view.fence && sweepId <= this.view.loadedAfter) return false
    this.state = state
    this.view = viewOf(state, sweepId > this.view.fence ? sweepId : this.view.fence)
    this.reloads++
    return true
  }
}
