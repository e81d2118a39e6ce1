/** One worker's view of one run. It writes only if that view is complete, so it needs no lease to be safe. */
import type { AppendEntry } from '@goethe/core'
import { Serial } from '@goethe/core/contract'
import type { Change } from '../journal/changes.js'
import { type Journal, type View, viewOf } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { entryOfDraft, runIdOf } from '../journal/stored-form.js'

/** Somebody else has written a record of the run. The execution must begin again, from the journal. */
export class Superseded extends Error {}

export class RunWriter {
  readonly journal: Journal
  state: RunState
  view: View
  /** Counts the times that `state` has got prompts which this worker did not write. */
  reloads = 0
  readonly #turns = new Serial()

  /** `state` must be loaded after the event with the id `loadedAfter` was stored. */
  constructor(journal: Journal, state: RunState, loadedAfter: bigint) {
    this.journal = journal
    this.state = state
    this.view = viewOf(state, loadedAfter)
  }

  /** Stores a change together with entries for other topics. Returns false if a condition of those has failed. */
  write(change: Change, others: readonly AppendEntry[] = []): Promise<boolean> {
    return this.#turns.run(async () => {
      const { id, end } = this.state
      if (end !== undefined) throw new Superseded()
      for (;;) {
        const firstId = await this.journal.write(id, this.view, change, others)
        if (firstId !== undefined) return this.#apply(change, firstId)
        if (!(await this.#reload()) && others.length > 0) return false
      }
    })
  }

  /** Loads the prompts that have come since the last read or write. */
  async refresh(): Promise<void> {
    await this.#turns.run(async () => {
      if ((await this.journal.newsOf(this.state.id, this.view.fence)).length > 0)
        await this.#reload()
    })
  }

  #apply({ events }: Change, firstId: bigint): true {
    for (const [index, event] of events.entries()) {
      if (runIdOf(event) === this.state.id)
        this.state.apply(entryOfDraft(event, firstId + BigInt(index)))
    }
    this.view = { ...this.view, fence: firstId + BigInt(events.length - 1) }
    return true
  }

  /** Returns false if the view was up to date. */
  async #reload(): Promise<boolean> {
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
