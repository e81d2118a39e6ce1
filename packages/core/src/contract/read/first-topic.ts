import type { BasicLogApi } from '../api/api.js'
import type { ReadTopics } from '../api/read-api.js'
import type { TopicsOptions } from '../api/topic-api.js'
import { checkReadTopics, checkSelector, isTopicList, readsTopic } from '../arguments/position.js'

/** Finds one of a read's topics that passes a filter of `log.topics`, such as `trimmedAfter`. */
export async function firstTopic(
  log: Pick<BasicLogApi, 'topics'>,
  topics: ReadTopics,
  filter: TopicsOptions,
): Promise<string | undefined> {
  for (const one of isTopicList(topics) ? topics : [topics]) {
    const selector = checkSelector(one)
    const prefix = selector.type === 'topic' ? selector.topic : selector.prefix
    // A topic sorts before the longer names that start with its name.
    const [topic] = await log.topics({ ...filter, prefix, limit: 1 })
    if (selector.type === 'prefix' || topic === prefix) return topic
  }
  return undefined
}

/**
 * Finds one of a read's topics that has lost an event after an id. Ask after the fetch that the result is to cover. A server
 * of release 0.14 also lists the topics of dead letters, which a prefix does not select.
 */
export async function lostTopic(
  log: Pick<BasicLogApi, 'topics'>,
  topics: ReadTopics,
  since: { trimmedAfter: bigint } | { deletedAfter: bigint },
): Promise<string | undefined> {
  const selector = checkReadTopics(topics)
  let topic = await firstTopic(log, topics, since)
  while (topic !== undefined && !readsTopic(selector, topic))
    topic = await firstTopic(log, topics, { ...since, after: topic })
  return topic
}
