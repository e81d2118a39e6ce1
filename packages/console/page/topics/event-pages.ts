/**
 * Reads pages of events by time, in both directions. Events sort by their time and then their id, and such a pair is a
 * place. Two pages meet at a boundary: the events at or after that place belong to the later page.
 *
 * The filter's `since` and `until` go to the server. They cannot separate events of one millisecond, so `sincePlace`
 * and `untilPlace` narrow the result here. `found` has all events that a read has met, and `rowsOf` those to show.
 */
import { idOrTimeOfText } from '@goethe/core/internal/arguments'
import type { StoredEvent } from '../server/answers.js'
import { type Place, comparePlaces, placeAfter, startAt } from '../server/places.js'
import type { RequestOptions } from '../server/request.js'
import { boundaryOf } from './boundary.js'
import type { EventRead } from './event-filter.js'
import { type Found, readTimeline, rowsOf } from './timeline.js'

export const pageSize = 100

/** About so many events stand above the marked one. */
const contextSize = 3

/** A direction in the table, whatever its order is. */
export type Side = 'above' | 'below'

export interface Page {
  /** In the order of the table. */
  readonly found: readonly Found[]
  /** The boundaries to the neighbouring pages, if there are any. */
  readonly above: Place | undefined
  readonly below: Place | undefined
  readonly marked?: StoredEvent | undefined
  /** Why the marked event is not at the position. */
  readonly note?: string | undefined
  /** True if the page keeps its former first row because the user is reading it, whatever the address says. */
  readonly isHeld?: true
}

/** Reads the page on one side of a boundary. Without a boundary, the page `below` is the first one. */
export async function readPage(
  read: EventRead,
  side: Side,
  boundary: Place | undefined,
  options: RequestOptions,
  limit = pageSize,
): Promise<Page> {
  const isForwards = (read.order === 'oldest') === (side === 'below')
  const places = [boundary ?? [], (isForwards ? read.sincePlace : read.untilPlace) ?? []].flat()
  const begin = places.sort(comparePlaces).at(isForwards ? -1 : 0)
  const start = begin && startAt(begin, isForwards)
  const order = isForwards ? 'oldest' : 'newest'
  const timeline = await readTimeline({ ...read, start, order }, limit, options)
  const found = timeline.found.filter(({ event }) => isBetweenPlaces(read, event))
  const hasMore = timeline.hasMore && found.length === timeline.found.length
  const searched = hasMore ? found.at(-1)!.event : undefined
  const end = searched && (isForwards ? placeAfter(searched) : searched)
  return side === 'below'
    ? { found, above: boundary, below: end }
    : { found: found.toReversed(), above: end, below: boundary }
}

/** Reads a page again from its first row, so that it shows removals and redactions, and newer events stay above it. */
export async function rereadPage(
  read: EventRead,
  shown: Page,
  options: RequestOptions,
): Promise<Page> {
  const top = shown.found[0]!.event
  const boundary = read.order === 'newest' ? placeAfter(top) : top
  const [upper, page] = await Promise.all([
    readPage(read, 'above', boundary, options, 1),
    readPage(read, 'below', boundary, options, Math.max(shown.found.length, pageSize)),
  ])
  return { ...shown, ...page, above: upper.found.length > 0 ? boundary : undefined, isHeld: true }
}

/** Reads the page around a position. It marks the closest event for a time, and otherwise the next one or the last. */
export async function readPageAt(
  read: EventRead,
  at: string,
  options: RequestOptions,
): Promise<Page> {
  const { place, bound, kind } = await boundaryOf('Go to', at, read, options)
  const nearest = async (side: Side, limit: number): Promise<Page> => {
    let page = await readPage(read, side, place, options, limit)
    // The dead letters of other topics may fill a whole read.
    while (rowsOf(page.found).length === 0 && page[side]) {
      const next = await readPage(read, side, page[side], options)
      const pages = side === 'below' ? [page, next] : [next, page]
      page = { ...next, found: pages.flatMap(({ found }) => found) }
    }
    return page
  }
  const [upper, lower] = await Promise.all([
    nearest('above', contextSize),
    nearest('below', pageSize - contextSize),
  ])
  const neighbours = [rowsOf(upper.found).at(-1), rowsOf(lower.found)[0]]
  const [earlier, later] = read.order === 'oldest' ? neighbours : neighbours.toReversed()
  const distanceOf = ({ time }: Place): number =>
    Math.abs(Date.parse(time) - Date.parse(place.time))
  const isEarlierCloser =
    kind === 'time' && earlier && later && distanceOf(earlier) < distanceOf(later)
  return {
    found: [...upper.found, ...lower.found],
    above: upper.above,
    below: lower.below,
    marked: isEarlierCloser ? earlier : (later ?? earlier),
    note:
      isOutside(read, bound) || !isBetweenPlaces(read, place)
        ? 'This position is outside the period between From and To. The nearest event within it is marked.'
        : later === undefined
          ? endNote(read, at)
          : undefined,
  }
}

function isBetweenPlaces({ sincePlace, untilPlace }: EventRead, place: Place): boolean {
  if (sincePlace && comparePlaces(place, sincePlace) < 0) return false
  return untilPlace === undefined || comparePlaces(place, untilPlace) < 0
}

function isOutside({ since, until }: EventRead, time: bigint): boolean {
  const now = BigInt(Date.now()) * 1_000_000n
  const [low, high] = [since, until].map((text) => {
    const parsed = idOrTimeOfText(text ?? '', now)
    return 'value' in parsed ? parsed.value : undefined
  })
  return time < (low ?? time) || (high !== undefined && time >= high)
}

function endNote({ type, tags, until }: EventRead, at: string): string {
  if (type || tags.length > 0 || until)
    return 'No event of this filter follows the position. The last one is marked.'
  const reason = at.startsWith('cursor:')
    ? 'The cursor has caught up'
    : 'No event follows this position'
  return `${reason}. The last event is marked.`
}
