import {
  type ConsistencyOptions,
  type EventLogApi,
  GoetheError,
  type TopicSelector,
} from '@goethe/core'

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
