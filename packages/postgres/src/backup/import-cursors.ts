/**
 * Turns core's record of a cursor into rows, as the reverse of export-cursors.ts. The record has ranges of events, and
 * `deliveries` needs a row for each open one. So this file computes the ranges of open events, and the database finds the
 * events in them.
 *
 * An event is *open* if the cursor has read it and not finished it. The record of one topic has the `acknowledged`
 * ranges of sequences, and the open events are the gaps between them. For several topics and for replayed dead
 * letters, it has the spans of `ahead`, and a span is open if it has `attempts`.
 */
import { LogEvent } from '@goethe/core/internal/api'
import { checkCursorTopics, isOverSeveral, replayConsumer } from '@goethe/core/internal/arguments'
import { type Spanned, spannedOf } from '@goethe/core/internal/cursor'
import {
  type CursorRecord,
  interruptedIdsOf,
  isDelayed,
  storedAttributes,
} from '@goethe/core/internal/format'
import { textOfId } from '../database/ids.js'
import { pageEventsMax } from '../limits.js'
import type { CursorName, SeekTarget } from '../operations/fields.js'
import type { ImportSteps } from './import-steps.js'

/** An event that waits for a retry has a delay, which counts from `storedAt`. */
type OpenState = [attempts: number, storedAt: string, delayMs: number | undefined]

interface OpenRange {
  readonly first: SeekTarget
  readonly behind: SeekTarget
  /** Undefined for an event that is not open. */
  stateOf(event: LogEvent): OpenState | undefined
}

/** Ranges of one topic, or of the topics of a cursor. */
export interface OpenWork {
  readonly topics: string
  readonly isReplay: boolean
  readonly ranges: OpenRange[]
  /** The ids of the jobs that were begun, although they have neither an attempt nor a delay. */
  readonly interrupted: ReadonlySet<bigint>
}

const afterId = (id: bigint): SeekTarget => ({ id: textOfId(id + 1n) })
const afterSequence = (sequence: number | bigint): SeekTarget => ({
  sequence: Number(sequence) + 1,
})

/**
 * The record of one topic may name an interrupted job only by its id, behind all sequences that it has. This adds the
 * sequence of the last one, so that each gets a delivery. The log must have the events.
 */
export async function withInterruptedJobs(
  steps: ImportSteps,
  { topics }: CursorName,
  record: CursorRecord,
): Promise<CursorRecord> {
  const ids = interruptedIdsOf(record.queries)
  if (ids.length === 0 || isOverSeveral(topics)) return record
  const lastId = ids.reduce((last, id) => (id > last ? id : last))
  const ranges = [[afterId(lastId - 1n), afterId(lastId)]]
  const [found] = await steps.ask('events_in_ranges', { topics, ranges, limit: 1 })
  const sequence = found?.[2] ?? 0
  if (sequence <= lastReadOf(record)) return record
  return { ...record, attempts: new Map([...record.attempts, [sequence, 0]]) }
}

/** The last event that a trim has taken before the cursor handled it, and whether a query has selected it. */
function missedOf({ missedTo, queries }: CursorRecord): object | undefined {
  if (missedTo === undefined) return undefined
  return { id: textOfId(missedTo), byQuery: queries?.every(({ text }) => text) === true }
}

export function rowOfCursor(name: CursorName, record: CursorRecord): object {
  const { id, sequence, hold, ahead, acknowledged, inherited } = record
  // A cursor without a position only waits to inherit, and its one entry tells where its added topics start.
  const waits = record.updatedAt === 0n && inherited !== undefined
  const lastRead = isNotes(name) ? sequence : lastReadOf(record)
  return {
    ...name,
    hold,
    bounded_hold: record.boundedHold,
    loss: record.loss && { count: record.loss.count, at: textOfId(record.loss.at) },
    missed: missedOf(record),
    reported_losses: record.loss?.isReported ? record.loss.count : 0,
    is_paused: record.paused === true,
    read_id: textOfId(ahead?.spans.at(-1)?.to ?? id),
    read_sequence: sequence,
    unread: lastRead > sequence ? afterSequence(lastRead) : undefined,
    updated_at: textOfId(record.updatedAt),
    // The record does not tell where the cursor began. So it may have skipped all events before its position.
    start_id: inherited?.sources.length ? 0 : textOfId(id),
    // The sessions of this log are positive, so none of them can equal an imported one.
    last_use: -record.session,
    sources: Object.fromEntries(inherited?.sources.map((one) => [one.topics, -one.session]) ?? []),
    kept_end: waits ? inherited.finished[0]?.ranges[0]?.toId.toString() : undefined,
    finished: (waits ? undefined : inherited)?.finished.flatMap(({ topics, except, ranges }) =>
      ranges.map(({ from, toId }) => {
        const first = isOverSeveral(topics) ? afterId(from - 1n) : afterSequence(from - 1n)
        return { topics, outside: except, first, through_id: textOfId(toId) }
      }),
    ),
    settled: isNotes(name)
      ? [{ from: 1, to: sequence }, ...acknowledged].map(({ from, to }) =>
          [from - 1, to].map(afterSequence),
        )
      : undefined,
  }
}

