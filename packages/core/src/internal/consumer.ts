/** What Goethe's other packages use of `contract/consumer`. */
export { type FoundBacklog, backlogOf } from '../contract/consumer/backlog.js'
export { type SettlingAction, deliveryEndedError } from '../contract/consumer/base-delivery.js'
export {
  type CheckedConsumer,
  checkConsumerOptions,
  checkDescribeConsumer,
  consumerOptionNames,
  isOwedLastAttempt,
  withServerDefaults,
} from '../contract/consumer/consumer-options.js'
export { ConsumerShell, consumerClosedError } from '../contract/consumer/consumer-shell.js'
export {
  limitDiffersWarning,
  limitEachDiffersWarning,
  lostEventsWarning,
  narrowerHeirWarning,
  oldHoldWarning,
  startedTooLateWarning,
  waitsForWorkersWarning,
} from '../contract/consumer/consumer-warnings.js'
export {
  deadLetterPart,
  interruptedAttemptText,
  noAckText,
  reportedError,
  stackOfError,
  textOfError,
} from '../contract/consumer/dead-letter.js'
export { DeliveryShell } from '../contract/consumer/delivery-shell.js'
export { LateStart } from '../contract/consumer/late-start.js'
export {
  followsSource,
  letterTopicOf,
  meantLetterTopic,
  retentionToStore,
  withoutMark,
} from '../contract/consumer/letter-topic.js'
export { type CheckedLimitEach, hasLimit } from '../contract/consumer/limit-options.js'
export { NumberMap } from '../contract/consumer/number-map.js'
export { anyMatch } from '../contract/consumer/open-workers.js'
export { limitKeyOf, orderKeysOf } from '../contract/consumer/order-keys.js'
export { checkPauseConsumer, unknownConsumerError } from '../contract/consumer/pause.js'
export { PermanentError, isPermanent } from '../contract/consumer/permanent-error.js'
export { delayAfterCloseMs, retryDelayMs } from '../contract/consumer/retry-delay.js'
export { checkRetryNow } from '../contract/consumer/retry-now.js'
export {
  RunningHandlers,
  shareHandlers,
  waitForHandlers,
} from '../contract/consumer/running-handlers.js'
export { setSilenceTimer, silenceStepMs } from '../contract/consumer/silence-timer.js'
export { StartTurns } from '../contract/consumer/start-turns.js'
