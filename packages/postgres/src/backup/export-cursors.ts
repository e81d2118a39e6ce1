/**
 * Turns a cursor into core's record, which is its form in an export. The tables list the events that are open, and the
 * record those that are finished, so this file computes the one from the other. For one topic, the record has ranges of
 * sequences. For several topics, it has spans, which are ranges of ids.
 */
import { isOverSeveral } from '@goethe/core/internal/arguments'
import {
  type CursorRecord,
  type InheritedWork,
  type SequenceRange,
  type StoredReplays,
  type StoredSpan,
  encodeCursor,
  interruptedQuery,
  newCursor,
} from '@goethe/core/internal/format'
import { type ItemRow, type NamedRecord, hashedTextOf } from './records.js'

/**
 * An open event, from `export_deliveries` in export-cursors.sql. `delayMs` is set for a retry. For one topic, `before`
 * is the id of the previous event. For several, it is the number of finished events since the previous delivery. An
 * interrupted job was begun, although it has neither an attempt nor a delay.
 */
type Delivery = readonly [
  topic: string,
  id: string,
  sequence: number,
  attempts: number,
  delayMs: number | null,
  before: string,
  isInterrupted: boolean,
]

/** The notes of a dead-letter topic without their cursor. */
interface ExportedNotes {
  readonly topics: string
  readonly consumer: string
  readonly settled: readonly [from: number, to: number, toId: string][] | null
}

/** The answer of `export_cursor`. */
interface ExportedCursor extends ExportedNotes {
  readonly readId: string
  readonly readSequence: number
  readonly updatedAt: string
  readonly session: number
  readonly hold: boolean
  readonly boundedHold: boolean
  readonly isPaused: boolean
  readonly loss?: { count: number; at: string; isReported: boolean } | null
  readonly missedTo?: string | null
  readonly query: readonly ItemRow[] | null
  readonly deliveries: readonly Delivery[]
  readonly replays: readonly Delivery[]
  /** The number of finished events after the last delivery. */
  readonly lastFinished: number
  /** For a cursor that waits to inherit the progress of others: where the end was when it began to wait. */
  readonly keptEnd: string | null
  /** The `last_use` of each cursor from which this one has inherited, by its topics. An import may make it negative. */
  readonly sources: Readonly<Record<string, number>>
  /** True if another cursor has inherited from this one. */
  readonly hasHeir: boolean
  readonly finished: readonly ({
    readonly topics: string
    readonly except: string[]
    readonly ranges: [from: string, toId: string][]
  } | null)[]
}

export function exportedCursor(row: ExportedCursor | ExportedNotes): NamedRecord {
  const { topics, consumer } = row
  const record = 'readId' in row ? recordOf(row) : newCursor(topics)
  const settled = (row.settled ?? []).map(([from, to, id]) => ({ from, to, toId: BigInt(id) }))
  const bytes = encodeCursor(topics, withAcknowledged(record, settled))
  return { type: 'cursor', topic: topics, name: consumer, bytes }
}

function recordOf(row: ExportedCursor): CursorRecord {
  const { topics, session, hold } = row
  const record: CursorRecord = {
    ...newCursor(topics),
    ...{ updatedAt: BigInt(row.updatedAt), session, hold },
    queries: queriesOf(row),
    replays: replaysOf(row),
    inherited: inheritedOf(row),
    ...(row.boundedHold && { boundedHold: true }),
    ...(row.isPaused && { paused: true }),
    ...(row.missedTo && { missedTo: BigInt(row.missedTo) }),
    ...(row.loss && { loss: { ...row.loss, at: BigInt(row.loss.at) } }),
  }
  return isOverSeveral(topics) ? withSpans(record, row) : withSequences(record, row)
}

function queriesOf({ query, deliveries, replays }: ExportedCursor): CursorRecord['queries'] {
  // A consumer of core finds its open events by the stored queries. The empty text finds all of them.
  const text = deliveries.length + replays.length > 0 ? '' : query && hashedTextOf(query)
  if (text === null) return undefined
  const interrupted = deliveries.filter(isInterrupted).map(([, id]) => BigInt(id))
  return [{ text, waitMs: 0 }, ...(interrupted.length > 0 ? [interruptedQuery(interrupted)] : [])]
}

function isInterrupted([, , , , , , interrupted]: Delivery): boolean {
  return interrupted
}

function isBegun(delivery: Delivery): boolean {
  const [, , , attempts] = delivery
  return attempts > 0 || isInterrupted(delivery)
}

