export {
  type BucketDescription,
  type CheckOptions,
  bucketWarnings,
  checkBucket,
  describeBucket,
} from './inspect.js'
export type { BucketCredentials } from './objects/s3-credentials.js'
export { type BucketLog, type BucketLogOptions, openBucketLog } from './open-bucket-log.js'
export { type BucketOptions, type BucketSettings, bucketSettings } from './options.js'
export { type RestoreOptions, type RestoreResult, restoreLog } from './restore.js'
export type { BucketCallOptions } from './with-bucket.js'
export { clusterBucket } from './cluster/cluster-bucket.js'
export type { RestoreProgress } from './reading/chain-reader.js'
