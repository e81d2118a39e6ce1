export {
  type BucketDescription,
  type CheckOptions,
  bucketWarnings,
  checkBucket,
  describeBucket,
} from './inspect.js'
export type { BucketCredentials } from './objects/s3-objects.js'
export { type BucketLog, type BucketLogOptions, openBucketLog } from './open-bucket-log.js'
export { type BucketOptions, type BucketSettings, bucketSettings } from './options.js'
export { type RestoreOptions, type RestoreResult, restoreLog } from './restore.js'
export type { BucketCallOptions } from './with-bucket.js'

// For a source of writes other than a directory.
export type { Operation } from './format/changes.js'
export type { Link } from './format/link.js'
export {
  ChainReader,
  type Reached,
  type RestoreProgress,
  type Target,
} from './reading/chain-reader.js'
export { firstLink } from './reading/checkpoints.js'
export { type Claimant, claim } from './writing/claim.js'
export { Shipper } from './writing/shipper.js'
export type { Shipped, Snapshot, Source } from './writing/source.js'
