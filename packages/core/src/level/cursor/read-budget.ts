/**
 * Limits how much a call may read to count the work of cursors, such as for a list of them. The budget is in steps, and
 * a fixed number of bytes counts as one step. It counts bytes where they leave the store, so it also has those of
 * metadata, of indexes, and of blocks that a reader skips or finds damaged.
 */
import { GoetheError, isGoetheError } from '../../contract/errors.js'
import { eventBytesMaxDefault, lagStepBytes } from '../../contract/limits.js'
import { readAheadBytes } from '../store/tuning.js'
import type { Store } from '../store/store.js'
import { type Reads, withReads } from '../store/store-views.js'
import type { CursorContext } from './cursor-context.js'

export class ReadBudget {
  /** Its reads reject with GOETHE_LIMIT once the budget is spent. The last one may go beyond it. */
  readonly context: CursorContext
  readonly #stepsMax: number
  #steps = 0
  #bytes = 0
  #damage: 'stops' | 'may pass' | 'passing' = 'stops'

  constructor(context: CursorContext, stepsMax: number) {
    this.#stepsMax = stepsMax
    const store = withReads(context.store, this.#readsOf(context.store))
    this.context = {
      ...context,
      store,
      readFrom: (topics, begin, options) => context.readFrom(topics, begin, { store, ...options }),
    }
  }

  get spent(): number {
    return this.#steps + Math.floor(this.#bytes / lagStepBytes)
  }

  get isSpent(): boolean {
    return this.spent >= this.#stepsMax
  }

  get isHalfSpent(): boolean {
    return this.spent * 2 >= this.#stepsMax
  }

  /** Counts work that needs no read of the store. */
  spend(steps: number, bytes = 0): void {
    this.#steps += steps
    this.#bytes += bytes
  }

  /**
   * If a read meets damage from now on, the budget rejects no read until the next call of this method. The search for
   * the end of the damage may cost more than a whole budget, and it cannot go on later.
   */
  letDamagePass(): void {
    this.#damage = 'may pass'
  }

  #readsOf(store: Store): Reads {
    // A scan that reads far ahead would spend the budget before its first event counts.
    const bytesAtATime = Math.min(readAheadBytes, (this.#stepsMax * lagStepBytes) / 8)
    const { prefix } = store.keyspaces.events
    const pay = (key: Uint8Array, value: Uint8Array | undefined): void => {
      // The store returns no bytes for a damaged block, but it has read them, and nothing tells how many.
      const isDamaged = value?.length === 0 && prefix.every((byte, at) => key[at] === byte)
      if (isDamaged && this.#damage === 'may pass') this.#damage = 'passing'
      this.#bytes += key.length + (isDamaged ? eventBytesMaxDefault : (value?.length ?? 0))
    }
    return {
      // The index would read past the budget.
      eventIndex: undefined,
      get: async (key, snapshot) => {
        this.#assertLeft()
        const value = await store.get(key, snapshot)
        pay(key, value)
        return value
      },
      getMany: async (keys, snapshot) => {
        if (keys.length > 0) this.#assertLeft()
        const values = await store.getMany(keys, snapshot)
        for (const [at, key] of keys.entries()) pay(key, values[at])
        return values
      },
      getNow: (keys) => {
        const values = this.isSpent ? undefined : store.getNow(keys)
        if (values !== undefined) for (const [at, key] of keys.entries()) pay(key, values[at])
        return values
      },
      first: async (range, options) => {
        this.#assertLeft()
        const entry = await store.first(range, options)
        if (entry !== undefined) pay(...entry)
        return entry
      },
      scan: (range, options) => {
        const scan = store.scan(range, {
          ...options,
          bytesAtATime: options?.bytesAtATime ?? bytesAtATime,
        })
        const next = scan.next.bind(scan)
        scan.next = async () => {
          this.#assertLeft()
          const entries = await next()
          for (const [key, value] of entries) pay(key, options?.keysOnly ? undefined : value)
          return entries
        }
        return scan
      },
    }
  }

  #assertLeft(): void {
    if (this.isSpent && this.#damage !== 'passing')
      throw new GoetheError('GOETHE_LIMIT', 'The list has reached its maximum of reads')
  }
}

/** True if a list goes on after this error, with what it has counted. It must show the work that damage stops. */
export function endsCount(error: unknown): boolean {
  return isGoetheError(error, 'GOETHE_LIMIT') || isGoetheError(error, 'GOETHE_CORRUPT')
}
