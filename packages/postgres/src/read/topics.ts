/** Lists, describes and counts topics. */
import {
  type ConsistencyOptions,
  type EventPlace,
  type HistogramBucket,
  type HistogramOptions,
  type TopicDescription,
  type TopicSelector,
  type TopicsOptions,
  checkConsistencyOptions,
  checkHistogram,
  checkTopics,
  dateOf,
  nameBytes,
  topicNotFoundError,
  withJson,
} from '@goethe/core/engine'
import type { LogContext } from '../context.js'
import type { Database } from '../database/database.js'
import { textOfId } from '../database/ids.js'
import { topicLockId } from '../database/lock-ids.js'
import type { Positions } from './positions.js'

export function listTopics(database: Database, options: TopicsOptions): Promise<string[]> {
  const { trimmedAfter, deletedAfter, ...page } = checkTopics(options)
  return database.askCurrent(undefined, 'list_topics', {
    trimmedAfter: trimmedAfter === undefined ? undefined : textOfId(trimmedAfter),
    deletedAfter: deletedAfter === undefined ? undefined : textOfId(deletedAfter),
    ...page,
  })
}

export async function describeTopic(
  database: Database,
  topic: string,
  options: ConsistencyOptions | undefined,
): Promise<TopicDescription> {
  nameBytes('topic', topic)
  checkConsistencyOptions(options)
  const stored = await database.askCurrent([topicLockId(topic)], 'describe_topic', { topic })
  if (stored === null) throw topicNotFoundError(topic)
  const { createdId, firstId, firstSequence, lastId, lastSequence, bytes, retention } = stored
  return withJson({
    topic,
    createdAt: dateOf(BigInt(createdId)),
    first: firstId === null ? undefined : positionOf(firstId, firstSequence),
    last: positionOf(lastId, lastSequence),
    count: lastSequence - firstSequence + 1,
    bytes,
    retention,
  })
}

export async function histogramOf(
  { database, facts }: LogContext,
  positions: Positions,
  topics: TopicSelector,
  options: HistogramOptions,
): Promise<HistogramBucket[]> {
  const { selector, from, to, intervalNs, bucketMs, bucketStart } = checkHistogram(
    topics,
    options,
    facts.intervalMs,
  )
  for (const id of [from, to]) await positions.checkUnit(id)
  const intervals = await database.askCurrent(undefined, 'count_by_interval', {
    ...(selector.type === 'topic' ? { topic: selector.topic } : { prefix: selector.prefix }),
    after: textOfId((from / intervalNs) * intervalNs - 1n),
    through: textOfId(((to + intervalNs - 1n) / intervalNs) * intervalNs - 1n),
    intervalNs: String(intervalNs),
    ...(options.interval === 'month' || options.interval === 'year'
      ? { calendarUnit: options.interval }
      : { originNs: `${bucketStart(bucketMs)}000000` }),
    bucketNs: `${bucketMs}000000`,
  })
  const buckets: HistogramBucket[] = []
  for (const [number, count, bytes] of intervals) {
    const startMs = bucketStart(number * facts.intervalMs)
    const last = buckets.at(-1)
    if (last?.start.getTime() !== startMs) buckets.push({ start: new Date(startMs), count, bytes })
    else Object.assign(last, { count: last.count + count, bytes: last.bytes + bytes })
  }
  return buckets
}

function positionOf(id: string, sequence: number): EventPlace {
  return { id: BigInt(id), sequence, time: dateOf(BigInt(id)) }
}
