/**
 * A seek by time in topics that have events *out of order*, whose id does not tell their time. It works with *places*,
 * which are sort keys of millisecond and id.
 */
import type { LogEvent } from '../api/log-event.js'
import type { EventQuery } from '../api/read-api.js'
import { checkQuery } from '../arguments/event-query.js'
import type { CheckedSeek } from '../read/seek-options.js'
import { AgeFloors } from './age-floors.js'
import type { ListedOptions } from './listed-stream.js'
import {
  type Place,
  Direction,
  beginOfTime,
  endOfTime,
  higher,
  msOfPlace,
  placeAt,
  placeOfTime,
} from './places.js'
import { TimeMerge } from './time-merge.js'
import type { TimeContext, TimeLists } from './time-source.js'

/**
 * A fast path for a seek with a query in one such topic. Returns the found event or none in an array, or undefined if
 * the engine cannot tell in one step.
 */
export function seekInOneStep(
  { lists }: TimeContext,
  { selector, nearest, consistency }: CheckedSeek,
  time: bigint,
  query: EventQuery | undefined,
): ReturnType<TimeLists['seekNow']> {
  if (query === undefined || nearest === 'closest' || consistency !== 'local') return undefined
  if (selector.type !== 'topic' || lists.orderOf(selector) === 'ordered') return undefined
  const match = checkQuery(query)
  return (
    match && lists.seekNow({ topic: selector.topic, match, time, reverse: nearest === 'previous' })
  )
}

/** Finds the event nearest to a time, in topics that have events out of order. */
export async function seekByTime(
  source: TimeContext,
  selection: Pick<ListedOptions, 'topics' | 'match' | 'disordered'>,
  time: bigint,
  nearest: CheckedSeek['nearest'],
): Promise<LogEvent | undefined> {
  const endId = (await source.byId.lastId()) + 1n
  const floors = await AgeFloors.of(source, selection.topics, selection.disordered)
  const first = (low: Place, high: Place, reverse: boolean): Promise<LogEvent | undefined> => {
    const options = {
      direction: new Direction(reverse),
      endId,
      passed: source.passed,
      floors,
      ...selection,
    }
    return new TimeMerge(source, options, { low, high }).first()
  }
  if (nearest === 'previous') return await first(beginOfTime, placeOfTime(time + 1n), true)
  const place = placeOfTime(time)
  const next = await first(place, endOfTime, false)
  if (nearest === 'next') return next
  if (next === undefined) return await first(beginOfTime, place, true)
  // Only an event that is closer can win.
  const low = placeAt(2 * msOfPlace(place) - next.time.getTime() + 1, 0n)
  return (await first(higher(low, beginOfTime), place, true)) ?? next
}
