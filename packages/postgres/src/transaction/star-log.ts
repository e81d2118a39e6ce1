/**
 * A name such as 'order-*' is no pattern, so the log refuses it unless a topic or a scheduled event has that very name.
 * This file makes those lookups within a transaction, because the log's pool may have no free connection.
 */
import { topicNotFoundError, waitingPageBytesMax } from '@goethe/core/internal/basics'
import type { StarLog } from '@goethe/core/internal/read'

/** `ask` calls an operation of the log in the transaction. */
export function starLogOf(
  ask: <Answer>(operation: 'list_topics' | 'list_waiting', request: object) => Promise<Answer>,
): StarLog {
  const topics: StarLog['topics'] = (request) => ask('list_topics', request)
  return {
    topics,
    async describe(topic) {
      // A topic sorts before the longer names that start with its name.
      const [first] = await topics({ prefix: topic, limit: 1 })
      if (first !== topic) throw topicNotFoundError(topic)
    },
    async scheduled(topic, { limit }) {
      // The list begins after a time and a number, and these come before all scheduled events.
      const request = { topic, limit, bytesMax: waitingPageBytesMax, afterMs: -1, afterNumber: 0 }
      return (await ask<{ events: unknown[] }>('list_waiting', request)).events
    },
  }
}
