/** Reads a few entries of LevelDB without the thread pool, while that is fast. */
import type { StoreParts } from '../store-parts.js'
import { OutsideHeap } from '../system/outside-heap.js'
import { Pace } from '../system/pace.js'

type Bytes = Uint8Array

const keysNowMax = 32

export class ImmediateReads {
  readonly #pace = new Pace(2)
  readonly #keyCopy = new OutsideHeap()

  /** Returns small values and pointers, or undefined if the caller must wait. The caller verifies blocks and `checked`. */
  read(
    { events, level, guard, writer }: StoreParts,
    keys: readonly Bytes[],
    checked?: Bytes,
  ): (Bytes | undefined)[] | undefined {
    const { pending } = writer
    if (pending === undefined || keys.length > keysNowMax) return undefined
    const read = (): (Bytes | undefined)[] | undefined => {
      const stored: (Bytes | undefined)[] = []
      for (const key of keys) {
        const entry = pending.find(key)
        const value = entry
          ? entry.value && Buffer.from(entry.value)
          : level.getSync(this.#keyCopy.of(key))
        const isSure = entry !== undefined || (value !== undefined && events.isBlockKey(key))
        if (!isSure && key !== checked && !guard.confirms(key, value !== undefined))
          return undefined
        stored.push(value)
      }
      return stored
    }
    try {
      return this.#pace.try(read)
    } catch {
      // `getMany` tries again, looks for damage, and reports the error.
      return undefined
    }
  }
}
