import { earliestTimeMs } from '../limits.js'
import type { RecordReader, RecordWriter } from './record.js'

/**
 * How far the daily redaction of retention has come in a topic (`expired-events.ts`). It is done with each event that has
 * a time before `beforeMs` and an id up to `throughId`. Without this record, it only has to look at those events again.
 */
export interface ExpiryProgress {
  /** The age of the retention. With another one, the progress does not count. */
  readonly ageMs: number
  readonly beforeMs: number
  readonly throughId: bigint
  /** When it has last come to its end, in UNIX nanoseconds; 0 while it has not. */
  readonly doneAt: bigint
}

export function writeExpiryProgress(writer: RecordWriter, progress: ExpiryProgress): RecordWriter {
  const { ageMs, beforeMs, throughId, doneAt } = progress
  return writer
    .number(ageMs)
    .number(beforeMs - earliestTimeMs)
    .id(throughId)
    .id(doneAt)
}

export function readExpiryProgress(reader: RecordReader): ExpiryProgress {
  return {
    ageMs: reader.number(),
    beforeMs: reader.number() + earliestTimeMs,
    throughId: reader.id(),
    doneAt: reader.id(),
  }
}
