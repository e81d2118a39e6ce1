/** Shared by Goethe's own packages. These names may change in any version: applications must not use them. */
export { EventWalk } from './format/event-excerpts.js'
export { checksumOfBlock, crc32OfBlock } from './format/block.js'
export { uint64BigEndian } from './format/fixed-integers.js'
export type { EventIndex, EventSearch, FoundEvents, Hit } from './store/event-index.js'
export { bytesOfText, putText } from './text/utf8.js'
export { ByteCache } from './byte-cache.js'
export { fingerprintOf } from './append/fingerprint.js'
export { withoutKeys } from './format/block-parts.js'
export { checkAwaited } from './arguments/awaited-log.js'
export { isBefore, startOf } from './arguments/position.js'
export { startOfText } from './arguments/position-text.js'
export type { Drain } from './read/reader.js'
export {
  eventKeysPrefix,
  formatKey,
  isPendingErasureKey,
  isPackKey,
  isReadLater,
  logIdKey,
  packPrefixes,
} from './store/log-keys.js'
export { scheduleEntryFields } from './append/schedule-check.js'
export { erasing } from './decide/own-erasure.js'
export { checkRunScheduled } from './schedule/scheduled-check.js'
export { appendEntryFields, appendOptionNames } from './append/append-check.js'
export { newEventFields } from './append/new-event.js'
export { plainCopy } from './arguments/plain-copy.js'
export { checkDescribeConsumer } from './consumer/consumer-options.js'
export { checkHistory } from './arguments/history-options.js'
export { pointOfId, pointOfText, textOfPoint } from './arguments/history-point.js'
export { hasLoss } from './history/losses.js'
export { type ExportOrigin, originOfExport } from './upkeep/transfer/export-point.js'
export { busyKeysMax, labelBytesMax, runAckTimeoutMsMin } from './limits.js'
export { checkSettle } from './arguments/dead-letter-options.js'
export { checkInstance } from './arguments/projection-report.js'
export {
  DeliveryShell,
  type SettlingAction,
  deliveryEndedError,
} from './consumer/delivery-shell.js'
export { isPermanent } from './consumer/permanent-error.js'
export { type EpochName, EpochNames, epochNamesKey } from './store/epoch-names.js'
export { epochNamesMax } from './limits.js'
export { pendingErasureOfAll } from './store/copied-entries.js'
export { orderKeysOf } from './consumer/order-keys.js'
export type { Attendance } from './consumer/handover.js'
export { RunningHandlers, shareHandlers, waitForHandlers } from './consumer/running-handlers.js'
export { itemsOf } from './arguments/event-query.js'
export { setSilenceTimer } from './consumer/silence-timer.js'
export { BackgroundJob } from './upkeep/background-job.js'
