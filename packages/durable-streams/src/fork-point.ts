/**
 * Finds out which events a fork inherits from its source. A *fork* is a stream that begins with the messages of another
 * one. So a stream consists of *ranges*: those that it has inherited from other topics, and then its own topic. A range
 * has the events after `after`, up to and including `through`.
 */
import type { LogEvent } from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import { isJsonStream } from './stream-messages.js'
import { type StreamPosition, beginning, isSamePosition, offsetOf } from './stream-position.js'
import { pageOf, rangesOf } from './stream-pages.js'
import type { Inherited } from './stream-record.js'
import { StreamRefusal } from './stream-refusal.js'
import { type Stream, tailOf } from './streams.js'

export interface ForkPoint {
  readonly inherited: readonly Inherited[]
  /** The last inherited event. */
  readonly position: StreamPosition
  /**
   * The beginning of the next event, if the fork begins within it. The fork has a copy, with the type
   * and the tags by which a redaction finds it.
   */
  readonly copied: readonly Pick<LogEvent, 'payload' | 'type' | 'tags'>[]
}

/**
 * Returns the point that is `subOffset` messages after an offset of a stream of JSON, or as many
 * bytes in any other stream. Refuses a point that the stream does not have.
 */
export async function forkPointOf(
  log: StreamLog,
  source: Stream,
  offset: StreamPosition,
  subOffset: number,
): Promise<ForkPoint> {
  if (!(await hasPosition(log, source, offset))) {
    throw invalid(`Stream-Fork-Offset is not an offset of stream '${source.topic}'`)
  }
  if (subOffset === 0) return pointAt(source, offset)
  if (isJsonStream(source.record.contentType)) {
    return pointAt(source, await positionAfter(log, source, offset, subOffset))
  }
  const { events, next } = await pageOf(log, source, offset, { eventsMax: 1 })
  const { payload } = events[0] ?? { payload: new Uint8Array() }
  if (payload.length < subOffset) throw tooFar(`${subOffset} bytes of one message`)
  if (payload.length === subOffset) return pointAt(source, next)
  const { type, tags } = events[0]!
  return {
    ...pointAt(source, offset),
    copied: [{ payload: payload.slice(0, subOffset), type, tags }],
  }
}

async function hasPosition(
  log: StreamLog,
  source: Stream,
  position: StreamPosition,
): Promise<boolean> {
  const ranges = rangesOf(source)
  if (
    [beginning, ranges[0]!.after, tailOf(source)].some((known) => isSamePosition(known, position))
  )
    return true
  const range = ranges.find(({ after, through }) => {
    return position.id > after.id && (through === undefined || position.id <= through.id)
  })
  const event = range && (await log.seek(literally(range.topic), position.id))
  return event !== undefined && isSamePosition(event, position)
}

/** Returns the position that is `count` events after another. */
async function positionAfter(
  log: StreamLog,
  source: Stream,
  from: StreamPosition,
  count: number,
): Promise<StreamPosition> {
  let position = from
  for (let left = count; left > 0;) {
    const { events } = await pageOf(log, source, position, { eventsMax: left })
    const last = events.at(-1)
    if (last === undefined) throw tooFar(`${count} messages`)
    position = last
    left -= events.length
  }
  return position
}

/** Returns the ranges of the source up to a position. */
function pointAt(source: Stream, position: StreamPosition): ForkPoint {
  const inherited: Inherited[] = []
  for (const { topic, after, through = position } of rangesOf(source)) {
    if (position.id <= after.id) continue
    const end = through.id < position.id ? through : position
    inherited.push({ topic, after: offsetOf(after), through: offsetOf(end) })
  }
  return { inherited, position, copied: [] }
}

function tooFar(missing: string): StreamRefusal {
  return invalid(
    `Stream-Fork-Sub-Offset is too large: there are fewer than ${missing} after the offset`,
  )
}

function invalid(message: string): StreamRefusal {
  return new StreamRefusal(400, 'GOETHE_INVALID_ARGUMENT', message)
}
