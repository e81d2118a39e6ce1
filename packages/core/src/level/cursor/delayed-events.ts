/**
 * Finds and counts the events that wait for a retry. A cursor's record does not list them one by one:
 *
 * - A consumer of one topic has ranges of sequences with a delay, in `postponed`.
 * - A consumer of several topics divides the ids beyond its position into spans, in `ahead`. All events of a span have
 *   the same state, and a span is open while they are not handled.
 * - Dead letters that were sent back to a consumer (`replays`) have such spans over their sequences.
 *
 * So the events themselves must often be read. `spannedOf` tells which events each list of spans stands for, and its
 * `placeOf` returns the id or the sequence by which those spans count.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import { type CheckedPosition, atMostBeyond } from '../../contract/arguments/position.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { originalOf } from '../../contract/format/dead-letter-origin.js'
import { type StoredSpan, type WorkAhead, isDelayed } from '../../contract/format/work-ahead.js'
import { countedEventsMax } from '../../contract/limits.js'
import type { CursorContext } from './cursor-context.js'
import { type ReadBudget, endsCount } from './read-budget.js'
import { type Spanned, spannedOf } from '../../contract/cursor/spanned-events.js'

interface Delayed {
  readonly event: LogEvent
  readonly attempts: number
  /** UNIX nanoseconds. */
  readonly dueAt: bigint
}

/** Counts the delayed events in spans: those of a consumer of several topics, and the replayed dead letters of any. */
export function countDelayed(
  context: CursorContext,
  topics: CursorTopics,
  consumer: string,
  record: CursorRecord,
): Promise<number> {
  return countInAll(context, spannedOf(topics, consumer, record), isDelayed)
}

/** Counts those of `countDelayed` that have had no attempt. */
export function countPostponed(
  context: CursorContext,
  topics: CursorTopics,
  consumer: string,
  record: CursorRecord,
): Promise<number> {
  const isPostponed = (span: StoredSpan): boolean => isDelayed(span) && span.attempts === 0
  return countInAll(context, spannedOf(topics, consumer, record), isPostponed)
}

/** Counts the dead letters that went back to a consumer, and that have had an attempt or wait for one. */
export function countBegunReplays(
  context: CursorContext,
  topics: CursorTopics,
  consumer: string,
  record: CursorRecord,
): Promise<number> {
  return countInAll(context, spannedOf(topics, consumer, { ...record, ahead: undefined }), isBegun)
}

/**
 * The record of several topics does not show which of its events were removed or committed, so this corrects its counts
 * by reading. Resolves to undefined if none is open, or if there are more to read than the budget allows.
 */
export async function recount(
  budget: ReadBudget,
  topics: CursorTopics,
  consumer: string,
  record: CursorRecord,
): Promise<{ delayed: number; record: CursorRecord } | undefined> {
  if (budget.isSpent || !record.ahead?.spans.some(isOpen)) return undefined
  let delayed = 0
  const counted: WorkAhead[] = []
  for (const spanned of spannedOf(topics, consumer, record)) {
    const found = await readOpen(budget.context, spanned, isDelayed)
    budget.spend(found.readCount)
    if (!found.isWhole) return undefined
    delayed += found.wanted
    counted.push({ ...spanned.ahead, open: Math.min(spanned.ahead.open ?? Infinity, found.open) })
  }
  const [ahead, ...letters] = counted
  const replays = record.replays?.map((replay, index) => ({ ...replay, ahead: letters[index]! }))
  return { delayed, record: { ...record, ahead, replays } }
}

