/**
 * How a log's history records that damage has destroyed events. A history is a series of *spans*, one for each opening
 * that has written, and a point names a state by the name of its span and a last id.
 *
 * A log that has lost events keeps its spans, but gives their points another name from the first loss on. So a log that
 * still has these events denies such a point.
 *
 * Placeholders have guessed ids. So a position among them no longer tells which events were read. A span with a loss
 * keeps the end of these ids as its `firstId`: from there on, earlier positions hold again.
 */
import { spanNameBytes, type Loss, type Span } from '../format/span-record.js'
import { type Point, pointOfText } from '../arguments/history-point.js'
import { crc32 } from '../format/crc32.js'
import { type MarkedRange, writeMarked } from '../format/marked-ranges.js'
import { RecordWriter } from '../format/record.js'

export interface NewLoss extends Loss {
  /** No lost event or placeholder has a higher id. 0n if there is none. */
  readonly throughId: bigint
}

export function isLost({ loss }: Span, lastId: bigint): boolean {
  return loss !== undefined && lastId >= loss.fromId
}

/** True if a lost event and its placeholder may lie on different sides of this position. */
export function isAmongGuesses(span: Span, lastId: bigint): boolean {
  return isLost(span, lastId) && lastId < span.firstId
}

/** True if the span proves that the log never had an event with this id. */
export function isBeforeEvents({ loss, firstId }: Span, id: bigint): boolean {
  return loss === undefined && id < firstId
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

/** True for the point of a state with placeholders, or without a damaged record. */
export function hasLoss(point: string): boolean {
  return (pointOfText(point)?.name.length ?? 0) > 2 * spanNameBytes
}

export function withLoss(span: Span, loss: NewLoss | undefined): Span {
  if (loss === undefined) return span
  const before = span.loss ?? { fromId: loss.fromId, hash: 0 }
  const fromId = before.fromId < loss.fromId ? before.fromId : loss.fromId
  const { throughId } = loss
  // The first span also keeps the losses before it.
  const hasGuesses = throughId > span.firstId && (throughId > span.afterId || span.number === 1)
  const firstId = hasGuesses ? throughId : span.firstId
  return { ...span, firstId, loss: { fromId, hash: (before.hash + loss.hash) % 2 ** 32 } }
}

/** The loss of a log that has placeholders for these events. */
export function lossOfMarks(ranges: readonly MarkedRange[] = []): NewLoss | undefined {
  if (ranges.length === 0) return undefined
  const fromId = ranges.reduce((id, { firstId }) => (firstId < id ? firstId : id), 2n ** 64n)
  const throughId = ranges.reduce((id, { lastId }) => (lastId > id ? lastId : id), 0n)
  // A sealed record ends with its checksum.
  const hash = crc32(writeMarked(new RecordWriter(), ranges).seal().subarray(0, -4))
  return { fromId, throughId, hash }
}
