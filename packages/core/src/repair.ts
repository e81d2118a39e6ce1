/** For the store: builds a sound log from what is left of a damaged one. */
export { isCommitKey, isFirstKey, logPrefixOf } from './level/store/log-keys.js'
export { rebuildLog } from './level/repair/rebuild-log.js'
export { type Remains, type Remnant, isLogEntry } from './level/repair/remains.js'
export type { LostEvents, RepairNote, RepairReport } from './level/repair/repair-report.js'
