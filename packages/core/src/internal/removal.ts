/** What Goethe's other packages use of `contract/removal`. */
export { type AgeBounds, isTooOld } from '../contract/removal/age-bounds.js'
export {
  type DeleteConditions,
  checkDeleteOptions,
  hasConditions,
  hasOtherLastEvent,
  hasScheduledEvents,
  isHeldTopic,
  withoutIndex,
} from '../contract/removal/delete-conditions.js'
export { agingTopic, findBackfill, warnOfBackfill } from '../contract/removal/expired-backfills.js'
export { type ExpiringTopic, redactExpired } from '../contract/removal/expired-events.js'
export { retentionsOf, shareRetentions } from '../contract/removal/known-retentions.js'
export { noteNewHold } from '../contract/removal/new-holds.js'
export { hasOpenReplays } from '../contract/removal/open-replays.js'
export { withPeriodRefusal } from '../contract/removal/period-refusals.js'
export { RedactedTags } from '../contract/removal/redacted-tags.js'
export { warnOfRedaction } from '../contract/removal/redaction-warnings.js'
export { redactorOfLetters, redactorOfMatches } from '../contract/removal/redactors.js'
export {
  isOfRemainingRuns,
  isRefusalOfRemainingRuns,
  prefixedTag,
  reportRemainingRuns,
  runsAbout,
} from '../contract/removal/remaining-runs.js'
export { type RemovalPlan, previewOf } from '../contract/removal/removal-preview.js'
export { removalNow } from '../contract/removal/removal-time.js'
export { retentionNotice } from '../contract/removal/retention-notice.js'
export { RetentionTime } from '../contract/removal/retention-time.js'
export {
  type SentTrimResult,
  exactRemoteTrim,
  refuseFutureTrim,
  trimResultOf,
  withOldestLeft,
} from '../contract/removal/trim-by-time.js'
export { isJournal, mayFeedReadModel, trimmedTopics } from '../contract/removal/trimmed-topics.js'
export {
  type HoldingLog,
  excuseHold,
  heldTopicsMax,
  isSameDay,
  longHeldBefore,
  warnOfUnmovedHolds,
} from '../contract/removal/unmoved-holds.js'
