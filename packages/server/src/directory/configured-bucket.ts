/** Opens the log of a single server with its bucket. It loads the code for buckets only then. */
import type { BucketLogOptions, BucketOptions } from '@goethe/bucket'
import { type Clock, type EventLog, isGoetheError } from '@goethe/core'
import type { Logger } from '../observe/log-writer.js'
import type { DataDirectory } from './data-directory.js'

const progressMs = 5000

export interface BucketOpener {
  open(): Promise<EventLog>
  /** Rejects while the bucket does not answer. */
  ping(signal: AbortSignal): Promise<unknown>
}

export function bucketOpener(
  directory: DataDirectory,
  options: Omit<BucketLogOptions, 'bucket'> & { bucket: BucketOptions },
  clock: Clock,
  logger: Logger,
): BucketOpener {
  let { bucket } = options
  const now = (): number => Number(clock.now() / 1_000_000n)
  return {
    async open() {
      const { openBucketLog } = await import('@goethe/bucket')
      let loggedAtMs = -Infinity
      const onRestore: BucketLogOptions['onRestore'] = (progress) => {
        if (now() - loggedAtMs < progressMs) return
        loggedAtMs = now()
        logger.info(progress, 'The server downloads the log from its bucket')
      }
      const log = await directory.open((path) =>
        openBucketLog(path, { ...options, bucket, onRestore, isServed: true }),
      )
      // A replica keeps calling `onRestore` while it follows the bucket, which is not worth a message.
      loggedAtMs = Infinity
      // A server that comes back after an outage must not push its successor away.
      bucket = { ...bucket, takeOver: false }
      const { url, role } = log.bucket.status()
      logger.info({ url, role }, 'The log has a bucket')
      return log
    },
    async ping(signal) {
      const { bucketWarnings } = await import('@goethe/bucket')
      return bucketWarnings(bucket, { signal, clock })
    },
  }
}

/** Whether an opening has failed for good, because another writer has the bucket. */
export function hasSuccessor(error: unknown): boolean {
  if (isGoetheError(error, 'GOETHE_LOCKED')) return error.details.isBucketTaken === true
  return isGoetheError(error, 'GOETHE_DIVERGED') || isGoetheError(error, 'GOETHE_FENCED')
}

/** Logs the harmful settings of the bucket, and adds them to `found`. It never rejects. */
export async function warnOfBucket(
  bucket: BucketOptions,
  found: string[],
  { signal, clock, logger }: { signal: AbortSignal; clock: Clock; logger: Logger },
): Promise<void> {
  try {
    const { bucketWarnings } = await import('@goethe/bucket')
    found.push(...(await bucketWarnings(bucket, { signal, clock })))
  } catch (error) {
    if (!signal.aborted)
      found.push(`The settings of the bucket are unknown: ${(error as Error).message}`)
  }
  for (const warning of found) logger.warn(warning)
}
