/**
 * The option `until` of a cursor's read. An id ends the read before that id. A time ends it at the first event of its
 * topics that is not older, counted from the cursor. A cursor passes events in log order, so it cannot leave out that
 * event and go on.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { BasicLogApi } from '../api/api.js'
import type { EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { TimeInput } from '../api/read-api.js'
import { checkCursorTopics } from '../arguments/cursor-topics.js'
import { exactTime, isTime } from '../arguments/exact-position.js'
import { type Clock, nanoseconds } from '../clock.js'
import { firstIdSince } from '../time/time-starts.js'

export class CursorEnd {
  /** The id at which the underlying read of the log ends. */
  readonly to: bigint | undefined
  /** Whether that read waits for new events. */
  readonly follow: boolean
  readonly #time: bigint | undefined
  /** The event at which the read ends, even though its query does not match it. */
  #id: bigint | undefined

  /** Throws ArgumentError for an invalid `until`. */
  constructor(until: TimeInput | undefined, follow: boolean, clock: Clock) {
    const exact = until === undefined ? undefined : exactTime('until', until, clock)
    this.#time = isTime(until) || (exact ?? 0n) < 0n ? exact : undefined
    // Events from before a past time may have any ids, and the read does not wait for more of them.
    this.follow = follow && (this.#time === undefined || this.#time > clock.now())
    this.to = this.#time === undefined || this.follow ? exact : undefined
  }

  get isTime(): boolean {
    return this.#time !== undefined
  }

  /** For a time: whether the read ends before this event. */
  isAt({ id, time }: LogEvent): boolean {
    return nanoseconds(time) >= this.#time! || (this.#id !== undefined && id >= this.#id)
  }

  /** A read with a query does not see all events, so it looks for its end when it begins. */
  async findAmongAll(
    log: Pick<BasicLogApi, 'read'>,
    topics: string,
    { id: after }: EventReference,
    signal: AbortSignalLike | undefined,
  ): Promise<void> {
    const { selector } = checkCursorTopics(topics)
    this.#id = await firstIdSince(log, selector, this.#time!, { from: { after }, signal })
  }
}