/** For a cursor of one topic. */
function withSequences(record: CursorRecord, row: ExportedCursor): CursorRecord {
  const finished: SequenceRange[] = []
  const attempts = new Map<number, number>()
  const ranges: { from: number; to: number; delayMs: number }[] = []
  const [, , deliveredTo = 0] = row.deliveries.findLast(isBegun) ?? []
  let from = 1
  for (const [, , sequence, count, delayMs, before] of row.deliveries) {
    if (from < sequence) finished.push({ from, to: sequence - 1, toId: BigInt(before) })
    // The record implies one attempt for an open event up to `deliveredTo`, and none for a later one.
    if (sequence <= deliveredTo && count !== 1) attempts.set(sequence, count)
    if (delayMs !== null) ranges.push({ from: sequence, to: sequence, delayMs })
    from = sequence + 1
  }
  if (from <= row.readSequence)
    finished.push({ from, to: row.readSequence, toId: BigInt(row.readId) })
  const postponed = ranges.length === 0 ? undefined : { storedAt: record.updatedAt, ranges }
  return withAcknowledged({ ...record, attempts, deliveredTo, postponed }, finished)
}

/** A range that follows the position moves it. */
function withAcknowledged(record: CursorRecord, ranges: readonly SequenceRange[]): CursorRecord {
  const [first, ...acknowledged] = ranges
  if (first === undefined) return record
  if (first.from > record.sequence + 1) return { ...record, acknowledged: ranges }
  return { ...record, id: first.toId, sequence: first.to, acknowledged }
}

/** For a cursor of several topics. */
function withSpans(record: CursorRecord, row: ExportedCursor): CursorRecord {
  const { deliveries, lastFinished } = row
  const readId = BigInt(row.readId)
  if (deliveries.length === 0) return { ...record, id: readId }
  const id = BigInt(deliveries[0]![1]) - 1n
  const spans = spansOf(id, deliveries, ([, own]) => BigInt(own))
  if (spans.at(-1)!.to < readId) spans.push(finishedSpan(readId, lastFinished))
  return { ...record, id, ahead: { storedAt: record.updatedAt, open: deliveries.length, spans } }
}

function replaysOf({ replays, updatedAt }: ExportedCursor): StoredReplays[] | undefined {
  if (replays.length === 0) return undefined
  return [...new Set(replays.map(([topic]) => topic))].map((topic) => {
    const own = replays.filter(([of]) => of === topic)
    const spans = spansOf(0n, own, ([, , sequence]) => BigInt(sequence))
    const ahead = { storedAt: BigInt(updatedAt), open: own.length, spans }
    return { topic, firstId: BigInt(own[0]![1]), ahead }
  })
}

/** Each delivery gets a span of its own, and so does each gap between them. */
function spansOf(
  after: bigint,
  deliveries: readonly Delivery[],
  positionOf: (delivery: Delivery) => bigint,
): StoredSpan[] {
  const spans: StoredSpan[] = []
  for (const delivery of deliveries) {
    const [, , , attempts, delayMs, before] = delivery
    const to = positionOf(delivery)
    if ((spans.at(-1)?.to ?? after) < to - 1n) spans.push(finishedSpan(to - 1n, Number(before)))
    const span = { to, attempts, acknowledged: 0, delayMs: delayMs ?? 0 }
    spans.push(delayMs === 0 ? { isOverdue: true, ...span } : span)
  }
  return spans
}

function finishedSpan(to: bigint, acknowledged: number): StoredSpan {
  return { to, attempts: undefined, acknowledged, delayMs: 0 }
}

function inheritedOf(row: ExportedCursor): InheritedWork | undefined {
  if (row.keptEnd !== null) {
    // Core takes only the range from this entry of a cursor that waits to inherit, so it excepts all topics.
    const ranges = [{ from: 0n, toId: BigInt(row.keptEnd) }]
    return { sources: [], finished: [{ topics: row.topics, except: [row.topics], ranges }] }
  }
  const sources = Object.entries(row.sources).map(([topics, lastUse]) => {
    return { topics, session: Math.abs(lastUse) }
  })
  const finished = row.finished
    .filter((entry) => entry !== null)
    .map(({ topics, except, ranges }) => ({
      topics,
      except,
      ranges: ranges.map(([from, toId]) => ({ from: BigInt(from), toId: BigInt(toId) })),
    }))
  if (sources.length > 0) return { sources, finished }
  // After a rollback, core looks for those that have inherited from a cursor only if its record has this field.
  return row.hasHeir && row.updatedAt !== '0' ? { sources: [], finished: [] } : undefined
}
