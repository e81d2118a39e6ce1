/**
 * What consumers of several topics have done after their position. Their events have no common
 * sequence, so the record divides the ids after the position into spans. All events of a span have
 * the same state, and each span begins right after the one before.
 */
import type { RecordReader, RecordWriter } from './record.js'

export interface WorkAhead {
  /** When the delays were stored, in UNIX nanoseconds. */
  storedAt: bigint
  /** Number of events in the spans that are not settled; undefined if nobody has counted them. */
  open: number | undefined
  spans: readonly StoredSpan[]
}

export interface StoredSpan {
  /** The last id of the span. */
  to: bigint
  /**
   * Number of deliveries of its events, which are not settled; undefined if they are acknowledged,
   * no longer exist, or do not match.
   */
  attempts: number | undefined
  /** Number of its events that were acknowledged. */
  acknowledged: number
  /** Milliseconds after `storedAt` before which the events are not delivered again. */
  delayMs: number
  /** True if a delay had ended at `storedAt`, and the events still waited for their delivery. */
  isOverdue?: true
}

/** Whether the events wait for a retry. */
export function isDelayed({ delayMs, isOverdue }: StoredSpan): boolean {
  return delayMs > 0 || isOverdue === true
}

/** No work after the position. */
export const noWorkAhead: WorkAhead = { storedAt: 0n, open: 0, spans: [] }

export function writeWorkAhead(writer: RecordWriter, { storedAt, open, spans }: WorkAhead): void {
  writer
    .id(storedAt)
    .number(open === undefined ? 0 : open + 1)
    .number(spans.length)
  for (const span of spans) writeSpan(writer, span)
}

export function writeSpan(writer: RecordWriter, span: StoredSpan): void {
  const { to, attempts, acknowledged, delayMs, isOverdue } = span
  writer.id(to)
  if (attempts === undefined) writer.number(0).number(acknowledged)
  else if (delayMs === 0 && !isOverdue) writer.number(attempts * 2 + 1)
  else writer.number(attempts * 2 + 2).number(delayMs)
}

export function readWorkAhead(reader: RecordReader): WorkAhead {
  const storedAt = reader.id()
  const open = reader.number()
  const spans = Array.from({ length: reader.number() }, () => readSpan(reader))
  return { storedAt, open: open === 0 ? undefined : open - 1, spans }
}

export function readSpan(reader: RecordReader): StoredSpan {
  const to = reader.id()
  const state = reader.number()
  if (state === 0) return { to, attempts: undefined, acknowledged: reader.number(), delayMs: 0 }
  const attempts = Math.floor((state - 1) / 2)
  const hasDelay = state % 2 === 0
  const span = { to, attempts, acknowledged: 0, delayMs: hasDelay ? reader.number() : 0 }
  return hasDelay && span.delayMs === 0 ? { isOverdue: true, ...span } : span
}
