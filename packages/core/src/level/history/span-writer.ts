/**
 * The history of a log is a series of spans: one for each opening, from `open` to `close`, that has changed it. This
 * writes the span of the current opening, in the batch of its first change. So an opening that only reads or tidies up
 * leaves the history as it is, and nobody has to tell a log that it is a copy. Later appends cost nothing, because
 * their ids show which span they belong to.
 */
import type { Span } from '../../contract/format/span-record.js'
import type { Store, StoreOperation } from '../store/store.js'
import { addSpan, newSpan, putSpan, spanKey } from './span-entries.js'
import type { StoredHistory } from './stored-history.js'

/**
 * What a commit without events means for the history:
 *
 * - `change`: it changes a cursor or a scheduled event. An import would undo that, so it refuses the log.
 * - `edit`: it trims or redacts events, deletes a topic or sets a retention. Only the points of exports count that.
 */
export type Effect = 'change' | 'edit'

export class SpanWriter {
  readonly #store: Store
  readonly #history: StoredHistory
  readonly #isHalfImported: () => boolean
  readonly #firstOperations: () => StoreOperation[]
  #isPaused = false
  /** The span of this opening, including the commits in flight. */
  #current: Span | undefined
  #key: Uint8Array | undefined

  /** `firstOperations` join the batch that adds the span. */
  constructor(
    store: Store,
    history: StoredHistory,
    isHalfImported: () => boolean,
    firstOperations: () => StoreOperation[],
  ) {
    this.#firstOperations = firstOperations
    this.#store = store
    this.#history = history
    this.#isHalfImported = isHalfImported
  }

  /** True while the span has yet to record its first event. */
  get awaitsEvent(): boolean {
    return this.#current === undefined || this.#current.firstId === 0n
  }

  /** The operations for the first commit with events. `afterId` is the last id before it. */
  forEvents(afterId: bigint, firstId: bigint): StoreOperation[] {
    return this.#write({ ...this.#spanAfter(afterId), firstId })
  }

  /** The operations for a commit without events that has an effect. */
  forEffect(effect: Effect, lastId: bigint): StoreOperation[] {
    if (this.#isPaused || this.#isHalfImported()) return []
    const span = this.#spanAfter(lastId)
    if (effect === 'edit') return this.#write({ ...span, edits: span.edits + 1 })
    return this.#write({ ...span, changes: span.changes + 1 })
  }

  /** Ends the span, because the next ones come from an export. No commit may be in flight. */
  pause(): void {
    this.#isPaused = true
    this.#current = undefined
  }

  resume(): void {
    this.#isPaused = false
  }

  #spanAfter(lastId: bigint): Span {
    return this.#current ?? newSpan(this.#history.length + 1, lastId)
  }

  #write(span: Span): StoreOperation[] {
    const isNew = this.#current === undefined
    this.#current = span
    if (!isNew) return [putSpan(this.#store, span, this.#key)]
    this.#key = spanKey(this.#store, span.number)
    return [...addSpan(this.#store, span), ...this.#firstOperations()]
  }
}
