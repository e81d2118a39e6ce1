/**
 * The lists in a cursor's record grow with the events that wait for a retry, and each commit changes only a few rows.
 * So long lists are stored as deltas: the first has all rows, and each further one has what a commit has changed.
 * The rest of the record is the head, which stays in the cursor's own entry.
 *
 * `ahead` has the states of the events of several topics, in spans of ids. `replays` has the same for the dead letters
 * that were sent back to the consumer.
 */
import { AttemptSnapshot } from './attempt-snapshots.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import type { PostponedRecord } from '../../contract/format/postponed-events.js'
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import {
  ChangedRows,
  type RowChange,
  type RowKind,
  changeBetween,
  writeChange,
} from './row-changes.js'
import type { SequenceRange } from '../../contract/format/sequence-ranges.js'
import {
  type StoredSpan,
  isDelayed,
  readSpan,
  writeSpan,
} from '../../contract/format/work-ahead.js'

/** The rows that grow with unsettled events. Acknowledged ranges do not count, because bits keep them small. */
export function unsettledRows({ attempts, postponed, ahead, replays = [] }: CursorRecord): number {
  const own = attempts.size + (postponed?.ranges.length ?? 0) + (ahead?.spans.length ?? 0)
  return replays.reduce((sum, replay) => sum + replay.ahead.spans.length, own)
}

/** The record with empty lists. `count` and `hash` describe the deltas that have its rows. */
export function headOf(record: CursorRecord, count: number, hash: number): CursorRecord {
  const { postponed, ahead, replays } = record
  return {
    ...record,
    acknowledged: [],
    attempts: new Map(),
    postponed: undefined,
    ahead: ahead && { ...ahead, spans: [] },
    replays: replays?.map((replay) => ({ ...replay, ahead: { ...replay.ahead, spans: [] } })),
    deltas: { count, hash, postponedAt: postponed?.storedAt ?? 0n },
  }
}

/** Without `before`, the delta has all rows. */
export function encodeDelta(before: CursorRecord | undefined, after: CursorRecord): Uint8Array {
  const writer = new RecordWriter()
  const write = <Row, Key extends number | bigint>(
    kind: RowKind<Row, Key>,
    rowsOf: (record: CursorRecord) => readonly Row[] | undefined,
  ): void => {
    const change = changeBetween(kind, (before && rowsOf(before)) ?? [], rowsOf(after) ?? [])
    writeChange(writer, kind, change)
  }
  write(acknowledgedRows, ({ acknowledged }) => acknowledged)
  writeChange(writer, attemptRows, changeOfAttempts(before?.attempts ?? new Map(), after.attempts))
  write(postponedRows, ({ postponed }) => postponed?.ranges)
  write(spanRows, ({ ahead }) => ahead?.spans)
  writer.number(after.replays?.length ?? 0)
  for (const { topic } of after.replays ?? []) {
    writer.text(topic)
    write(spanRows, ({ replays }) => replays?.find((one) => one.topic === topic)?.ahead.spans)
  }
  return writer.seal()
}

/** Fills the lists of a head. Throws RecordError if a delta is damaged. */
export function withDeltas(
  { deltas: chain, ...head }: CursorRecord,
  deltas: readonly Uint8Array[],
): CursorRecord {
  const acknowledged = new ChangedRows(acknowledgedRows)
  const attempts = new ChangedRows(attemptRows)
  const postponed = new ChangedRows(postponedRows)
  const spans = new ChangedRows(spanRows)
  let letters = new Map<string, ChangedRows<StoredSpan, bigint>>()
  for (const delta of deltas) {
    const reader = new RecordReader(delta)
    for (const rows of [acknowledged, attempts, postponed, spans]) rows.apply(reader)
    const earlier = letters
    letters = new Map()
    for (let left = reader.number(); left > 0; left--) {
      const topic = reader.text()
      const rows = earlier.get(topic) ?? new ChangedRows(spanRows)
      rows.apply(reader)
      letters.set(topic, rows)
    }
  }
  const ranges = postponed.toArray()
  return {
    ...head,
    acknowledged: acknowledged.toArray(),
    attempts: new Map(attempts.toArray()),
    postponed: ranges.length === 0 ? undefined : { storedAt: chain!.postponedAt, ranges },
    ahead: head.ahead && { ...head.ahead, spans: spans.toArray() },
    replays: head.replays?.map((replay) => ({
      ...replay,
      ahead: { ...replay.ahead, spans: letters.get(replay.topic)?.toArray() ?? [] },
    })),
  }
}

