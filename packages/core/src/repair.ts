/** For the store: builds a sound log from what is left of a damaged one. */
export { isCommitKey, isFirstKey, logPrefixOf } from './store/log-keys.js'
export { rebuildLog } from './repair/rebuild-log.js'
export { type Remains, type Remnant, isLogEntry } from './repair/remains.js'
export type { LostEvents, RepairNote, RepairReport } from './repair/repair-report.js'
