/** Which events the page shows, as the address of the page says. */
import { pathOf } from '../server/path.js'
import { tagsOfText } from './tag-list.js'

export interface EventFilter {
  /** Undefined for all topics. */
  readonly topic: string | undefined
  readonly type: string | undefined
  /** An event has all of them. */
  readonly tags: readonly string[]
  /** Dates, ids or ages, as the server reads them. */
  readonly from: string | undefined
  readonly to: string | undefined
  readonly order: 'newest' | 'oldest'
}

export function filterOf(
  topic: string | undefined,
  query: Readonly<Record<string, string>>,
): EventFilter {
  return {
    topic,
    type: query['type'],
    tags: tagsOfText(query['tags'] ?? ''),
    from: query['from'],
    to: query['to'],
    order: query['order'] === 'oldest' ? 'oldest' : 'newest',
  }
}

/** The path that reads events. `at` is where the page begins, if it is not the first one. */
export function eventsPath(filter: EventFilter, limit: number, at?: string): string {
  const { type, tags, from, to, order } = filter
  const range =
    order === 'newest' ? { from: at ?? to, to: from, reverse: true } : { from: at ?? from, to }
  return pathOf(partsOf(filter), { type, tag: tags, ...range, limit })
}

/** The path that follows new events. */
export function livePath(filter: EventFilter, from: string): string {
  return pathOf(partsOf(filter), { type: filter.type, tag: filter.tags, from, follow: true })
}

function partsOf({ topic }: EventFilter): string[] {
  return topic === undefined ? ['v1', 'events'] : ['v1', 'topics', topic, 'events']
}
