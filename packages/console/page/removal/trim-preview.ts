/** Finds where a trim would stop. */
import {
  isTimePosition,
  followsSource,
  letterTopicOf,
  textOfTime,
  trimPositionOfText,
} from '@goethe/core/internal'
import { describeTopic } from '../server/describe-topic.js'
import { firstEvent } from '../server/first-event.js'
import { idText } from '../server/ids.js'
import { loadLastId } from '../server/last-id.js'
import { logNow } from '../server/log-time.js'
import { inLogOrderAfter } from '../server/places.js'
import type { RequestOptions } from '../server/request.js'
import { type Removal, removalOf, sequenceOfId, sequenceOfTime } from './removal.js'

export interface Trim extends Removal {
  /** True if events before the time stay, because they have arrived after a younger one. */
  readonly keepsOlder: boolean
  /** Only for a trim by time of a topic with dead letters. The request must name this time, because a trim by id leaves the open ones. */
  readonly lettersBefore?: string | undefined
}

/** Resolves with null if there is no such topic. */
export async function previewTrim(
  topic: string,
  before: string,
  options: RequestOptions,
): Promise<Trim | null> {
  const [description, now] = await Promise.all([describeTopic(topic, options), logNow(options)])
  if (description === undefined) return null
  const value = valueOf(before, now)
  if (typeof value !== 'bigint' || !isTimePosition(before)) {
    const given = typeof value === 'bigint' ? await sequenceOfId(topic, value, options) : value
    const end = given === 'end' ? Infinity : given
    return { ...(await removalOf(description, { end, now }, options)), keepsOlder: false }
  }
  const past = notAhead(value, now)
  const letters = await describeTopic(letterTopicOf(topic), options)
  const lettersBefore =
    letters?.count &&
    (!letters.retention || followsSource(letters.retention, description.retention))
      ? textOfTime(past, true)
      : undefined
  const time = lettersBefore ? past : value
  const end = await sequenceOfTime(topic, time, options)
  const removal = { lettersBefore, ...(await removalOf(description, { end, now }, options)) }
  if (removal.kept === undefined || removal.hold) return { ...removal, keepsOlder: false }
  const older = { topic, until: textOfTime(time), from: inLogOrderAfter(removal.kept.id) }
  const found = await firstEvent(older, options)
  return { ...removal, keepsOlder: found !== undefined }
}

/** For a trim whose events cannot be counted: the same position in a form that reaches no event which arrives later. */
export async function fixedPosition(before: string, options: RequestOptions): Promise<string> {
  const [lastId, now] = await Promise.all([loadLastId(options), logNow(options)])
  const value = valueOf(before, now)
  if (typeof value === 'number') return before
  if (value !== 'end' && isTimePosition(before)) return textOfTime(notAhead(value, now), true)
  return value === 'end' || value > lastId ? idText(lastId + 1n) : before
}

/** A time in the future would reach events that arrive after the preview. */
function notAhead(time: bigint, now: bigint): bigint {
  return time < now ? time : now
}

function valueOf(before: string, now: bigint): bigint | number | 'end' {
  const parsed = trimPositionOfText(before, now)
  if ('expected' in parsed) throw new Error(`The position must be ${parsed.expected}`)
  return parsed.value
}
