/** The way of a batch from the database to its writer. A bucket may delay it, or store it itself. */
import type { Reads } from '../leveldb/checked-reads.js'
import type { WriteOperation } from '../write/batch-groups.js'
import { WriteDelays } from '../write/write-delays.js'
import type { WriteOptions } from '../write/writer.js'
import type { StoreHandle } from './store-handle.js'

type Bytes = Uint8Array
export type PrivateOperation =
  | { type: 'put'; key: Bytes; value: Bytes }
  | { type: 'del'; key: Bytes }

/** Number of keys that `clear` deletes at a time. */
const clearKeysMax = 1000

export class StoreWrites {
  /** See `SegmentLevel.divert`. */
  divert: ((operations: readonly WriteOperation[]) => Promise<void>) | undefined
  readonly delays = new WriteDelays()
  readonly #store: StoreHandle

  constructor(store: StoreHandle) {
    this.#store = store
  }

  /** True if a batch would go straight to the writer. */
  get isDirect(): boolean {
    return this.divert === undefined && this.delays.current() === undefined
  }

  write(operations: readonly WriteOperation[], options: WriteOptions): Promise<void> {
    if (operations.length === 0) return Promise.resolve()
    return this.delays.run(
      () => this.divert?.(operations) ?? this.#store.opened().writer.write(operations, options),
    )
  }

  /** Like `write`, for a caller that may use its buffers again before LevelDB has them. */
  writeCopies(operations: readonly PrivateOperation[], options: WriteOptions): Promise<void> {
    const copies = operations.map((one): WriteOperation => {
      const key = Buffer.from(one.key)
      return one.type === 'put'
        ? { ...one, key, value: Buffer.from(one.value) }
        : { type: 'del', key }
    })
    return this.write(copies, options)
  }

  /** Deletes up to so many of these keys, and closes their iterator. */
  async clear(keys: Reads, limit: number): Promise<void> {
    try {
      for (let left = limit; left > 0;) {
        const some = await keys.nextv(Math.min(left, clearKeysMax))
        if (some.length === 0) return
        left -= some.length
        await this.writeCopies(
          some.map(([key]) => ({ type: 'del', key })),
          {},
        )
      }
    } finally {
      await keys.close()
    }
  }
}
