/** What Goethe's other packages use of `contract/append`. */
export {
  appendEntryFields,
  appendOptionNames,
  bytesOfPart,
  checkAppend,
  checkAppendAll,
  checkTime,
} from '../contract/append/append-check.js'
export {
  type AppendPart,
  type CheckedConflict,
  type CheckedSchedule,
  type GivenKey,
  type ScheduleChanges,
  type WaitingName,
  givenTimesOf,
  hasEventKeys,
} from '../contract/append/append-part.js'
export { AppendReceipt } from '../contract/append/append-receipt.js'
export { checkConflict } from '../contract/append/conflict-check.js'
export { fingerprintOf } from '../contract/append/fingerprint.js'
export { checkKeptInJson } from '../contract/append/lost-in-json.js'
export { isFarFrom, warnOfClockBehind } from '../contract/append/moved-time.js'
export { newEventFields, refuseKeys } from '../contract/append/new-event.js'
export { addKeys, contentOfTags, isSameContent } from '../contract/append/part-keys.js'
export {
  conflictWith,
  deletedSince,
  eventKeyConflict,
  inFuture,
  keyConflict,
  partlyRepeated,
  sequenceRefusal,
  sizeRefusal,
  unmetExpectation,
  unorderedParts,
} from '../contract/append/refusals.js'
export {
  comparedReceipts,
  isNamedByProgram,
  needsComparison,
  producerDigestName,
} from '../contract/append/reused-sequence.js'
export {
  bytesOfChanges,
  checkScheduleChanges,
  optionsToSchedule,
  scheduleEntryFields,
} from '../contract/append/schedule-check.js'
export { StarConditions } from '../contract/append/star-conditions.js'
