/**
 * A retry starts a swept child again, under its old id and with its old keys. A child that has undone work would then take its
 * refunded charges for paid, and a failed undo would repeat its appends. So both stay while a run above them can go on.
 */
import type { LogEvent } from '@goethe/core'
import { allChildIdsOf, hasEndedUndone } from '../journal/debts.js'
import { isAtOrBelow, possibleAncestorsOf } from '../journal/identity.js'
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { entryOf, undoFormat } from '../journal/stored-form.js'

/** Looks only at a run's start, so that a sweep need not load the ended runs that never had an undo. */
export function mayBeNeeded(id: string, start: LogEvent): boolean {
  if (!id.includes('/')) return false
  const { type, data } = entryOf(start)
  return type === 'Started' && (data?.format === undoFormat || data?.hasUndoneWork === true)
}

/** True if a run has ended before the cut of a sweep, and owes nothing. */
export function isOld({ end, isStoppedInDebt }: RunState, before: bigint): boolean {
  return end !== undefined && end.position < before && !isStoppedInDebt
}

export class NeededChildren {
  readonly #journal: Journal
  readonly #before: bigint
  readonly #children = new Map<string, Promise<string[]>>()

  constructor(journal: Journal, before: bigint) {
    this.#journal = journal
    this.#before = before
  }

  async has(run: RunState): Promise<boolean> {
    const parent = run.started?.data?.parent
    const isFailedUndo = run.isUndo && run.end?.type !== 'Completed'
    if (parent === undefined || !(isFailedUndo || run.hasUndoneWork)) return false
    // The runs in between may be gone already.
    for (const id of [parent.id, ...possibleAncestorsOf(parent.id)]) {
      if (!this.#children.has(id)) this.#children.set(id, this.#childrenIfOpen(id))
      if ((await this.#children.get(id)!).some((child) => isAtOrBelow(run.id, child))) return true
    }
    return false
  }

  async #childrenIfOpen(id: string): Promise<string[]> {
    const run = await this.#journal.load(id)
    const isFinal = run.end?.type === 'Completed' || hasEndedUndone(run) || isOld(run, this.#before)
    return isFinal ? [] : allChildIdsOf(run)
  }
}
