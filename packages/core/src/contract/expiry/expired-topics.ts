/** Finds the topics in which retention has redacted events that it could not trim. A read with a tag does not see those. */
import type { BasicLogApi } from '../api/api.js'
import type { TopicDescription } from '../api/topic-api.js'
import type { CheckedTopics } from '../arguments/position.js'
import { isGoetheError } from '../errors.js'
import { literally } from '../read/star-topics.js'
import { topicPages } from './topic-searches.js'

/** So many descriptions share their reads. */
const topicsInFlightMax = 100

export async function* expiredTopics(
  log: BasicLogApi,
  topics: CheckedTopics,
): AsyncGenerator<string, void, undefined> {
  const pages =
    topics.type === 'prefix'
      ? topicPages(log, { prefix: topics.prefix }, topicsInFlightMax)
      : [topics.type === 'list' ? topics.topics : [topics.topic]]
  for await (const page of pages) {
    const found = await Promise.all(page.map((topic) => hasExpiredEvents(log, topic)))
    yield* page.filter((_, at) => found[at])
  }
}

/** Such events come before the earliest time that a seek finds. After a longer retention, one of them has that time. */
async function hasExpiredEvents(log: BasicLogApi, topic: string): Promise<boolean> {
  let description: TopicDescription
  try {
    description = await log.describe(topic)
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return false
    throw error
  }
  const { first, earliestTime, retention } = description
  if (first === undefined) return false
  // Without an age, a topic whose first event is its oldest has none of them.
  if (retention?.ageMs === undefined && first.time.getTime() === earliestTime?.getTime())
    return false
  const to = earliestTime && new Date(earliestTime.getTime() + 1)
  for await (const { redacted } of log.read(literally(topic), { to, skipTrimmed: true }))
    if (redacted?.expired) return true
  return false
}
