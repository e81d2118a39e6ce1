/**
 * A short-lived cache for one list of cursors. Consumers of the same topics often have their positions in the same
 * block, and their counts should read a large block only once.
 */
import { eventBytesMaxDefault } from '../../../../contract/limits.js'
import type { Store } from '../../../store/store.js'
import { withReads } from '../../../store/store-views.js'

/** A smaller value costs little to read again. */
const sharedBytesMin = 256 * 1024

const keptBytesMax = 2 * eventBytesMaxDefault

/** A view of the store that keeps the first large values which it reads. It must not outlast its list. */
export function withSharedBlocks(store: Store): Store {
  const kept = new Map<string, Uint8Array>()
  let keptBytes = 0
  const keep = (key: Uint8Array, value: Uint8Array | undefined): void => {
    if (value === undefined || value.length < sharedBytesMin) return
    if (keptBytes + value.length > keptBytesMax || kept.has(key.toHex())) return
    kept.set(key.toHex(), value)
    keptBytes += value.length
  }
  return withReads(store, {
    async first(range, options) {
      const entry = await store.first(range, options)
      if (entry !== undefined) keep(...entry)
      return entry
    },
    async getMany(keys, snapshot) {
      const cached = keys.map((key) => (kept.size > 0 ? kept.get(key.toHex()) : undefined))
      const missing = keys.filter((_, at) => cached[at] === undefined)
      const read = await store.getMany(missing, snapshot)
      for (const [at, key] of missing.entries()) keep(key, read[at])
      let next = 0
      return cached.map((value) => value ?? read[next++])
    },
  })
}
