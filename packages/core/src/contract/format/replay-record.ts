/**
 * Dead letters that went back to their consumer, which has not handled them yet. They are often
 * neighbours in their topic, so spans of sequences take few bytes for many of them.
 */
import type { RecordReader, RecordWriter } from './record.js'
import { type WorkAhead, readWorkAhead, writeWorkAhead } from './work-ahead.js'

/** The dead letters of one dead-letter topic. */
export interface StoredReplays {
  readonly topic: string
  /** No dead letter that went back has a lower id. */
  readonly firstId: bigint
  /**
   * By sequences instead of ids. Spans with a number of deliveries have the dead letters that went
   * back, and perhaps those of other consumers.
   */
  readonly ahead: WorkAhead
}

export function writeReplays(writer: RecordWriter, replays: readonly StoredReplays[]): void {
  writer.number(replays.length)
  for (const { topic, firstId, ahead } of replays) {
    writeWorkAhead(writer.text(topic).id(firstId), ahead)
  }
}

export function readReplays(reader: RecordReader): StoredReplays[] {
  return Array.from({ length: reader.number() }, () => ({
    topic: reader.text(),
    firstId: reader.id(),
    ahead: readWorkAhead(reader),
  }))
}
