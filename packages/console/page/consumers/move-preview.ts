/**
 * Finds which events a consumer would skip or get again after a move. It compares the target with the consumer's
 * unfinished jobs. The server may cut their list off after the id `cutAfter`, and a count is then only a bound.
 */
import { isTimePosition, positionOfText } from '@goethe/core/internal/arguments'
import { dateOf } from '@goethe/core/internal/basics'
import type { Cursor, EventReference, StoredEvent } from '../server/answers.js'
import { type CursorName, isOverSeveral, loadCursor, mayInAll, readOf } from '../server/cursors.js'
import { firstEvent } from '../server/first-event.js'
import { idText } from '../server/ids.js'
import { loadLastId } from '../server/last-id.js'
import { logNow } from '../server/log-time.js'
import type { RequestOptions } from '../server/request.js'
import { type UnfinishedJobs, loadUnfinishedJobs } from '../server/unfinished-jobs.js'

export interface Move extends Target {
  /** The unfinished events before the target. */
  readonly skipped: { readonly count: number; readonly bound?: 'up to' | 'at least' }
  /** The number of finished events from the target on, with those that its query leaves out; 'some' if they cannot be counted. */
  readonly repeated: number | 'some'
}

/** Where a move goes. Unless `isTime` is set, it has an id, a sequence in the consumer's only topic, or both. */
interface Target {
  /**
   * The position for the server. It is never a relative time or 'end', so the move skips no event that arrives after
   * the preview.
   */
  readonly to: string
  readonly id?: bigint
  readonly sequence?: number | undefined
  readonly isEnd?: boolean
  /** True if the target is a time, and the user may not read the events to find the one at that time. */
  readonly isTime?: boolean
  /** Only for a user who may read it. */
  readonly event?: StoredEvent
}

/** Resolves with null if the consumer is gone. */
export async function previewMove(
  name: CursorName,
  position: string,
  options: RequestOptions,
): Promise<Move | null> {
  const target = await targetOf(name, position, options)
  const cursor = await loadCursor(name, options)
  if (cursor === null) return null
  return moveTo(target, cursor, await loadUnfinishedJobs(cursor, options))
}

/**
 * Brings a move up to date, right before it happens. Workers may have passed its target since the preview. A move that
 * was to repeat nothing then goes to their first unfinished job, and so skips the same jobs as before.
 */
export async function updateMove(name: CursorName, shown: Move): Promise<Move | null> {
  const end = await endOfLog({})
  const cursor = await loadCursor(name, {})
  if (cursor === null) return null
  const unfinished = await loadUnfinishedJobs(cursor, {})
  const isPassed =
    shown.repeated === 0 && repeatedBy({ ...shown, isEnd: false }, cursor, unfinished) !== 0
  return moveTo(
    isPassed ? (firstUnfinished(shown, cursor, unfinished) ?? end) : shown,
    cursor,
    unfinished,
  )
}

function moveTo(target: Target, cursor: Cursor, unfinished: UnfinishedJobs): Move {
  if (target.isTime) {
    const bound = cursor.isLagPartial ? 'at least' : 'up to'
    return { ...target, skipped: { count: cursor.lag, bound }, repeated: 'some' }
  }
  return {
    ...target,
    skipped: skippedBy(target, cursor, unfinished),
    repeated: repeatedBy(target, cursor, unfinished),
  }
}

/**
 * Finds the first unfinished job from a target on, as far as the list of jobs tells. Undefined if the consumer has
 * finished all of them.
 */
function firstUnfinished(
  target: Target,
  cursor: Cursor,
  { jobs, cutAfter }: UnfinishedJobs,
): Target | undefined {
  const job = jobs.find((one) => !isBefore(one, target))
  if (job && (cutAfter === undefined || BigInt(job.id) <= cutAfter)) return targetAt(job, cursor)
  if (cutAfter === undefined) return undefined
  return isBefore(cursor, target) ? { ...target, isEnd: false } : targetAfter(BigInt(cursor.id))
}

function targetAt({ id, sequence }: EventReference, name: CursorName): Target {
  return { to: idText(id), id: BigInt(id), sequence: isOverSeveral(name) ? undefined : sequence }
}

function targetAfter(id: bigint): Target & { readonly id: bigint } {
  return { to: `after:${idText(id)}`, id: id + 1n }
}

async function endOfLog(options: RequestOptions): Promise<Target & { readonly id: bigint }> {
  return { ...targetAfter(await loadLastId(options)), isEnd: true }
}

async function targetOf(name: CursorName, text: string, options: RequestOptions): Promise<Target> {
  // Before the read, so that an event which arrives meanwhile comes after the end.
  const end = await endOfLog(options)
  if (mayInAll('read', name)) {
    const event = await firstEvent({ ...readOf(name), from: text }, options)
    return event === undefined ? end : { ...targetAt(event, name), event }
  }
  const parsed = positionOfText(text, isTimePosition(text) ? await logNow(options) : 0n)
  const value = 'value' in parsed ? parsed.value : 'end'
  if (value === 'start') return { to: text, id: 0n }
  if (typeof value === 'number') return { to: text, sequence: value }
  if (typeof value === 'bigint' && isTimePosition(text))
    return { to: dateOf(value).toISOString(), isTime: true }
  const id = typeof value === 'object' && 'after' in value ? value.after + 1n : value
  return typeof id === 'bigint' && id < end.id ? { to: idText(id), id } : end
}

function skippedBy(
  target: Target,
  cursor: Cursor,
  { jobs, cutAfter }: UnfinishedJobs,
): Move['skipped'] {
  const count = jobs.filter((job) => isBefore(job, target)).length
  const kept = jobs[count]
  const isListed = cutAfter === undefined || (kept !== undefined && BigInt(kept.id) <= cutAfter)
  if (isListed || !isBefore(cursor, target)) return { count }
  // These numbers include the events that the consumer's query leaves out.
  if (target.sequence !== undefined)
    return { count: Math.min(target.sequence - 1 - cursor.sequence, cursor.lag), bound: 'up to' }
  if (target.isEnd && !cursor.isLagPartial) return { count: cursor.lag, bound: 'up to' }
  return { count, bound: 'at least' }
}

function repeatedBy(target: Target, cursor: Cursor, { handled }: UnfinishedJobs): Move['repeated'] {
  const { sequence, isEnd } = target
  if (isEnd) return 0
  if (sequence !== undefined)
    return handled.reduce(
      (sum, { from, to }) => sum + Math.max(to - Math.max(from, sequence) + 1, 0),
      0,
    )
  return (cursor.id !== '0' && !isBefore(cursor, target)) || cursor.acknowledgedAhead > 0
    ? 'some'
    : 0
}

function isBefore({ id, sequence }: EventReference, target: Target): boolean {
  return target.id === undefined ? sequence < target.sequence! : BigInt(id) < target.id
}
