/**
 * Finds the events at the start of a topic that exceed the age of its retention.
 *
 * An id is the time of arrival, so one bound of ids is enough while a topic is in order. A *late* event has an earlier
 * time of its own, and can be too old although it has arrived after that bound.
 */
import { nanoseconds } from '../../../../contract/clock.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { type RetainedEvent, isTooOld } from '../../../../contract/removal/age-bounds.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import { aheadNsMax, higher, lower } from '../../../../contract/time/places.js'
import { firstKeptByTime, isInOrder } from '../../../../contract/time/time-trims.js'
import { findSequence, idOf } from '../../../read/time-index.js'
import { firstOf } from '../../../read/topic-catalog.js'
import type { TopicState } from '../../../state/topic-state.js'
import { agedEventsMax } from '../tuning.js'
import type { TrimContext } from '../trim-context.js'

export interface BeyondAge {
  /** Events up to this id are too old; undefined if none is. */
  throughId: bigint | undefined
  /** True if retention keeps events that are too old by the wall clock, because it does not trust the clock. */
  isHeld: boolean
  /** The first event, if it is still too young. */
  young?: RetainedEvent | undefined
  /** True if the search has stopped early, so that more events may be too old. */
  isPart?: boolean | undefined
}

export async function beyondAge(
  context: TrimContext,
  state: TopicState,
  ageMs: number,
  time: RetentionTime,
): Promise<BeyondAge> {
  const { topic } = state
  const firstId = (await firstOf(context.store, state))?.id
  if (firstId === undefined) return { throughId: undefined, isHeld: false }
  const bounds = time.boundsOfAge(ageMs)
  // An event is too old if neither its id nor its time is above `throughId`. A late one is also too old if its time is
  // not after `late.time`, and its id not above `late.lastId`. Without `late`, no event may go for its time alone.
  const { throughId, late } = bounds
  const endId = context.lastId() + 1n
  const hasTimes = !(await isInOrder(context.lists, topic).catch(unlessDamaged))
  let keptId = firstId
  let isPart = false
  if (firstId <= throughId)
    keptId = await firstKept(context, topic, throughId, lower(throughId + 1n, endId))
  const first = {
    id: firstId,
    time: hasTimes ? await timeOf(context, topic, firstId) : firstId,
    ageMs,
  }
  if (hasTimes && late !== undefined && isTooOld(first, bounds)) {
    const arrivedEnd = lower(late.lastId + 1n, endId)
    const searchEnd = lower(arrivedEnd, await endOfSearch(context, state))
    const lateKeptId = await firstKept(context, topic, late.time, searchEnd)
    isPart = lateKeptId === searchEnd && searchEnd < arrivedEnd
    keptId = higher(keptId, lateKeptId)
  }
  if (keptId > firstId) return { throughId: keptId - 1n, isHeld: false, isPart }
  // Retention has a time of its own, and the wall clock is this far ahead of it.
  const { aheadMs } = time
  const isHeld = aheadMs > 0 && isTooOld(first, bounds, aheadMs) && !isTooOld(first, bounds)
  return { throughId: undefined, isHeld, young: first }
}

/** The id of the first event whose time is after `time`, or else `endId`. */
async function firstKept(
  { byTime }: TrimContext,
  topic: string,
  time: bigint,
  endId: bigint,
): Promise<bigint> {
  const keptId = await firstKeptByTime(byTime, topic, time + 1n, endId).catch(unlessDamaged)
  // If the list of events out of order is damaged, retention keeps each event that could be ahead of its id.
  return keptId ?? lower(time + 1n - aheadNsMax, endId)
}

/** The search reads late events. If a hold keeps them, each run repeats it, so it must not read them all. */
async function endOfSearch(context: TrimContext, state: TopicState): Promise<bigint> {
  const sequence = state.trimmed.sequence + agedEventsMax + 1
  if (sequence > state.lastSequence) return context.lastId() + 1n
  return idOf(await findSequence(context.store, state, context.intervalNs, sequence))
}

/** A damaged event has the time of its id. */
async function timeOf({ readOne }: TrimContext, topic: string, id: bigint): Promise<bigint> {
  const event = await readOne(topic, id).catch(unlessDamaged)
  return event === undefined ? id : nanoseconds(event.time)
}

export function unlessDamaged(error: unknown): undefined {
  if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  return undefined
}
