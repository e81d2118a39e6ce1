export { connect } from './connect.js'
export type { Client } from './client.js'
export type { ClusterCalls } from './cluster-calls.js'
export type { ClientEventMap } from './client-events.js'
export type { ConnectFailure, ConnectFailureReason } from './connection/connect-failure.js'
export type { ConnectOptions, TlsOptions } from './options.js'
export type { RemoteConsumer } from './consume/remote-consumer.js'
export type { RemoteCursor } from './remote-cursor.js'
export type { ServerStatus } from './server-status.js'
export type { ClusterCoordinator, ClusterMember, ClusterStatus } from '@goethe/protocol'
export * from './log-exports.js'
export {
  type Batch,
  type BatchHandler,
  type BatchOptions,
  type DecideOptions,
  type DecideResult,
  type Decision,
  type ExpireOptions,
  type ExpireResult,
  type FoldOptions,
  type FoldResult,
  type Snapshot,
  decide,
  expireTopics,
  fold,
  runBatches,
} from '@goethe/core'
