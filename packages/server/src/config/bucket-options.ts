import type { BucketOptions } from '@goethe/bucket'
import type { Config } from './config.js'

/** The log's option `bucket` for the settings of that name, or undefined if they name no bucket. */
export function bucketOptionsOf({ bucket }: Config): BucketOptions | undefined {
  if (bucket.url === undefined) return undefined
  const { url, endpoint, region, virtualHost, instanceRole, intervalMs, historyMs, takeOver } =
    bucket
  return {
    url,
    endpoint,
    region,
    virtualHost,
    instanceRole,
    interval: intervalMs,
    history: historyMs,
    takeOver,
  }
}
