/**
 * Answers a seek by time with a tag in one synchronous step, as `pages.ts` does for a seek by id. Two indexes have a
 * candidate:
 *
 * - The tag's time list has the events whose times are out of order, sorted by place: the millisecond, and then the id.
 *   Its last entries are in memory (`notedList`), and older ones in the pages of stored sections.
 * - The store's event index has a posting for each tag of an event, sorted by id. It finds the events in order.
 *
 * The seek compares the nearest of each, and reads only the winner. Both indexes may name too many events, but never
 * too few. At any doubt, the result is undefined, and the caller merges as usual.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import { isMatch } from '../../contract/arguments/event-query.js'
import { nanosecondsPerMs } from '../../contract/clock.js'
import { carriedMs } from '../../contract/format/time-tags.js'
import type { TopicRecord } from '../../contract/format/topic-record.js'
import {
  firstIdAt,
  higher,
  idOfPlace,
  lower,
  msOfPlace,
  placeAt,
  placeOfTime,
} from '../../contract/time/places.js'
import type { TagSeek } from '../../contract/time/time-source.js'
import type { TopicStates } from '../state/topic-state.js'
import { type EventIndex, firstEventNow } from '../store/event-index.js'
import type { Store } from '../store/store.js'
import { type DatedEvent, byTime, countBefore, listHash } from '../times/listed-event.js'
import type { StoredTimes } from '../times/stored-times.js'
import { countBelow, entryWords, keyWords, putKey } from '../times/time-pages.js'
import { conflictPostingsMax } from '../store/tuning.js'
import { keptIdOf } from './kept-ids.js'

interface SeekContext {
  readonly store: Store
  readonly states: TopicStates
  readonly times: StoredTimes
  /** The millisecond before which a topic's retention hides its events; undefined if it hides none. */
  readonly floorOf: (record: TopicRecord | undefined) => number | undefined
}

type Point = Pick<DatedEvent, 'ms' | 'id'>

const key = new Uint32Array(keyWords)

/** Returns the event, or an empty array if there is none. */
export function seekTagNow(
  { store, states, times, floorOf }: SeekContext,
  { topic, match, time, reverse }: TagSeek,
): LogEvent[] | undefined {
  const index = store.eventIndex
  const tag = match.items.length === 1 ? match.items[0]!.tags[0] : undefined
  const state = index && tag && !store.isDeleting ? states.loadNow(topic) : undefined
  if (index === undefined || tag === undefined || state === undefined) return undefined
  // This path serves only a topic that is known to have events out of order.
  if (times.topics.hasNow(topic) !== true) return undefined
  times.assertIntact()
  const floorMs = floorOf(state.record)
  let place = placeOfTime(reverse ? time + 1n : time)
  if (floorMs !== undefined) place = higher(place, placeAt(floorMs, 0n))
  const bound = { ms: msOfPlace(place), id: idOfPlace(place) }
  const listed = nearestEntry(times, listHash('tag', tag.text), bound, reverse)
  if (listed === undefined) return undefined

  // The index learns of a write before the log does.
  let [low, high] = [keptIdOf(state.record), state.lastId]
  if (listed !== null && (listed.topic !== topic || listed.id < low || listed.id > high))
    return undefined
  if (reverse) high = lower(high, firstIdAt(place) - 1n)
  else low = higher(low, firstIdAt(place))
  // No event beyond the entry's millisecond can win.
  if (listed && reverse) low = higher(low, BigInt(listed.ms) * nanosecondsPerMs)
  else if (listed) high = lower(high, BigInt(listed.ms + 1) * nanosecondsPerMs)
  const ordered = low > high ? null : nearestInOrder(index, { topic, match, reverse }, low, high)
  if (ordered === undefined) return undefined

  const best = listed && ordered ? nearer(listed, ordered, reverse) : (listed ?? ordered)
  if (best === null || (floorMs !== undefined && best.ms < floorMs)) return []
  const event = firstEventNow(index, topic, match, best.id, best.id)
  if (event?.id !== best.id || !isMatch(match, event.attributes)) return undefined
  // Only an event that is out of order carries a time. This checks that the right index has named the event.
  const expectedMs = best === listed ? best.ms : undefined
  return carriedMs(event.attributes) === expectedMs ? [event] : undefined
}

/** The first entry of a list from a bound on, or the last one before it. Null if there is none, and undefined if a read must wait. */
function nearestEntry(
  times: StoredTimes,
  hash: number,
  bound: Point,
  reverse: boolean,
): Omit<DatedEvent, 'bytes'> | null | undefined {
  const noted = times.notedList(hash)
  let best: Omit<DatedEvent, 'bytes'> | undefined =
    noted[countBefore(noted, bound.ms, bound.id) - Number(reverse)]
  putKey(key, hash, bound.ms, bound.id)
  const { sections } = times
  // Events mostly arrive in the order of their times, so in this order the first entry excludes most other sections.
  for (let step = 0; step < sections.length; step++) {
    const section = sections[reverse ? sections.length - 1 - step : step]!
    const firstMs = reverse ? (best?.ms ?? -Infinity) : bound.ms
    const lastMs = reverse ? bound.ms : (best?.ms ?? Infinity)
    if (section.lastMs < firstMs || section.firstMs > lastMs) continue
    const directory = times.directoryNow(section)
    if (directory === undefined) return undefined
    // Pages count from 1, and 0 says that none begins before the key. A null page does not exist, and an undefined one
    // needs a wait. Each entry has `entryWords` words, of which the first is the hash of its list.
    const number = directory.pageBefore(key)
    let page = number === 0 ? null : times.pageNow(section, directory, number)
    let at = page ? (countBelow(page.words, entryWords, key) - Number(reverse)) * entryWords : 0
    if (!reverse && (page === null || at === page?.words.length)) {
      page = number < directory.pages ? times.pageNow(section, directory, number + 1) : null
      at = 0
    }
    if (page === undefined) return undefined
    if (page === null || page.words[at] !== hash) continue
    const entry = { topic: page.topic(at), id: page.id(at), ms: page.ms(at) }
    best = best === undefined ? entry : nearer(best, entry, reverse)
  }
  return best ?? null
}

/** The same for the events in order, among the ids from `low` to `high`. */
function nearestInOrder(
  index: EventIndex,
  { topic, match: { items }, reverse }: Omit<TagSeek, 'time'>,
  low: bigint,
  high: bigint,
): Point | null | undefined {
  const [from, to] = reverse ? [high, low] : [low, high]
  // The first posting mostly has the right topic and type.
  for (const limit of [1, conflictPostingsMax]) {
    const search = { topic, items, from, to, reverse, limit, withBytes: false, onlyInOrder: true }
    const found = index.findNow(search)
    if (found === undefined) return undefined
    const id = found.hits[0]?.id
    if (id !== undefined) return { ms: Number(id / nanosecondsPerMs), id }
    if (found.next === undefined) return null
  }
  return undefined
}

function nearer<Found extends Point>(one: Found, other: Found, reverse: boolean): Found {
  return byTime(one, other) < 0 === reverse ? other : one
}
