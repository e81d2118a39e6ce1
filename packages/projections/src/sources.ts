/** Compares the topics and queries with which two releases of an application run a projection. */
import type { BasicLogApi, EventQueryItem, LogEvent, ReadOptions, ReadTopics } from '@goethe/core'
import { checkQuery, checkReadTopics, matchesEvent, selects } from '@goethe/core/internal/arguments'
import { isCopyWithin } from '@goethe/core/internal/format'
import { firstTopic } from '@goethe/core/internal/read'
import { trimmedTopics } from '@goethe/core/internal/removal'
import type { Source } from './versions.js'

/** True if both select the same events, however they are written. */
export function isSameSource(one: Source, other: Source): boolean {
  if (JSON.stringify(one) === JSON.stringify(other)) return true
  return without(one, other) === undefined && without(other, one) === undefined
}

/** The first event in a range that `source` selects and none of the `others`. It reads nothing if their queries rule that out. */
export async function firstOnlyIn(
  log: BasicLogApi,
  source: Source,
  others: readonly Source[],
  range: Pick<ReadOptions, 'from' | 'to' | 'signal'>,
): Promise<LogEvent | undefined> {
  const rest = others.reduce<Source | undefined>(
    (left, other) => left && without(left, other),
    source,
  )
  if (rest === undefined) return undefined
  const selector = checkReadTopics(source.topics)
  const checkedOthers = others.map(({ topics, match }) => ({ topics, query: checkQuery(match) }))
  const options = { ...range, match: rest.match, consistency: 'linearizable' } as const
  for await (const event of log.read(rest.topics, { ...options, skipTrimmed: true })) {
    const isInOthers = checkedOthers.some(
      ({ topics, query }) => selects(topics, event.topic) && matchesEvent(query, event),
    )
    if (!isInOthers && !isCopyWithin(selector, event)) return event
  }
  return undefined
}

/** A topic that only `source` reads, and that has lost an event after this id. With a query, or for '*', nothing tells whether that counts. */
export async function trimmedOnlyIn(
  log: BasicLogApi,
  source: Source,
  others: readonly Source[],
  trimmedAfter: bigint,
): Promise<string | undefined> {
  const rest = others.reduce<ReadTopics | undefined>(
    (left, other) => left && topicsWithout(left, other.topics),
    source.topics,
  )
  if (rest === undefined || checkQuery(source.match) !== undefined) return undefined
  const selector = checkReadTopics(rest)
  if (selector.type !== 'prefix') return firstTopic(log, rest, { trimmedAfter })
  if (selector.prefix === '') return undefined
  for await (const topic of trimmedTopics(log, selector.prefix)) {
    if (others.some(({ topics }) => selects(topics, topic))) continue
    if ((await firstTopic(log, topic, { trimmedAfter })) !== undefined) return topic
  }
  return undefined
}

/** A source with at least the events that `other` lacks; undefined if there can be none. */
function without(source: Source, other: Source): Source | undefined {
  const topics = topicsWithout(source.topics, other.topics)
  const items = itemsOf(source).flatMap((item) => itemWithout(item, itemsOf(other)))
  if (items.length === 0) return topics === undefined ? undefined : { ...source, topics }
  return topics === undefined ? { ...source, match: items } : source
}

function topicsWithout(topics: ReadTopics, others: ReadTopics): ReadTopics | undefined {
  const [first, other] = [checkReadTopics(topics), checkReadTopics(others)]
  if (first.type === 'prefix')
    return other.type === 'prefix' && first.prefix.startsWith(other.prefix) ? undefined : topics
  const names = first.type === 'list' ? first.topics : [first.topic]
  const left = names.filter((topic) => !selects(others, topic))
  return left.length === 0 ? undefined : left
}

function itemWithout(item: EventQueryItem, others: readonly EventQueryItem[]): EventQueryItem[] {
  const wider = others.filter(({ tags = [] }) => tags.every((tag) => item.tags?.includes(tag)))
  if (wider.some(({ types }) => types === undefined)) return []
  if (item.types === undefined) return [item]
  const types = item.types.filter((type) => !wider.some((other) => other.types!.includes(type)))
  return types.length === 0 ? [] : [{ ...item, types }]
}

function itemsOf({ match = {} }: Source): EventQueryItem[] {
  return [match].flat()
}
