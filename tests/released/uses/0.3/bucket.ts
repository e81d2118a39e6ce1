import {
  type BucketCredentials,
  type BucketDescription,
  type BucketLog,
  type BucketOptions,
  type RestoreProgress,
  type RestoreResult,
  bucketWarnings,
  checkBucket,
  describeBucket,
  openBucketLog,
  restoreLog,
} from '@goethe/bucket'
import { type BucketStatus, type Clock, isGoetheError } from '@goethe/core'

const credentials: BucketCredentials = {
  accessKeyId: 'key',
  secretAccessKey: 'secret',
  sessionToken: 'session',
  expiration: new Date(),
}
const bucket: BucketOptions = {
  url: 's3://company/orders',
  endpoint: 'http://127.0.0.1:9000',
  region: 'eu-central-1',
  credentials,
  interval: '1s',
  history: 86_400_000,
  takeOver: true,
}
const onProgress = ({ bytes, totalBytes }: RestoreProgress): number => bytes / totalBytes

export async function write(): Promise<unknown[]> {
  const options = { bucket, durability: 'bucket', onRestore: onProgress } as const
  await using log: BucketLog = await openBucketLog('log', options)
  await log.bucket.flush()
  await log.bucket.purge()
  const status: BucketStatus = log.bucket.status()
  const { url, role, acknowledges, behindMs, behindBytes, restorableFrom, error } = status
  const isDiverged = error?.code === 'GOETHE_DIVERGED'
  return [url, role, acknowledges, behindMs, behindBytes, restorableFrom, isDiverged]
}

export async function follow(): Promise<BucketStatus | undefined> {
  try {
    const renewed = { url: bucket.url, credentials: async () => credentials }
    return (await openBucketLog('replica', { bucket: renewed, readOnly: true })).status().bucket
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_DIVERGED')) throw error
    return (await openBucketLog('other', { bucket: 'file:///bucket' })).status().bucket
  }
}

export async function restore(signal: AbortSignal, clock: Clock): Promise<unknown[]> {
  const options = { at: new Date(), independent: true, onProgress, signal, clock }
  const { logId, time, endsAtGap }: RestoreResult = await restoreLog(bucket, 'new', options)
  await checkBucket(bucket.url, { within: 'scratch', onProgress, signal, clock })
  const warnings: string[] = await bucketWarnings(bucket, { signal })
  return [logId, time, endsAtGap, warnings]
}

export async function describe(signal: AbortSignal): Promise<unknown[]> {
  const found: BucketDescription = await describeBucket(bucket, { signal })
  const { url, logId, restorableFrom, lastWrite, isReleased, endsAtGap } = found
  const size = found.checkpoints + found.objects + found.bytes
  return [url, logId, restorableFrom, lastWrite, isReleased, endsAtGap, size]
}
