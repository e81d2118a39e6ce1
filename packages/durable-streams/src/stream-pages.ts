/**
 * Reads a stream in pages. The events of a fork begin with those of its source, which are read from
 * the topics where they are.
 */
import type { AbortSignalLike, LogEvent } from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import {
  type StreamPosition,
  beginning,
  isSamePosition,
  positionOfOffset,
} from './stream-position.js'
import type { Inherited, StreamRecord } from './stream-record.js'
import { StreamRefusal } from './stream-refusal.js'
import { type Stream, startOf, tailOf } from './streams.js'

export interface Page {
  readonly events: readonly LogEvent[]
  /** Where the next page begins. */
  readonly next: StreamPosition
  /** True if the page ends with the last event that the stream had when it was read. */
  readonly isUpToDate: boolean
}

interface PageOptions {
  readonly signal?: AbortSignalLike | undefined
  /** Default: as many as a page may have. */
  readonly eventsMax?: number | undefined
}

/** A range of events of a topic. */
export interface Range {
  readonly topic: string
  readonly after: StreamPosition
  /** Undefined for the stream's own events. */
  readonly through: StreamPosition | undefined
}

/** An answer has at most this many events and bytes, but at least one event. */
const pageEvents = 10_000
const pageBytes = 1024 * 1024

/** Returns the ranges of events that a stream consists of, in their order. */
export function rangesOf({ topic, record }: Pick<Stream, 'topic' | 'record'>): Range[] {
  return [...inheritedOf(record), { topic, after: startOf(record), through: undefined }]
}

/**
 * Returns the events after a position. Refuses a position if events after it were removed, because the
 * reader would miss them. At the beginning it returns what is left.
 */
export async function pageOf(
  log: StreamLog,
  stream: Stream,
  from: StreamPosition,
  { signal, eventsMax = pageEvents }: PageOptions = {},
): Promise<Page> {
  const events: LogEvent[] = []
  let bytes = 0
  let next = from
  const refusesGaps = !isSamePosition(from, beginning)
  for (const { topic, after, through, isCut } of rangesAfter(stream, from)) {
    let before: StreamPosition = after
    const to = through && through.id + 1n
    for await (const event of log.read(literally(topic), {
      from: { after: after.id },
      to,
      skipTrimmed: true,
      signal,
    })) {
      // The topic may have been created again after the range began, with sequences from 1.
      const isFirst = before === after && !isCut && event.sequence === 1
      if (refusesGaps && !isFirst && event.sequence !== before.sequence + 1)
        throw removedError(stream)
      const isFull = events.length > 0 && bytes + event.payload.length > pageBytes
      if (events.length >= eventsMax || isFull) return { events, next, isUpToDate: false }
      events.push(event)
      bytes += event.payload.length
      before = event
      next = { id: event.id, sequence: event.sequence }
    }
    const end = through ?? tailOf(stream)
    if (end.id <= next.id) continue
    // There were events up to here, and now there are none.
    if (refusesGaps && end.id > before.id) throw removedError(stream)
    next = end
  }
  return { events, next, isUpToDate: true }
}

/** Returns the rest of the ranges after a position. The first one is cut if the position is within it. */
function rangesAfter(stream: Stream, from: StreamPosition): (Range & { isCut: boolean })[] {
  const ranges = rangesOf(stream).map((range) => ({ ...range, isCut: false }))
  const at = ranges.findIndex(({ through }) => through === undefined || through.id > from.id)
  const [first, ...rest] = ranges.slice(at)
  const isBetween = from.id === 0n || ranges[at - 1]?.through?.id === from.id
  if (isBetween || from.id === first!.after.id) return [first!, ...rest]
  // The position is in a deleted stream that had the same name.
  if (from.id < first!.after.id) throw removedError(stream)
  return [{ ...first!, after: from, isCut: true }, ...rest]
}

function inheritedOf({ inherited = [] }: StreamRecord): Range[] {
  return inherited.map(({ topic, after, through }: Inherited) => ({
    topic,
    after: positionOfOffset(after)!,
    through: positionOfOffset(through)!,
  }))
}

function removedError({ topic }: Stream): StreamRefusal {
  return new StreamRefusal(
    410,
    'GOETHE_EVENT_NOT_FOUND',
    `Events of stream '${topic}' after this offset were removed; read from offset -1`,
  )
}
