/**
 * A log that has lost events keeps its spans, but gives their points another name from the first loss on. So a log
 * that still has these events denies such a point.
 */
import { spanNameBytes, type Loss, type Span } from '../format/span-record.js'
import { type Point, pointOfText } from '../arguments/history-point.js'
import { crc32 } from '../format/crc32.js'
import { type MarkedRange, writeMarked } from '../format/marked-ranges.js'
import { RecordWriter } from '../format/record.js'

export function isLost({ loss }: Span, lastId: bigint): boolean {
  return loss !== undefined && lastId >= loss.fromId
}

/** The name that the points of a span have at this last id. */
export function nameAt(span: Span, lastId: bigint): string {
  return isLost(span, lastId)
    ? span.name + span.loss!.hash.toString(16).padStart(8, '0')
    : span.name
}

/** The same point in a log that has lost nothing. */
export function withoutLoss(point: Point): Point {
  return { ...point, name: point.name.slice(0, 2 * spanNameBytes) }
}

/** True for the point of a state with marks of lost events, or without a damaged record. */
export function hasLoss(point: string): boolean {
  return (pointOfText(point)?.name.length ?? 0) > 2 * spanNameBytes
}

export function withLoss(span: Span, loss: Loss | undefined): Span {
  if (loss === undefined) return span
  const before = span.loss ?? { fromId: loss.fromId, hash: 0 }
  const fromId = before.fromId < loss.fromId ? before.fromId : loss.fromId
  return { ...span, loss: { fromId, hash: (before.hash + loss.hash) % 2 ** 32 } }
}

/** The loss of a log that has marks in place of these events. */
export function lossOfMarks(ranges: readonly MarkedRange[] = []): Loss | undefined {
  if (ranges.length === 0) return undefined
  const fromId = ranges.reduce((id, { firstId }) => (firstId < id ? firstId : id), 2n ** 64n)
  // A sealed record ends with its checksum.
  return { fromId, hash: crc32(writeMarked(new RecordWriter(), ranges).seal().subarray(0, -4)) }
}
