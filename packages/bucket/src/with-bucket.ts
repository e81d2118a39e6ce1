import { type Clock, GoetheError, systemClock } from '@goethe/core'
import type { Bucket } from './objects/bucket.js'
import { type BucketOptions, bucketSettings } from './options.js'

export interface BucketCallOptions {
  /** Ends the call with GOETHE_ABORTED. */
  signal?: AbortSignal | undefined
  clock?: Clock | undefined
}

/** Runs work on a bucket without a log, and ends its connections afterwards. */
export async function withBucket<Result>(
  place: string | BucketOptions,
  { signal, clock = systemClock() }: BucketCallOptions,
  work: (bucket: Bucket) => Promise<Result>,
): Promise<Result> {
  const { bucket } = bucketSettings(place, clock)
  const abort = (): void =>
    bucket.end(new GoetheError('GOETHE_ABORTED', 'The call was aborted', { cause: signal?.reason }))
  signal?.addEventListener('abort', abort)
  if (signal?.aborted) abort()
  try {
    return await bucket.awaited(() => work(bucket))
  } finally {
    signal?.removeEventListener('abort', abort)
    bucket.end()
  }
}
