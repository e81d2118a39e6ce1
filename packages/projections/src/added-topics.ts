import type { BasicLogApi } from '@goethe/core'
import { checkCursorTopics, isTopicList, selects, warn } from '@goethe/core/internal'
import type { Progress, Source } from './versions.js'

/** The search of a wider prefix also passes the events of the earlier topics, so it needs a bound. */
const searchedEventsMax = 10_000

/** A version that gets more topics continues from its position. This warns if those topics have events before it. */
export async function checkAddedTopics(
  log: BasicLogApi,
  name: string,
  { source: earlier, lastId }: Progress,
  { topics, match }: Source,
): Promise<void> {
  if (earlier === undefined || lastId === 0n) return
  if (checkCursorTopics(earlier.topics).name === checkCursorTopics(topics).name) return
  const isAdded = (topic: string): boolean => !selects(earlier.topics, topic)
  if (isTopicList(topics) && !topics.some(isAdded)) return
  const searched = isTopicList(topics) ? topics.filter(isAdded) : topics
  for await (const { topic } of log.read(searched, {
    match,
    to: lastId,
    limit: searchedEventsMax,
  })) {
    if (!isAdded(topic)) continue
    const message =
      `Projection '${name}' now also reads topic '${topic}', but continues from its position. So its read model lacks ` +
      "the earlier events of that topic. To rebuild it, raise its 'version'"
    return warn('GOETHE_PARTIAL_REBUILD', message, { scope: log })
  }
}
