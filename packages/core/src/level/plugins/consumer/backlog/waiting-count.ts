/**
 * Counts the events that wait for a worker of a consumer, and lists the oldest. The count reads only the gaps between
 * the acknowledged and the delayed events, so a long series of those costs nothing. A redacted event is a removed job,
 * and does not count.
 *
 * The record of a cursor over one topic has its progress as ranges of sequences. Over several topics, and for replayed
 * dead letters, it has `ahead`: consecutive *spans* after its position, which have `attempts` unless they are settled.
 * The `ReadBudget` bounds the events that one call reads, and a count is partial once that is spent.
 */
import type { CursorDescription } from '../../../../contract/api/cursor-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { CursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import { anyOf } from '../../../../contract/arguments/event-match.js'
import type { CheckedQuery } from '../../../../contract/arguments/event-query.js'
import type { CheckedPosition, CheckedTopics } from '../../../../contract/arguments/position.js'
import { dateOf } from '../../../../contract/clock.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { isOf, originalOf } from '../../../../contract/format/dead-letter-origin.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import { type WorkAhead, isDelayed } from '../../../../contract/format/work-ahead.js'
import { waitingCountMax } from '../../../../contract/limits.js'
import { type ReadBudget, endsCount } from '../../../cursor/read-budget.js'
import { redactedSequences } from './redacted-sequences.js'
import { cursorFilterOf } from './cursor-filter.js'

export type Waiting = Pick<CursorDescription, 'waiting' | 'isWaitingPartial' | 'oldestWaitingAt'>

export interface CountedCursor {
  readonly topics: CursorTopics
  readonly consumer: string
  readonly record: CursorRecord
  /** False if the log is known to have no redacted event. */
  readonly mayHaveRedactions?: boolean
}

/** What only the workers of a consumer can tell. */
export interface LiveWork {
  readonly running: readonly LogEvent[]
  /** What they read. The record has only hashes of its tags, by which no search finds events. */
  readonly query: CheckedQuery | undefined
}

/** Sequences or ids, both inclusive. */
interface Gap {
  readonly from: bigint
  readonly to: bigint
}

/** Some events in the order of their ids. Only those in the gaps can wait. */
interface Source {
  readonly selector: CheckedTopics
  readonly gaps: readonly Gap[]
  readonly match?: CheckedQuery | undefined
  /** Where the first gap begins, if an id tells that. To find a sequence takes a search. */
  readonly firstId?: bigint | undefined
  /** Set if each event in the gaps waits. The count then reads only the first. */
  readonly count?: number | undefined
  /** With `count`: the id of the first event in the gaps, if the log finds it without a scan. */
  readonly oldestId?: () => bigint | undefined
  waits(event: LogEvent): boolean
}

/** After so many events outside the gaps, it is cheaper to begin a new read at the next gap. */
const skippedMax = 32

export async function countWaiting(
  budget: ReadBudget,
  cursor: CountedCursor,
  live: LiveWork | undefined,
): Promise<Waiting> {
  let [waiting, isPartial] = [0, false]
  let oldestId: bigint | undefined
  const note = ({ id }: { id: bigint }): void => {
    if (id < (oldestId ?? Infinity)) oldestId = id
  }
  for (const source of await sourcesOf(budget, cursor, live)) {
    const id = budget.isSpent ? undefined : source.oldestId?.()
    if (id !== undefined) {
      budget.spend(1)
      note({ id })
      waiting += source.count!
      continue
    }
    const found = await readWaiting(budget, source, waitingCountMax, note)
    waiting += source.count ?? found.count
    isPartial ||= source.count === undefined && found.isPartial
  }
  return {
    waiting,
    ...(isPartial && { isWaitingPartial: true }),
    ...(oldestId !== undefined && { oldestWaitingAt: dateOf(oldestId) }),
  }
}

/**
 * Visits the oldest `countMax` waiting events of the consumer's topics, and as many originals of its replayed dead
 * letters. Resolves with false if more may wait.
 */
export async function visitWaiting(
  budget: ReadBudget,
  cursor: CountedCursor,
  live: LiveWork | undefined,
  countMax: number,
  visit: (event: LogEvent) => void,
): Promise<boolean> {
  let isWhole = true
  for (const [index, source] of (await sourcesOf(budget, cursor, live)).entries()) {
    const found = await readWaiting(budget, { ...source, count: undefined }, countMax, (event) =>
      visit(index === 0 ? event : originalOf(event)!),
    )
    isWhole &&= !found.isPartial
  }
  return isWhole
}

/** The consumer's topics come first, and then each topic with replayed dead letters. */
async function sourcesOf(
  budget: ReadBudget,
  cursor: CountedCursor,
  live: LiveWork | undefined,
): Promise<Source[]> {
  const { topics, consumer, record } = cursor
  const running = new Set(live?.running.map(({ id }) => id))
  const inTopics = await topicEvents(budget, cursor, live, running)
  const replays = (record.replays ?? []).map(({ topic, firstId, ahead }): Source => {
    const waits = (letter: LogEvent): boolean =>
      isOf(letter, topics.name, consumer) &&
      !isRedacted(letter.attributes) &&
      !running.has(originalOf(letter)!.id)
    const gaps = gapsIn(ahead, 0n)
    return {
      selector: { type: 'topic', topic },
      gaps,
      firstId: gaps[0]?.from === 1n ? firstId : undefined,
      waits,
    }
  })
  return [inTopics, ...replays]
}

