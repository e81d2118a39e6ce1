/**
 * A `Work` is one write request in the committer's queue: an append, or another change such as a cursor's commit. Its
 * events come in parts, one for each topic: `append` has one part, and `appendAll` may have several.
 */
import type { AbortSignalLike } from '../../contract/api/abort-signal.js'
import type { Receipt } from '../../contract/api/append-api.js'
import type { AppendPart, AppendRequest } from '../../contract/append/append-part.js'
import { rejectionAtCaller } from '../../contract/support/caller-stack.js'
import type { Effect } from '../history/span-writer.js'
import type { StoreOperation } from '../store/store.js'

/** Data to write in one atomic batch: events, other entries, or both. */
export interface WorkOptions extends AppendRequest {
  /** The bytes that it counts against the limit of the queue. */
  readonly bytes: number
  readonly signal?: AbortSignalLike | undefined
  /**
   * True if the request needs its own commit: `prepare` plans from the stored state, which other requests in the same
   * commit would change.
   */
  readonly alone?: boolean
  /** Reads what the work needs while no commit is in flight. A failure rejects only this work. */
  prepare?(): Promise<void>
  /** Returns the entries to write beside the events; called once, right before the write. */
  operations?(receipts: readonly Receipt[]): StoreOperation[]
  /**
   * True if the request needs no fsync, because it may be lost in a power failure. Called right before the write. A
   * commit skips its fsync only if all of its requests are lazy, and `Store.maySkipSync` agrees. A lazy write of a
   * single entry may be lost although later writes survive, so those must not depend on it.
   */
  isLazy?(): boolean
  /**
   * Tells how the log's history, by which backups are compared, counts this work: as a change, as an edit such as a
   * trim, or not at all. The log does not call it for lazy work. `lastId` is the last id of the log.
   */
  effect?(lastId: bigint): Effect | undefined
}

/** A queued write request, with the callback for its result. Each of its `parts` appends to one topic. */
export class Work implements AppendRequest {
  readonly parts: readonly AppendPart[]
  readonly bytes: number
  readonly options: WorkOptions | undefined
  readonly #end: (outcome: Receipt[] | Promise<never>) => void
  #settled = false
  /** Removes the listener of its signal. */
  stopListening: (() => void) | undefined

  /** `end` is the `resolve` function of a promise, or a similar function. */
  constructor(
    parts: readonly AppendPart[],
    bytes: number,
    options: WorkOptions | undefined,
    end: (outcome: Receipt[] | Promise<never>) => void,
  ) {
    this.parts = parts
    this.bytes = bytes
    this.options = options
    this.#end = end
  }

  /** True if the work has ended; its result no longer changes. */
  get settled(): boolean {
    return this.#settled
  }

  settle(): void {
    this.#settled = true
    this.stopListening?.()
  }

  resolve(receipts: Receipt[]): void {
    this.#end(receipts)
  }

  reject(error: unknown): void {
    this.#end(rejectionAtCaller(error))
  }
}
