/** Which events the page shows, as the address of the page says. */
import type { Selector } from '../parts/selector.js'
import { typedPosition } from '../parts/typed-values.js'
import { pathOf } from '../server/path.js'
import type { Place } from '../server/places.js'
import { tagsOfText } from './tag-list.js'

export type Order = 'newest' | 'oldest'

interface EventChoice extends Selector {
  readonly type: string | undefined
  /** An event has all of them. */
  readonly tags: readonly string[]
  readonly order: Order
}

/** What the user has entered. The three positions may have any form. */
export interface EventFilter extends EventChoice {
  readonly from: string | undefined
  readonly to: string | undefined
  /** The page marks the event that is nearest to this. */
  readonly at: string | undefined
}

/** Times or ids, as the server reads them. The period includes `since`, and excludes `until`. */
export interface Period {
  readonly since?: string | undefined
  readonly until?: string | undefined
  /**
   * `since` and `until` cannot tell apart events that have arrived late and share a millisecond. The period then
   * includes all of those, and the page narrows it by these pairs of a time and an id.
   */
  readonly sincePlace?: Place | undefined
  readonly untilPlace?: Place | undefined
}

export interface EventRead extends EventChoice, Period {
  /** Where the read begins within its period. */
  readonly start?: string | undefined
  /** The id before which it ends. */
  readonly end?: string | undefined
  /** Also reads the events that exceed the age of a retention, which a hold may keep. */
  readonly expired?: true | undefined
}

export interface LimitedRead extends EventRead {
  readonly limit: number
}

export function filterOf(selector: Selector, query: Readonly<Record<string, string>>): EventFilter {
  return {
    ...selector,
    type: query['type'],
    tags: tagsOfText(query['tags'] ?? ''),
    from: positionIn(query['from']),
    to: positionIn(query['to']),
    at: positionIn(query['at']),
    order: query['order'] === 'oldest' ? 'oldest' : 'newest',
  }
}

/** In an address that somebody has typed, the plus sign of a time zone arrives as a space. */
function positionIn(text = ''): string | undefined {
  const withPlus = text.replace(/^(\d.*[T ]\d\d:?\d\d.*) (\d\d(?::?\d\d)?)$/, '$1+$2')
  // An address means the same for everybody, whatever zone they have chosen.
  return typedPosition(withPlus, 'UTC') || undefined
}

export function eventsPath(read: EventRead, limit: number): string {
  const { prefix, type, tags, since, until, start, end, expired, order } = read
  const reverse = order === 'newest' || undefined
  return pathOf(pathPartsOf(read), {
    prefix,
    type,
    tag: tags,
    since,
    until,
    from: start,
    to: end,
    expired,
    reverse,
    limit,
  })
}

/** The path that follows new events. */
export function livePath(choice: EventChoice, from: string): string {
  const { prefix, type, tags } = choice
  return pathOf(pathPartsOf(choice), { prefix, type, tag: tags, from, follow: true })
}

function pathPartsOf({ topic }: Selector): string[] {
  return topic === undefined ? ['v1', 'events'] : ['v1', 'topics', topic, 'events']
}