/** The events of the consumer's topics. */
async function topicEvents(
  budget: ReadBudget,
  { topics: { selector }, record, mayHaveRedactions = true }: CountedCursor,
  live: LiveWork | undefined,
  running: ReadonlySet<bigint>,
): Promise<Source> {
  const { context } = budget
  // `getsAll` is true if the cursor gets each unredacted event of one topic, so that sequences can count them.
  const { queries, getsAll, gets } = cursorFilterOf(selector, record)
  const waits = (event: LogEvent): boolean => !running.has(event.id) && gets(event)
  // Without a running worker, the search can use only the `wider` form of a stored query, which has no tags.
  const match = queries && (live?.query ?? anyOf(queries.map(({ wider }) => wider)))
  if (selector.type !== 'topic') {
    const { id, ahead } = record
    const unread = { from: (ahead?.spans.at(-1)?.to ?? id) + 1n, to: context.lastId() }
    const gaps = [...(ahead ? gapsIn(ahead, id) : []), unread].filter(({ from, to }) => from <= to)
    return { selector, gaps, match, waits }
  }
  const state = await context.states.load(selector.topic)
  const { trimmed, lastSequence } = state
  const begun = live?.running.filter(({ topic }) => topic === selector.topic) ?? []
  const mustRead = !getsAll
  const afterId = record.id > trimmed.id ? record.id : trimmed.id
  const redacted =
    mustRead || !mayHaveRedactions ? [] : await redactedSequences(budget, selector.topic, afterId)
  const others = [...begun.map(({ sequence }) => sequence), ...redacted]
  const gaps = openSequences(record, others, trimmed.sequence, lastSequence)
  const firstId = gaps[0]?.from === BigInt(record.sequence + 1) ? record.id + 1n : undefined
  if (mustRead) return { selector, gaps, match, firstId, waits }
  const count = gaps.reduce((sum, { from, to }) => sum + Number(to - from) + 1, 0)
  const oldestId = (): bigint | undefined =>
    gaps[0] && context.cachedId(state, Number(gaps[0].from))
  return { selector, gaps, firstId, count, oldestId, waits: () => true }
}

/** The sequences of a topic that are neither trimmed, acknowledged, delayed nor among `others`. */
function openSequences(
  record: CursorRecord,
  others: readonly number[],
  trimmed: number,
  last: number,
): Gap[] {
  const closed = [
    ...record.acknowledged,
    ...(record.postponed?.ranges ?? []),
    ...others.map((sequence) => ({ from: sequence, to: sequence })),
    { from: last + 1, to: Infinity },
  ]
  closed.sort((one, other) => one.from - other.from)
  const gaps: Gap[] = []
  let next = Math.max(record.sequence, trimmed) + 1
  for (const { from, to } of closed) {
    if (from > next) gaps.push({ from: BigInt(next), to: BigInt(from - 1) })
    next = Math.max(next, to + 1)
  }
  return gaps
}

/** The spans whose events are neither settled nor delayed. The first span begins behind `after`. */
function gapsIn({ spans }: WorkAhead, after: bigint): Gap[] {
  return spans.flatMap((span, index) => {
    if (span.attempts === undefined || isDelayed(span)) return []
    return { from: (spans[index - 1]?.to ?? after) + 1n, to: span.to }
  })
}

async function readWaiting(
  budget: ReadBudget,
  source: Source,
  countMax: number,
  visit: (event: LogEvent) => void,
): Promise<{ count: number; isPartial: boolean }> {
  let count = 0
  try {
    for await (const event of eventsInGaps(budget, source)) {
      if (event !== undefined && source.waits(event)) {
        if (count === countMax) return { count, isPartial: true }
        visit(event)
        count++
      } else if (budget.isSpent) return { count, isPartial: true }
    }
  } catch (error) {
    if (!endsCount(error)) throw error
    return { count, isPartial: true }
  }
  return { count, isPartial: false }
}

/** Yields undefined for an event that it has read between the gaps. */
async function* eventsInGaps(
  budget: ReadBudget,
  { selector, gaps, match, firstId, count }: Source,
): AsyncGenerator<LogEvent | undefined> {
  const isOfOne = selector.type === 'topic'
  const options = { match, limit: count === undefined ? undefined : 1 }
  for (let at = 0, skipped = Infinity; at < gaps.length && skipped > skippedMax;) {
    const { from } = gaps[at]!
    const id = isOfOne ? (at === 0 ? firstId : undefined) : from
    const start: CheckedPosition =
      id === undefined ? { type: 'sequence', sequence: Number(from) } : { type: 'id', id }
    skipped = 0
    for await (const event of budget.context.readFrom(selector, async () => start, options)) {
      budget.spend(1)
      const position = isOfOne ? BigInt(event.sequence) : event.id
      while (gaps[at]!.to < position) if (++at === gaps.length) return
      const isInside = position >= gaps[at]!.from
      yield isInside ? event : undefined
      if (position === gaps.at(-1)!.to) return
      skipped = isInside ? 0 : skipped + 1
      if (skipped > skippedMax) break
    }
  }
}
