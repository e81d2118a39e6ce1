/**
 * Encodes the use of a limit, so that it survives a restart: its occupied slots and the recent starts of its jobs. The
 * result is the value of a meta entry `limit:{name}` or `starts:{hashes}`. It has times on the wall clock, and memory
 * has monotonic ones.
 */
import type { Clock } from '../../../../contract/clock.js'
import { RecordReader, RecordWriter } from '../../../../contract/format/record.js'
import type { StartBatch, StartWindows } from './recent-starts.js'

export interface LimitRecord {
  /** The slots of workers in other processes, by their ids. */
  readonly slots: ReadonlyMap<string, number>
  readonly windows: StartWindows
}

/** One moment on both clocks, in milliseconds. */
export interface Moment {
  readonly wallMs: number
  readonly nowMs: number
}

export function momentOf({ clock, elapsedMs }: { clock: Clock; elapsedMs: () => number }): Moment {
  return { wallMs: Number(clock.now() / 1000n) / 1000, nowMs: elapsedMs() }
}

export function encodeLimit(
  { slots, windows }: LimitRecord,
  { wallMs, nowMs }: Moment,
): Uint8Array {
  const writer = new RecordWriter().number(slots.size)
  for (const [id, count] of slots) writer.text(id).number(count)
  writer.number(windows.size)
  for (const [perMs, batches] of windows) {
    writer.number(perMs).number(batches.length)
    for (const { atMs, count } of batches)
      writer.number(Math.max(Math.ceil(wallMs + atMs - nowMs), 0)).number(count)
  }
  return writer.seal()
}

/** A start in the future counts as one of this moment. Throws RecordError if the bytes are damaged. */
export function decodeLimit(bytes: Uint8Array, { wallMs, nowMs }: Moment): LimitRecord {
  const reader = new RecordReader(bytes)
  const list = <Row>(read: () => Row): Row[] => Array.from({ length: reader.number() }, read)
  const readBatch = (): StartBatch => ({
    atMs: nowMs - Math.max(wallMs - reader.number(), 0),
    count: reader.number(),
  })
  return {
    slots: new Map(list(() => [reader.text(), reader.number()])),
    windows: new Map(list(() => [reader.number(), list(readBatch)])),
  }
}
