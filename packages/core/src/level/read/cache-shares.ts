import type { Store } from '../store/store.js'
import { makesAllWrites } from './block-cache.js'
import { resultCacheBytes } from './result-cache.js'

/** Divides the option `cacheBytesMax` among the caches of results, of blocks and of the label index. */
export function cacheShares(
  store: Store,
  { cacheBytesMax, readOnly }: { cacheBytesMax: number; readOnly: unknown },
): { resultBytes: number; blockBytes: number; labelBytes: number } {
  const resultBytes = resultCacheBytes(store, cacheBytesMax)
  const cachesBlocks = makesAllWrites(store, readOnly !== undefined)
  const blockBytes = cachesBlocks ? Math.floor(cacheBytesMax / 4) : 0
  return { resultBytes, blockBytes, labelBytes: cacheBytesMax - resultBytes - blockBytes }
}