/** Yields the delayed events of the topics in their order, and then the delayed dead letters that went back. */
export async function* delayedEvents(
  context: CursorContext,
  topics: CursorTopics,
  consumer: string,
  record: CursorRecord,
): AsyncGenerator<Delayed> {
  const { storedAt = 0n, ranges = [] } = record.postponed ?? {}
  for (const { from: first, to, delayMs } of ranges) {
    // A commit leaves the ranges as they are.
    const from = Math.max(first, record.sequence + 1)
    if (from > to) continue
    const begin = () => Promise.resolve({ type: 'sequence', sequence: from } as const)
    for await (const event of context.readFrom(topics.selector, begin, { limit: to - from + 1 })) {
      if (event.sequence > to) break
      const attempts =
        record.attempts.get(event.sequence) ?? (event.sequence <= record.deliveredTo ? 1 : 0)
      yield { event, attempts, dueAt: dueAtOf(storedAt, delayMs) }
    }
  }
  for (const { ahead, selector, firstId, placeOf, isOwn } of spannedOf(topics, consumer, record)) {
    const areLetters = ahead !== record.ahead
    for (const [index, span] of ahead.spans.entries()) {
      if (!isDelayed(span)) continue
      const { to, attempts = 0, delayMs } = span
      const after = ahead.spans[index - 1]?.to
      const begin = async (): Promise<CheckedPosition> => {
        if (after === undefined) return { type: 'id', id: firstId }
        return areLetters
          ? { type: 'sequence', sequence: Number(after) + 1 }
          : { type: 'id', id: after + 1n }
      }
      const dueAt = dueAtOf(ahead.storedAt, delayMs)
      for await (const event of context.readFrom(selector, begin, {})) {
        if (placeOf(event) <= to && isOwn(event))
          yield { event: areLetters ? originalOf(event)! : event, attempts, dueAt }
        if (placeOf(event) >= to) break
      }
    }
  }
}

/** True for events that are delayed or in flight. */
function isOpen({ attempts }: StoredSpan): boolean {
  return attempts !== undefined
}

/** A postponed event may have had no attempt. */
function isBegun(span: StoredSpan): boolean {
  return (span.attempts ?? 0) > 0 || isDelayed(span)
}

/** A delay may be longer than a Date can tell. */
function dueAtOf(storedAt: bigint, delayMs: number): bigint {
  return atMostBeyond(storedAt + BigInt(delayMs) * 1_000_000n)
}

async function countInAll(
  context: CursorContext,
  all: Iterable<Spanned>,
  isWanted: (span: StoredSpan) => boolean,
): Promise<number> {
  let count = 0
  for (const spanned of all) count += await countIn(context, spanned, isWanted)
  return count
}

/** Counts the events in the spans that `isWanted` selects among the open ones. */
async function countIn(
  context: CursorContext,
  spanned: Spanned,
  isWanted: (span: StoredSpan) => boolean,
): Promise<number> {
  const { spans, open } = spanned.ahead
  const wanted = spans.filter(isWanted).length
  const openSpans = spans.filter(isOpen).length
  // The record tells the count if each open event has a span of its own, or if all of them are wanted.
  if (wanted === 0 || open === openSpans) return wanted
  if (open !== undefined && wanted === openSpans) return open
  return Math.max((await readOpen(context, spanned, isWanted)).wanted, wanted)
}

/** Counts the events that are not handled, and those of them that are in wanted spans. */
async function readOpen(
  context: CursorContext,
  { ahead: { spans }, selector, firstId, placeOf, isOwn }: Spanned,
  isWanted: (span: StoredSpan) => boolean,
): Promise<{ open: number; wanted: number; readCount: number; isWhole: boolean }> {
  const last = spans.findLast(isOpen)
  const begin = () => Promise.resolve({ type: 'id', id: firstId } as const)
  let [open, wanted, readCount, at] = [0, 0, 0, 0]
  if (last === undefined) return { open, wanted, readCount, isWhole: true }
  try {
    for await (const event of context.readFrom(selector, begin, { limit: countedEventsMax })) {
      if (placeOf(event) > last.to) break
      readCount++
      while (spans[at]!.to < placeOf(event)) at++
      if (spans[at]!.attempts === undefined || !isOwn(event)) continue
      open++
      if (isWanted(spans[at]!)) wanted++
    }
    return { open, wanted, readCount, isWhole: readCount < countedEventsMax }
  } catch (error) {
    if (!endsCount(error)) throw error
    return { open, wanted, readCount, isWhole: false }
  }
}
