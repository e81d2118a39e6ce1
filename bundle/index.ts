/** The package `goethe`: the embedded log, the client and the server. */
export * from '@goethe/core'
export type * from '@goethe/client'
// deferred-functions.ts replaces the modules of `connect` and `readConfig`, so that the first call loads their code.
export { connect } from '../packages/client/src/connect.js'
export type {
  BlockReader,
  Config,
  ConfigSources,
  Identify,
  Identity,
  Logger,
  ServedConsumer,
  ServedCursor,
  ServedCursorOptions,
  ServedLog,
  Server,
  ServerDependencies,
  SignalSource,
  StoreOptions,
  StoreState,
  StoreTrouble,
} from '@goethe/server'
// The index of the server would load all of it.
export { ConfigError } from '../packages/server/src/config/config-error.js'
export { readConfig } from '../packages/server/src/config/read-config.js'
export { runUntilSignal } from '../packages/server/src/run-until-signal.js'
export { startServer } from './start-server.js'
export {
  type FileProblem,
  type KeyOptions,
  type LostEvents,
  type RepairNote,
  type RepairOptions,
  type RepairReport,
  SegmentLevel,
  type SegmentLevelOptions,
} from '@goethe/store'
export type { SharedLog } from '@goethe/shared'
export { openLog } from './open-log.js'
export { repairLog } from './repair-log.js'
export type {
  BucketCredentials,
  BucketLog,
  BucketLogOptions,
  BucketOptions,
  RestoreProgress,
} from '@goethe/bucket'
