import type { LogEvent } from '../../../contract/api/log-event.js'
import type { SharedLimits } from './shared-limits/shared-limits.js'
import type { DeliverySourceContext } from './reading/delivery-source.js'
import type { GroupCursorContext } from './position/group-cursor.js'

/** What a consumer group needs from its log, and what it reports there. */
export interface GroupContext extends GroupCursorContext, DeliverySourceContext {
  readonly limits: SharedLimits
  /** Like `EventLog.confirm`, and also waits for the scheduled events that are due. */
  confirm(): Promise<void>
  /** The group delivers no new events, because it holds too many or too many wait for a retry. */
  onFull(inFlight: number, retries: number): void
  /**
   * The workers' query has become narrower, so the group may skip events after this id that an earlier query wanted.
   */
  onNarrowed(after: bigint): void
  onDelayed(id: bigint, attempt: number, error: string | undefined): void
  onDeadLetter(
    event: LogEvent,
    deadLetter: string,
    attempts: number,
    error: string | undefined,
  ): void
  /** `stored` settles after the last write of the group. */
  onEnd(stored: Promise<void>): void
  /** True while a consumer with the group's name takes over the progress that this name had with other topics. */
  isInheriting(): boolean
}
