/** For the store: builds a sound log from what is left of a damaged one. */
export { isCommitKey, isFirstKey, logPrefixOf } from './level/store/log-keys.js'
export { rebuildLog } from './level/plugins/backup/repair/rebuild-log.js'
export { type Remains, type Remnant, isLogEntry } from './level/plugins/backup/repair/remains.js'
export type {
  LostEvents,
  RepairNote,
  RepairReport,
} from './level/plugins/backup/repair/repair-report.js'
