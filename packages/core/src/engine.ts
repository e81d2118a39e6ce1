/**
 * What an engine needs to implement `EventLogApi`: the contract that every log shares, without the engine on
 * abstract-level. These names may change in any version: applications must not use them.
 */

// The API and its errors
export type * from './api/api.js'
export type * from './api/append-api.js'
export type * from './api/consumer-api.js'
export type * from './api/cursor-api.js'
export type * from './api/dead-letter-api.js'
export type * from './api/history-api.js'
export type * from './api/projection-api.js'
export type * from './api/read-api.js'
export type * from './api/schedule-api.js'
export type * from './api/shared-events.js'
export type * from './api/topic-api.js'
export type * from './api/upkeep-api.js'
export * from './api/abort-signal.js'
export * from './api/event-attributes.js'
export * from './api/interval.js'
export * from './api/log-event.js'
export * from './api/result-json.js'
export * from './errors.js'
export * from './limits.js'

// Time and background work
export * from './backoff.js'
export * from './caller-stack.js'
export * from './clock.js'
export * from './next-turn.js'

// Checks of arguments
export * from './arguments/arguments.js'
export * from './arguments/consistency.js'
export * from './arguments/event-query.js'
export * from './arguments/histogram-options.js'
export * from './arguments/history-options.js'
export * from './arguments/history-point.js'
export * from './arguments/id-unit.js'
export * from './arguments/names.js'
export * from './arguments/position.js'
export * from './arguments/topics-options.js'

// Appends
export type * from './append/append-part.js'
export * from './append/append-check.js'
export * from './append/append-receipt.js'
export * from './append/part-keys.js'
export * from './append/refusals.js'
export * from './format/key-tags.js'

// Reads and decisions
export * from './decide/decide.js'
export * from './decide/fold.js'
export * from './format/dead-letter-origin.js'
export * from './read/read-options.js'
export * from './read/reader.js'

// Cursors and consumers
export * from './arguments/cursor-topics.js'
export * from './arguments/cursors-options.js'
export * from './arguments/dead-letter-options.js'
export * from './arguments/dead-letter-refusals.js'
export * from './consumer/consumer-options.js'
export * from './consumer/consumer-shell.js'
export * from './consumer/consumer-warnings.js'
export * from './consumer/dead-letter.js'
export * from './consumer/delivery-shell.js'
export * from './consumer/permanent-error.js'
export * from './consumer/retry-delay.js'
export { RunningHandlers } from './consumer/running-handlers.js'
export * from './cursor-shell.js'
export * from './cursor/cursor-errors.js'

// Scheduled events and reports of projections
export * from './api/waiting-event.js'
export * from './append/conflict-check.js'
export * from './append/schedule-check.js'
export * from './arguments/projection-report.js'
export * from './arguments/waiting-position.js'
export * from './cursor/report-rules.js'
export * from './cursor/report-turns.js'
export * from './format/condition-text.js'
export * from './schedule/calendar.js'
export * from './schedule/occurrence.js'
export * from './schedule/scheduled-check.js'

// Removals
export * from './arguments/erasure-options.js'
export * from './arguments/trim-options.js'
export * from './decide/own-erasure.js'
export { type Redactor, isRedacted } from './format/redaction-mark.js'
export type { StoredRetentionTime } from './format/retention-time-record.js'
export * from './upkeep/erasure/redactors.js'
export * from './upkeep/trim/open-replays.js'
export * from './upkeep/trim/retention-time.js'
