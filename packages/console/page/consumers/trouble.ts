/** What is wrong with a consumer, and the orders of the list. */
import type { Cursor } from '../server/answers.js'
import { replayConsumer } from '../server/dead-letter.js'

/** The worst comes first. */
const troubles = ['lost', 'failed', 'stalled', 'retrying', 'paused'] as const

export type Trouble = (typeof troubles)[number]

const stalledAfterMs = 300_000

/** Nobody can undo a loss, so it stops being a trouble after a while. The page of the consumer still shows it. */
const lossShownMs = 7 * 24 * 3_600_000

export function troublesOf(cursor: Cursor, now = Date.now()): Trouble[] {
  const has = {
    lost: cursor.lastLostAt !== undefined && now - Date.parse(cursor.lastLostAt) < lossShownMs,
    failed: (cursor.failed ?? 0) > 0,
    stalled: isStalled(cursor, now),
    retrying: retryingOf(cursor) > 0,
    paused: cursor.paused === true,
  }
  return troubles.filter((trouble) => has[trouble])
}

/** The delayed jobs that have failed. The others were only postponed. */
export function retryingOf({ retrying = 0, postponed = 0 }: Cursor): number {
  return retrying - postponed
}

/**
 * Explains a cursor that Goethe itself uses only to mark a position. Such a cursor has no workers, and the events after
 * it are no jobs.
 */
export function purposeOf({ consumer, hold }: Cursor): string | undefined {
  if (consumer === replayConsumer)
    return 'This cursor only notes which dead letters were retried or discarded.'
  if (['keeper', 'quiet-keeper'].includes(consumer) && hold)
    return 'This cursor only keeps trims away from the runs of workflows.'
  return undefined
}

/** A long queue is no trouble while it moves, and a pause explains itself. */
function isStalled(cursor: Cursor, now: number): boolean {
  const { paused, running, oldestWaitingAt, updatedAt } = cursor
  if (paused || running || oldestWaitingAt === undefined || purposeOf(cursor)) return false
  return now - Math.max(Date.parse(oldestWaitingAt), Date.parse(updatedAt)) > stalledAfterMs
}

type Compare = (one: Cursor, other: Cursor) => number

const most =
  (count: (cursor: Cursor) => number): Compare =>
  (one, other) =>
    count(other) - count(one)
const byText = new Intl.Collator('en', { numeric: true }).compare
const byName: Compare = (a, b) => byText(a.consumer, b.consumer) || byText(a.topic, b.topic)
const byFailed = most(({ failed = 0 }) => failed)
const byWaiting = most(({ waiting }) => waiting)
const byWorst = most((cursor) => {
  const [worst] = troublesOf(cursor)
  return worst === undefined ? 0 : troubles.length - troubles.indexOf(worst)
})

/** Each order begins with what an operator looks for. */
export const orders = {
  trouble: (a, b) => byWorst(a, b) || byFailed(a, b) || most(retryingOf)(a, b) || byWaiting(a, b),
  name: byName,
  topics: (a, b) => byText(a.topic, b.topic),
  waiting: byWaiting,
  oldest: most(({ oldestWaitingAt: at }) => (at ? -Date.parse(at) : -Number.MAX_SAFE_INTEGER)),
  running: most(({ running = 0 }) => running),
  delayed: most(({ retrying = 0 }) => retrying),
  failed: byFailed,
} satisfies Record<string, Compare>

export type Order = keyof typeof orders

export function sorted(cursors: readonly Cursor[], order: Order, isReversed = false): Cursor[] {
  const sign = isReversed ? -1 : 1
  return [...cursors].sort((one, other) => sign * orders[order](one, other) || byName(one, other))
}