type Attempts = CursorRecord['attempts']
type AttemptRow = readonly [sequence: number, attempts: number]

/** The map has no order, and sorting it would cost more than these lookups. */
function changeOfAttempts(before: Attempts, after: Attempts): RowChange<AttemptRow, number> {
  const change: RowChange<AttemptRow, number> = { passedMs: 0, removed: [], put: [] }
  if (before === after) return change
  const differences = AttemptSnapshot.differences(before, after)
  for (const sequence of differences ?? []) {
    const attempts = after.get(sequence)
    if (attempts === before.get(sequence)) continue
    if (attempts === undefined) change.removed.push(sequence)
    else change.put.push([sequence, attempts])
  }
  if (differences !== undefined) return change
  let shared = 0
  after.forEach((attempts, sequence) => {
    const old = before.get(sequence)
    if (old !== undefined) shared++
    if (old !== attempts) change.put.push([sequence, attempts])
  })
  if (shared === before.size) return change
  for (const sequence of before.keys()) if (!after.has(sequence)) change.removed.push(sequence)
  return change
}

// A `RowKind` tells how to store and compare the rows of one list. Delays are handled apart from `isSame`: a delta
// says by how much all have become shorter (`passedMs`), so that the passing of time changes no row.
const bySequence = {
  writeKey: (writer: RecordWriter, sequence: number): unknown => writer.number(sequence),
  readKey: (reader: RecordReader): number => reader.number(),
}

const withoutDelays = {
  delayOf: (): undefined => undefined,
  withDelay: <Row>(row: Row): Row => row,
}

const acknowledgedRows: RowKind<SequenceRange, number> = {
  ...bySequence,
  ...withoutDelays,
  keyOf: ({ from }) => from,
  write: (writer, { from, to, toId }) => writer.number(from).number(to).id(toId),
  read: (reader) => ({ from: reader.number(), to: reader.number(), toId: reader.id() }),
  isSame: (one, other) => one.to === other.to && one.toId === other.toId,
}

const attemptRows: RowKind<AttemptRow, number> = {
  ...bySequence,
  ...withoutDelays,
  keyOf: ([sequence]) => sequence,
  write: (writer, [sequence, attempts]) => writer.number(sequence).number(attempts),
  read: (reader) => [reader.number(), reader.number()],
  isSame: (one, other) => one[1] === other[1],
}

const postponedRows: RowKind<PostponedRecord['ranges'][number], number> = {
  ...bySequence,
  keyOf: ({ from }) => from,
  write: (writer, { from, to, delayMs }) => writer.number(from).number(to).number(delayMs),
  read: (reader) => ({ from: reader.number(), to: reader.number(), delayMs: reader.number() }),
  isSame: (one, other) => one.to === other.to,
  delayOf: ({ delayMs }) => delayMs,
  withDelay: ({ from, to }, delayMs) => ({ from, to, delayMs }),
}

const spanRows: RowKind<StoredSpan, bigint> = {
  keyOf: ({ to }) => to,
  writeKey: (writer, to) => writer.id(to),
  readKey: (reader) => reader.id(),
  write: writeSpan,
  read: readSpan,
  isSame: (one, other) =>
    one.attempts === other.attempts && one.acknowledged === other.acknowledged,
  delayOf: (span) => (isDelayed(span) ? span.delayMs : undefined),
  withDelay: ({ to, attempts, acknowledged }, delayMs) =>
    delayMs === 0
      ? { to, attempts, acknowledged, delayMs, isOverdue: true }
      : { to, attempts, acknowledged, delayMs },
}
