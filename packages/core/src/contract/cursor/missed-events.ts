/**
 * Stops a cursor before it skips events that a trim has removed, and reports damage if no trim explains a gap.
 *
 * Only the trim can tell which of its events a query has wanted. So it stores `missedTo` with each cursor: the id of
 * the last removed event that the cursor had not handled. The log refuses to begin a read while the position is before
 * that id. A move accepts the loss. So does a commit of that event, by a reader that had got it before the trim.
 *
 * A read that has begun checks each batch here. Sequences have no gaps, so a reader of one topic without a query sees
 * a loss in its next event, at no cost. Any other reader asks the log after it has fetched the batch. If a trim has
 * taken an event that the program has not got, it stops: nothing tells whether the batch is from before that trim.
 *
 * If a trim has removed all remaining events, no next event shows the gap. So every read also asks at its end.
 */
import type { BasicLogApi } from '../api/api.js'
import type { CursorApi, EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import { systemClock } from '../clock.js'
import { type GoetheError, isGoetheError } from '../errors.js'
import { damageBefore } from '../read/damage-before.js'
import { lossCheckRetryMs } from '../tuning.js'
import { missedEventsError } from './cursor-errors.js'

/** Gets the events of one read in their order. It returns a promise if it asks the log. */
export type GapWatch = (
  events: readonly LogEvent[],
  fetch: Fetch,
) => Promise<Gap | undefined> | undefined

export interface Fetch {
  /**
   * True if the log's check at the start of the read also holds for these events, so that nobody needs to ask it again.
   */
  readonly isCovered: boolean
  /** True if the log has had no further event for the read. */
  readonly isLast: boolean
}

export interface Gap {
  readonly error: GoetheError
  /** So many of the given events come before the gap. */
  readonly intactCount: number
}

export interface WatchedCursor extends CursorApi {
  /** The id of the last unhandled event that a trim has removed, or 0n if the position has reached it. */
  missedTo(): Promise<bigint>
}

export interface WatchedRead {
  readonly cursor: WatchedCursor
  /** The read continues after this event. */
  readonly start: EventReference
  /** True if the program has given the start, which then selects the nearest event. */
  readonly isChosen: boolean
  readonly follow: boolean
  readonly hasQuery: boolean
  readonly skipTrimmed: boolean
  /** True once the program needs no further event. */
  hasEnded(): boolean
}

type WatchedLog = Pick<BasicLogApi, 'read'>

export function watchGaps(log: WatchedLog, read: WatchedRead): GapWatch | undefined {
  if (!read.hasQuery && !isOverSeveral(read.cursor.topic)) return watchSequences(log, read)
  return read.skipTrimmed ? undefined : watchTrims(read)
}

function watchSequences(log: WatchedLog, read: WatchedRead): GapWatch {
  let previous = read.start
  return (events, { isCovered, isLast }) => {
    const before = previous
    const last = (previous = events.at(-1) ?? previous)
    const hasGap = last.sequence - before.sequence > events.length
    const gap = hasGap ? explainGap(log, read, before, events) : undefined
    if (!isLast || isCovered || read.skipTrimmed) return gap
    return Promise.resolve(gap).then((found) => found ?? lossAfter(read, last.id))
  }
}

/** The events should follow `before` without a gap. */
async function explainGap(
  log: WatchedLog,
  read: WatchedRead,
  before: EventReference,
  events: readonly LogEvent[],
): Promise<Gap | undefined> {
  const { cursor, start, isChosen, skipTrimmed } = read
  // A new cursor begins with the first event that is left, unless a trim has come since its read began.
  const isNew =
    before.sequence === 0 &&
    (await askLog(read, async () => !(await cursor.position()) && (await cursor.missedTo()) === 0n))
  const first = isNew ? events[0]!.sequence : before.sequence + 1
  const intactCount = events.findIndex(({ sequence }, index) => sequence !== first + index)
  if (intactCount < 0) return undefined
  const damage = await damageBefore(log, events[intactCount]!)
  if (damage !== undefined) return { error: damage, intactCount }
  if (skipTrimmed || (isChosen && before === start && intactCount === 0)) return undefined
  return { error: missedEventsError(cursor), intactCount }
}

function watchTrims(read: WatchedRead): GapWatch {
  let lastId = read.start.id
  return (events, { isCovered, isLast }) => {
    if (events.length === 0 && !isLast) return undefined
    const afterId = lastId
    lastId = events.at(-1)?.id ?? lastId
    return isCovered ? undefined : lossAfter(read, afterId)
  }
}

async function lossAfter(read: WatchedRead, id: bigint): Promise<Gap | undefined> {
  const { cursor } = read
  if ((await askLog(read, () => cursor.missedTo())) <= id) return undefined
  return { error: missedEventsError(cursor), intactCount: 0 }
}

/** A read never goes on without its check. A live read outlasts an outage, so it repeats the check. */
async function askLog<Answer>(read: WatchedRead, ask: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    try {
      return await ask()
    } catch (error) {
      const isOutage =
        isGoetheError(error, 'GOETHE_UNAVAILABLE') || isGoetheError(error, 'GOETHE_DEADLINE')
      if (!isOutage || !read.follow || read.hasEnded()) throw error
      await new Promise<void>((resolve) => systemClock().setTimer(resolve, lossCheckRetryMs))
    }
  }
}
