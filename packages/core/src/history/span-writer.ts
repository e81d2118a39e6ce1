/**
 * Writes the span of this opening, in the batch of its first change. So an opening that only reads or tidies up
 * leaves the history as it is, and nobody has to tell a log that it is a copy. Later appends cost nothing, because
 * their ids tell the place.
 */
import type { Span } from '../format/span-record.js'
import { isWithin, within } from '../store/keyspace.js'
import { isReportKey, reportsRange } from '../store/projection-keys.js'
import type { Store, StoreOperation } from '../store/store.js'
import { waitingKey } from '../store/waiting-entries.js'
import { addSpan, newSpan, putSpan, spanKey } from './span-entries.js'
import type { StoredHistory } from './stored-history.js'

export class SpanWriter {
  readonly #store: Store
  readonly #history: StoredHistory
  readonly #isHalfImported: () => boolean
  readonly #reports: ReturnType<typeof within>
  readonly #waiting: ReturnType<typeof within>
  #isPaused = false
  /** As it is after the commits in flight. */
  #own: Span | undefined
  #key: Uint8Array | undefined

  constructor(store: Store, history: StoredHistory, isHalfImported: () => boolean) {
    this.#store = store
    this.#history = history
    this.#reports = reportsRange(store)
    this.#waiting = within(waitingKey(store, ''))
    this.#isHalfImported = isHalfImported
  }

  /** True until a commit with events needs no operation any more. */
  get awaitsEvent(): boolean {
    return this.#own === undefined || this.#own.firstId === 0n
  }

  /** The operations for the first commit with events. `afterId` is the last id before it. */
  forEvents(afterId: bigint, firstId: bigint): StoreOperation[] {
    return this.#write({ ...this.#spanAfter(afterId), firstId })
  }

  /** The operations for a commit without events that changes the state. */
  forChange(lastId: bigint): StoreOperation[] {
    if (this.#isPaused || this.#isHalfImported()) return []
    const span = this.#spanAfter(lastId)
    return this.#write({ ...span, changes: span.changes + 1 })
  }

  /** Ends the span, because the next ones come from an export. No commit may be in flight. */
  pause(): void {
    this.#isPaused = true
    this.#own = undefined
  }

  resume(): void {
    this.#isPaused = false
  }

  /** True if an operation changes a cursor or a waiting event. */
  changesState(operations: readonly StoreOperation[]): boolean {
    return operations.some(({ key, options }) => {
      if (options?.sublevel !== undefined || !(key instanceof Uint8Array)) return false
      if (!this.#store.keyspaces.cursors.owns(key)) return isWithin(key, this.#waiting)
      return !isWithin(key, this.#reports) || !isReportKey(this.#store, key)
    })
  }

  #spanAfter(lastId: bigint): Span {
    return this.#own ?? newSpan(this.#history.length + 1, lastId)
  }

  #write(span: Span): StoreOperation[] {
    const isNew = this.#own === undefined
    this.#own = span
    if (!isNew) return [putSpan(this.#store, span, this.#key)]
    this.#key = spanKey(this.#store, span.number)
    return addSpan(this.#store, span)
  }
}
