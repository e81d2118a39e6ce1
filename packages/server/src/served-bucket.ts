/** What callers may know of the bucket of a server, and do with it. */
import { ArgumentError, type BucketStatus, type LogStatus } from '@goethe/core'
import { forbidden } from './auth/authorized-log.js'
import type { Identity } from './identity.js'
import { isOperator } from './grants.js'
import type { ServerContext } from './server-context.js'

/** Only operators learn where the bucket is. */
export function visibleBucket(
  { bucket }: LogStatus,
  { bucketWarnings = [] }: ServerContext,
  identity: Identity | undefined,
): (BucketStatus & { warnings: string[] }) | undefined {
  if (bucket === undefined) return undefined
  if (identity !== undefined && isOperator(identity))
    return { ...bucket, warnings: [...bucketWarnings] }
  const message =
    'An operation on the bucket has failed. Only callers with `admin` on `*` see the reason'
  return { ...bucket, url: '', error: bucket.error && { ...bucket.error, message }, warnings: [] }
}

export async function purgeBucket(
  context: ServerContext,
  identity: Identity | undefined,
): Promise<void> {
  if (identity === undefined || !isOperator(identity)) throw forbidden('admin', '*')
  const refusal = context.refusal()
  if (refusal !== undefined) throw refusal
  const bucket = context.bucket?.()
  if (bucket === undefined) throw new ArgumentError('The log of this server has no bucket')
  await bucket.purge()
  context.logger.info('The bucket was purged')
}
