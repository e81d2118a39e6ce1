/** What every cursor does with the positions that it gets: its own option `from`, and the targets of its moves. */
import type { CursorApi, CursorOptions, EventReference } from '../api/cursor-api.js'
import type { Consistency, Position, PositionInput } from '../api/read-api.js'
import { isOverSeveral, topicsOfCursor } from '../arguments/cursor-topics.js'
import { exactPosition } from '../arguments/exact-position.js'
import { checkPosition } from '../arguments/position.js'
import { warnOnce } from '../warnings/warn.js'
import { type FutureStarts, type StartsLog, startsLaterWarning } from './future-starts.js'
import { systemClock } from '../clock.js'

/** The log that has made a cursor. */
export interface CursorOwner {
  readonly log: StartsLog
  readonly starts: FutureStarts
}

/** Takes over the cursor, after a move if there is a position. Resolves with the event after which it continues. */
type TakeOver = (position: Position | undefined) => Promise<EventReference>

export class CursorPositions {
  /** The option `from`. It is undefined for 'start', where a new cursor is anyway. */
  readonly from: Position | undefined
  readonly #cursor: CursorApi
  readonly #match: CursorOptions['match']
  readonly #owner: CursorOwner | undefined

  /** A cursor that only forwards calls has no owner, and takes no `from`. */
  constructor(cursor: CursorApi, { from, match }: CursorOptions, owner: CursorOwner | undefined) {
    this.#cursor = cursor
    this.#match = match
    this.#owner = owner
    this.from = from === undefined || from === 'start' ? undefined : this.check(from)
  }

  /** Returns the exact position. Throws ArgumentError for an invalid one. */
  check(position: PositionInput): Position {
    const exact = exactPosition(position, this.#owner?.starts.clock ?? systemClock())
    checkPosition(exact, !isOverSeveral(this.#cursor.topic))
    return exact
  }

  /** Begins a read: at `target` if there is one, at `from` if the cursor is new, and otherwise where the cursor is. */
  async begin(target: Position | undefined, takeOver: TakeOver): Promise<EventReference> {
    if (target !== undefined || this.from === undefined) {
      const begun = await takeOver(target)
      await this.noteMove(target)
      return begun
    }
    if (!(await this.#isNew('linearizable'))) return takeOver(undefined)
    const { log, starts } = this.#owner!
    if (!(await starts.isUnreached(log, this.#cursor.topic, this.from))) return takeOver(this.from)
    const start = this.from as bigint
    this.#warn(startsLaterWarning(this.#cursor, start))
    // This stores no position, but lets a later reader fence this one.
    await takeOver(undefined)
    return { id: start - 1n, sequence: 0 }
  }

  /** Warns if a move has ended before its target. */
  async noteMove(target: Position | undefined): Promise<void> {
    const warning = await this.#owner?.starts.warningOfMove(this.#owner.log, this.#cursor, target)
    if (warning !== undefined) this.#warn(warning)
  }

  /** The lag of a cursor that has not stored its `from` yet; undefined for any other. */
  async lagIfNew(consistency: Consistency): Promise<number | undefined> {
    if (this.from === undefined || !(await this.#isNew(consistency))) return undefined
    const options = { from: this.from, match: this.#match, consistency }
    const reader = this.#owner!.log.read(topicsOfCursor(this.#cursor.topic), options)
    let count = 0
    for await (const events of reader.batches()) count += events.length
    return count
  }

  async #isNew(consistency: Consistency): Promise<boolean> {
    return (await this.#cursor.position({ consistency })) === undefined
  }

  #warn(text: string): void {
    warnOnce(undefined, this.#owner?.log)(text)
  }
}
