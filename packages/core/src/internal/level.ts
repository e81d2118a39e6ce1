/** What Goethe's stores and its server use of the engine on abstract-level. */
export { ByteCache } from '../level/byte-cache.js'
export { type SliceEdge, edgesOf } from '../level/format/block-slices.js'
export { EventWalk } from '../level/format/event-excerpts.js'
export { checkLogOptions, logOptionNames } from '../level/options.js'
export { BackgroundJob } from '../level/plugins/background-job.js'
export type { Attendance } from '../level/plugins/consumer/handover/handover.js'
export { PriorityQueue } from '../level/priority-queue.js'
export {
  type BucketTurn,
  type BucketTurnListener,
  type ClusterBucket,
  type JournalOperation,
  type JournalPlace,
  type LeaderJournal,
  restoreMarkKey,
} from '../level/store/cluster-copy.js'
export {
  logIdOfEntry,
  pendingErasureOfAll,
  replicatedFormatEntry,
} from '../level/store/copied-entries.js'
export { type EpochName, EpochNames, epochNamesKey } from '../level/store/epoch-names.js'
export type {
  EventIndex,
  EventSearch,
  FoundEvents,
  Hit,
  IndexedBlock,
  IndexedValue,
} from '../level/store/event-index.js'
export { featureGate } from '../level/store/feature-gate.js'
export { keyspaceNames, writtenOncePrefixes } from '../level/store/keyspace.js'
export {
  commitKeysPrefix,
  eventKeysPrefix,
  formatKey,
  isPackKey,
  isPendingErasureKey,
  isReadLater,
  logIdKey,
  packPrefixes,
} from '../level/store/log-keys.js'
export { storeFeature, storedFeatures } from '../level/store/stored-features.js'
