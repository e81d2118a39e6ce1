import { isBytes } from '../../contract/support/kinds.js'
import { snapshotDelayBytesMax } from './tuning.js'
import type { Keyspaces } from './keyspace.js'

type Operations = readonly {
  readonly type: 'put' | 'del'
  readonly key: unknown
  readonly value?: unknown
}[]

/**
 * Tells readers that have no snapshot yet that a write is about to remove events, so that they can still take one. A
 * snapshot keeps all that the store has, so it also tells them before the store has grown much.
 */
export class RemovalNotices {
  readonly #topics: Keyspaces['topics']
  readonly #listeners = new Set<() => void>()
  #inFlight: Operations = []
  /** The bytes that were written while readers listened, since the last notice. */
  #grownBytes = 0

  constructor({ topics }: Keyspaces) {
    this.#topics = topics
  }

  /** True if it is too late to listen, because such a write is in flight. */
  get isRemoving(): boolean {
    return this.#mayRemove(this.#inFlight)
  }

  /** The listener is called at most once, and must not throw. */
  add(listener: () => void): void {
    this.#listeners.add(listener)
  }

  delete(listener: () => void): void {
    this.#listeners.delete(listener)
  }

  beforeWrite(operations: Operations): void {
    this.#inFlight = operations
    if (this.#listeners.size === 0) return
    for (const { value } of operations) if (isBytes(value)) this.#grownBytes += value.length
    if (this.#grownBytes <= snapshotDelayBytesMax && !this.#mayRemove(operations)) return
    this.#grownBytes = 0
    for (const listener of this.#listeners) listener()
    this.#listeners.clear()
  }

  afterWrite(operations: Operations): void {
    if (this.#inFlight === operations) this.#inFlight = []
  }

  /** A trim within a block may delete no key, but it always writes the topic's record. */
  #mayRemove(operations: Operations): boolean {
    return operations.some(
      ({ type, key }) => type === 'del' || (isBytes(key) && this.#topics.owns(key)),
    )
  }
}
