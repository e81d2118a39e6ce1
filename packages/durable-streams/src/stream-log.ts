import type { EventLogApi, OwnDeleteOptions } from '@goethe/core'

/** What streams need of a log: its API, and two additions of the embedded log. */
export interface StreamLog extends EventLogApi {
  /** Resolves when this log has everything that a cluster has acknowledged; see `EventLog.confirm`. */
  confirm(): Promise<void>
  deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void>
}
