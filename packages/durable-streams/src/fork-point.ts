/** Finds out which events a fork inherits from its source. */
import type { LogEvent } from '@goethe/core'
import { literally } from '@goethe/core/internal'
import type { StreamLog } from './stream-log.js'
import { isJsonStream } from './stream-messages.js'
import { type Place, beginning, isSamePlace, offsetOf } from './stream-place.js'
import { pageOf, rangesOf } from './stream-pages.js'
import type { Inherited } from './stream-record.js'
import { StreamRefusal } from './stream-refusal.js'
import { type Stream, tailOf } from './streams.js'

export interface ForkPoint {
  readonly inherited: readonly Inherited[]
  /** The last inherited event. */
  readonly place: Place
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
  offset: Place,
  subOffset: number,
): Promise<ForkPoint> {
  if (!(await hasPlace(log, source, offset))) {
    throw invalid(`Stream-Fork-Offset is not an offset of stream '${source.topic}'`)
  }
  if (subOffset === 0) return pointAt(source, offset)
  if (isJsonStream(source.record.contentType)) {
    return pointAt(source, await placeAfter(log, source, offset, subOffset))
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

async function hasPlace(log: StreamLog, source: Stream, place: Place): Promise<boolean> {
  const ranges = rangesOf(source)
  if ([beginning, ranges[0]!.after, tailOf(source)].some((known) => isSamePlace(known, place)))
    return true
  const range = ranges.find(({ after, through }) => {
    return place.id > after.id && (through === undefined || place.id <= through.id)
  })
  const event = range && (await log.seek(literally(range.topic), place.id))
  return event !== undefined && isSamePlace(event, place)
}

/** Returns the place that is `count` events after another. */
async function placeAfter(
  log: StreamLog,
  source: Stream,
  from: Place,
  count: number,
): Promise<Place> {
  let place = from
  for (let left = count; left > 0;) {
    const { events } = await pageOf(log, source, place, { eventsMax: left })
    const last = events.at(-1)
    if (last === undefined) throw tooFar(`${count} messages`)
    place = last
    left -= events.length
  }
  return place
}

/** Returns the ranges of the source up to a place. */
function pointAt(source: Stream, place: Place): ForkPoint {
  const inherited: Inherited[] = []
  for (const { topic, after, through = place } of rangesOf(source)) {
    if (place.id <= after.id) continue
    const end = through.id < place.id ? through : place
    inherited.push({ topic, after: offsetOf(after), through: offsetOf(end) })
  }
  return { inherited, place, copied: [] }
}

function tooFar(missing: string): StreamRefusal {
  return invalid(
    `Stream-Fork-Sub-Offset is too large: there are fewer than ${missing} after the offset`,
  )
}

function invalid(message: string): StreamRefusal {
  return new StreamRefusal(400, 'GOETHE_INVALID_ARGUMENT', message)
}
