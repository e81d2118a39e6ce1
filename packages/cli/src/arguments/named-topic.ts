import {
  type ConsistencyOptions,
  type EventLogApi,
  GoetheError,
  type TopicSelector,
} from '@goethe/core'
import { isOverSeveral } from '@goethe/core/internal/arguments'
import { parseSelector } from './position.js'

/**
 * Throws GOETHE_TOPIC_NOT_FOUND if `topics` names a single topic that does not exist. Commands call
 * this when they have found nothing, because silence would hide a misspelt name.
 */
export async function checkNamedTopic(
  log: EventLogApi,
  topics: TopicSelector,
  { consistency }: ConsistencyOptions = {},
): Promise<void> {
  if (typeof topics === 'string' && topics !== '*') await log.describe(topics, { consistency })
}

/** Does the same as `checkNamedTopic`, for commands that need no right to read the topic. */
export async function checkListedTopic(log: EventLogApi, topic: string): Promise<void> {
  // If the topic exists, it is the first one with this prefix, because it has the shortest name.
  const [found] = await log.topics({ prefix: topic, limit: 1 })
  if (found === topic) return
  throw new GoetheError('GOETHE_TOPIC_NOT_FOUND', `There is no topic '${topic}'; check the name`)
}

/** Like `parseSelector`, but an existing topic whose name ends with '*' comes before the prefix. */
export async function topicsOfText(log: EventLogApi, text: string): Promise<TopicSelector> {
  const topics = parseSelector(text)
  if (typeof topics === 'string' || isOverSeveral(text)) return text
  const [first] = await log.topics({ prefix: text, limit: 1 })
  return first === text ? text : topics
}
