/**
 * Turns a position that the user has typed into a place, which means the same in both directions and in all topics. A
 * place is a time and an id, the two keys by which the console sorts events. A late event is one whose own time differs
 * from its arrival, so that its id does not tell its time.
 */
import { isTimePosition, positionOfText, timeMin } from '@goethe/core/internal/arguments'
import { futureTimeMsMax } from '@goethe/core/internal/basics'
import type { Selector } from '../parts/selector.js'
import { mistakeText } from '../parts/typed-values.js'
import type { EventPlace, LogStatus } from '../server/answers.js'
import { type CursorList, cursorsPathOf } from '../server/cursors.js'
import { idText, timeOfId } from '../server/ids.js'
import { pathOf } from '../server/path.js'
import { type Place, receiptOf } from '../server/places.js'
import { type RequestOptions, call } from '../server/request.js'

export interface Boundary {
  /** The events before the position come before this place. */
  readonly place: Place
  /**
   * The place as a value for `since` or `until`, in UNIX nanoseconds. It cannot tell apart the late events of one
   * millisecond.
   */
  readonly bound: bigint
  /** True for the place of a late event. */
  readonly isLate?: boolean
  /** 'end' stands for the end of the log, or a position beyond it. */
  readonly kind: 'time' | 'event' | 'end'
}

export const nanosecondsPerMs = 1_000_000n

/** A position in the log stands for the place of its next event. An error names the `field` of the form. */
export async function boundaryOf(
  field: string,
  text: string,
  { topic, prefix }: Selector,
  options: RequestOptions,
): Promise<Boundary> {
  const parsed = positionOfText(text, BigInt(Date.now()) * nanosecondsPerMs)
  if ('expected' in parsed) throw new Error(mistakeText(field, text, parsed))
  const { value } = parsed
  const seek = async (at: string): Promise<EventPlace | null> => {
    const path = pathOf(['v1', 'seek'], { topic, prefix, at })
    return (await call<{ event: EventPlace | null }>(path, options)).event
  }
  if (value === 'start') return { ...atTime(timeMin), kind: 'event' }
  if (typeof value === 'bigint') {
    const event = isTimePosition(text) ? null : await seek(text)
    return event?.id === String(value) ? atEvent(event) : atTime(value)
  }
  // Before the seek, so that an event which arrives meanwhile comes after the end.
  const end = atEnd(await call<LogStatus>('v1/status', options))
  if (value === 'end') return end
  let at = text
  if (typeof value === 'object' && 'after' in value) at = `after:${idText(value.after)}`
  else if (topic === undefined) {
    throw new Error(
      `"${field}" is '${text}', which is a position in one topic. Open that topic, or enter a time or an id`,
    )
  } else if (typeof value === 'object' && 'cursor' in value) {
    // The server reads an unknown cursor as the start, which would hide a wrong name.
    const path = cursorsPathOf({ topic, consumer: value.cursor })
    const { cursors } = await call<CursorList>(path, options)
    const cursor = cursors.find((one) => one.topic === topic) ?? cursors[0]
    if (cursor === undefined)
      throw new Error(`"${field}" is '${text}', but this topic has no such cursor`)
    at = `after:${idText(cursor.id)}`
  }
  const event = await seek(at)
  return event === null ? end : atEvent(event)
}

function atTime(time: bigint): Boundary {
  // The id 0 comes before all events of a millisecond. Only an id can divide one, and no id is before 1970.
  const id = time < 0n || time % nanosecondsPerMs === 0n ? '0' : String(time)
  return { place: { id, time: timeOfId(String(time)) }, bound: time, kind: 'time' }
}

function atEvent(event: EventPlace): Boundary {
  // `receiptOf` gives the time of arrival only for a late event.
  const isInOrder = receiptOf(event) === undefined
  const bound = isInOrder ? BigInt(event.id) : BigInt(Date.parse(event.time)) * nanosecondsPerMs
  return { place: { id: event.id, time: event.time }, bound, isLate: !isInOrder, kind: 'event' }
}

function atEnd({ lastId }: LogStatus): Boundary {
  const bound = BigInt(lastId) + 1n
  // The time of an event may be a little ahead of its id.
  const { place } = atTime(bound + BigInt(futureTimeMsMax + 1) * nanosecondsPerMs)
  return { place, bound, kind: 'end' }
}
