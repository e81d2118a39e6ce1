export interface HistoryOptions {
  /**
   * Asks for the point of this event. It stands for the events up to this id, but not for cursors and waiting
   * events. Default: the point at which the log stands.
   */
  at?: bigint | undefined
  /** A point of this log or of a copy, about which `includes` then answers. */
  includes?: string | undefined
}

export interface HistoryResult {
  /** A short text that names the log's events, cursors and waiting events. Keep it as it is: only the log can compare points. */
  point: string
  /**
   * True if the log has gone through the point of the option `includes`. False if it lacks a change that led
   * there. Undefined without that option, and if the log cannot tell.
   */
  includes: boolean | undefined
}
