/** The package `goethe`: the embedded log, the client and the server. */
export * from '@goethe/core'
export * from '@goethe/client'
export {
  type Config,
  ConfigError,
  type Server,
  type ServerDependencies,
  type StoreOptions,
  loadConfig,
  readConfig,
  runUntilSignal,
  startServer,
} from '@goethe/server'
export {
  type LostEvents,
  type RepairNote,
  type RepairOptions,
  type RepairReport,
  SegmentLevel,
  type SegmentLevelOptions,
} from '@goethe/store'
export type { SharedLog } from '@goethe/shared'
export { openLog } from './open-log.js'
export { repairLog } from '@goethe/cluster/repair'
export type {
  BucketCredentials,
  BucketLog,
  BucketLogOptions,
  BucketOptions,
  RestoreProgress,
} from '@goethe/bucket'
