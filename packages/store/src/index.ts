export {
  checkMemberDirectory,
  contentOf,
  hasBucket,
  hasSegments,
  hasSegmentsNow,
  takesWritesOffline,
} from './data-directory.js'
export type { Hold } from './hold.js'
export type { Position, Turn } from './store-state.js'
export type { WriteOperation } from './batch-groups.js'
export { type LogDatabaseOptions, logDatabase } from './log-database.js'
export { type OpenLogOptions, isDamage, lookAtDirectory, openLog } from './open-log.js'
export { type SharingLock, isShared, lockSharing, pinForSharing } from './sharing-lock.js'
export { type UserCheck, otherUserError } from './other-user.js'
export { absolutePath } from './absolute-path.js'
export { LostFiles, replacedAtOpening } from './lost-files.js'
export { PinnedDirectory } from './pinned-directory.js'
export { isUnwritable } from './working-copy.js'
export { PlainLevel } from './plain-level.js'
export { SegmentLevel, type SegmentLevelOptions } from './segment-level.js'
export { journalPrefix } from './journal-entries.js'
export { isCutOff } from './tail.js'
export type { FileProblem } from './damage.js'
export { replaceFile, syncDirectory } from './files.js'
export { checkLevelFiles, verifyLevelFiles } from './leveldb/check-files.js'
export { verifyPinnedLevel } from './leveldb/verify-pinned.js'
export type { MemberRemains, MemberRepair } from './repair/member-repair.js'
export { type RepairOptions, repairLog } from './repair/repair-log.js'
export type { LostEvents, RepairNote, RepairReport } from '@goethe/core/contract'
