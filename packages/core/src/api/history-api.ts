import type { ReadTopics } from './read-api.js'

export interface HistoryOptions {
  /**
   * Asks for the point of this event. It stands for the events up to this id, but not for cursors and waiting
   * events. Default: the point at which the log stands.
   */
  at?: bigint | undefined
  /** A point of this log or of a copy, about which `includes` then answers. */
  includes?: string | undefined
  /** Asks for `removals` of these topics. The call is then linearizable, and needs the right to read them. */
  of?: ReadTopics | undefined
}

export interface HistoryResult {
  /** A short text that names the log's events, cursors and waiting events. Keep it as it is: only the log can compare points. */
  point: string
  /**
   * True if the log has gone through the point of the option `includes`. False if it lacks a change that led
   * there. Undefined without that option, and if the log cannot tell.
   */
  includes: boolean | undefined
  /**
   * With the option `of`: while this text stays the same, no event of the topics was trimmed, redacted or deleted.
   * It may also change without that. Absent if the log cannot tell, as a server of an earlier release.
   */
  removals?: string | undefined
}