export function openWorkOf(name: CursorName, record: CursorRecord): OpenWork[] {
  if (isNotes(name)) return []
  const { topics, consumer } = name
  const interrupted = new Set(interruptedIdsOf(record.queries))
  const work = [...spannedOf(checkCursorTopics(topics), consumer, record)].map((spanned) => {
    const { selector } = spanned
    const isReplay = selector.type === 'topic'
    return { topics: isReplay ? selector.topic : topics, isReplay, ranges: rangesOf(spanned) }
  })
  return [{ topics, isReplay: false, ranges: gapsOf(record) }, ...work]
    .filter(({ ranges }) => ranges.length > 0)
    .map((open) => ({ interrupted, ...open }))
}

/** The log must have the cursor and its events. */
export async function importDeliveries(
  steps: ImportSteps,
  name: CursorName,
  { topics, isReplay, ranges, interrupted }: OpenWork,
): Promise<void> {
  const limit = pageEventsMax
  while (ranges.length > 0) {
    const asked = ranges.slice(0, limit).map(({ first, behind }) => [first, behind])
    const found = await steps.ask('events_in_ranges', { topics, ranges: asked, limit })
    const rows = found.flatMap(([index, id, sequence, topic, type, tags, metadata]) => {
      const attributes = storedAttributes(type ?? undefined, tags, metadata ?? undefined)
      const event = new LogEvent(BigInt(id), sequence, topic, new Uint8Array(0), attributes)
      const state = ranges[index]!.stateOf(event)
      return state ? [[id, ...state, interrupted.has(event.id)]] : []
    })
    if (rows.length > 0) await steps.take('import_deliveries', { ...name, isReplay, rows })
    if (found.length < limit) ranges.splice(0, limit)
    else {
      const [index, id] = found.at(-1)!
      ranges.splice(0, index + 1, { ...ranges[index]!, first: afterId(BigInt(id)) })
    }
  }
}

/** True for the cursor that only notes which dead letters of a topic were retried or discarded. It has no jobs. */
function isNotes({ topics, consumer }: CursorName): boolean {
  return consumer === replayConsumer && !isOverSeveral(topics)
}

/** The last sequence of which the record of one topic says anything. */
function lastReadOf(record: CursorRecord): number {
  const { sequence, acknowledged, deliveredTo, attempts, postponed } = record
  let last = Math.max(sequence, deliveredTo, acknowledged.at(-1)?.to ?? 0)
  for (const counted of attempts.keys()) last = Math.max(last, counted)
  // A postponed event may have had no attempt.
  return Math.max(last, postponed?.ranges.at(-1)?.to ?? 0)
}

/** The events of one topic between its acknowledged ranges. */
function gapsOf(record: CursorRecord): OpenRange[] {
  const { storedAt = 0n, ranges = [] } = record.postponed ?? {}
  const stateOf: OpenRange['stateOf'] = ({ sequence }) => {
    const attempts = record.attempts.get(sequence) ?? (sequence <= record.deliveredTo ? 1 : 0)
    return [attempts, textOfId(storedAt), rangeWith(ranges, sequence)?.delayMs]
  }
  const gaps: OpenRange[] = []
  let after = record.sequence
  for (const { from, to } of [...record.acknowledged, { from: lastReadOf(record) + 1, to: 0 }]) {
    if (from > after + 1)
      gaps.push({ first: afterSequence(after), behind: { sequence: from }, stateOf })
    after = Math.max(after, to)
  }
  return gaps
}

/** The open spans of several topics, or of replayed dead letters. */
function rangesOf({ ahead, selector, firstId, isOwn }: Spanned): OpenRange[] {
  const after = selector.type === 'topic' ? afterSequence : afterId
  return ahead.spans.flatMap((span, index) => {
    const { to, attempts, delayMs } = span
    if (attempts === undefined) return []
    const state: OpenState = [
      attempts,
      textOfId(ahead.storedAt),
      isDelayed(span) ? delayMs : undefined,
    ]
    return {
      first: index === 0 ? afterId(firstId - 1n) : after(ahead.spans[index - 1]!.to),
      behind: after(to),
      stateOf: (event) => (event.id >= firstId && isOwn(event) ? state : undefined),
    }
  })
}

/** The ranges ascend, and may be many. */
function rangeWith<Range extends { from: number; to: number }>(
  ranges: readonly Range[],
  sequence: number,
): Range | undefined {
  for (let low = 0, high = ranges.length; low < high;) {
    const middle = (low + high) >>> 1
    const range = ranges[middle]!
    if (range.to < sequence) low = middle + 1
    else if (range.from > sequence) high = middle
    else return range
  }
  return undefined
}
