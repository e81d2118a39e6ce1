/** Uploads wait for timers that keep no process alive, so a program that runs out of work would leave them undone. */
import type { LogBucket } from '@goethe/core'

const buckets = new Set<LogBucket>()

/** Returns the function that takes this back. */
export function shipBeforeExit(bucket: LogBucket): () => void {
  if (buckets.size === 0) process.on('beforeExit', shipAll)
  buckets.add(bucket)
  return () => {
    buckets.delete(bucket)
    if (buckets.size === 0) process.off('beforeExit', shipAll)
  }
}

/** The event comes again after each flush, so a bucket that stays behind gets no second one. */
function shipAll(): void {
  for (const bucket of buckets) {
    if (!isBehind(bucket)) continue
    const giveUpIfBehind = (): void => void (isBehind(bucket) && buckets.delete(bucket))
    bucket.flush().then(giveUpIfBehind, giveUpIfBehind)
  }
}

function isBehind(bucket: LogBucket): boolean {
  const { behindBytes, restorableFrom } = bucket.status()
  return behindBytes > 0 || restorableFrom === undefined
}
