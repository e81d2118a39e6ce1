import { type CursorDescription, type EventLogApi, type ExpiryLog, GoetheError } from '@goethe/core'
import { holdsOfManyTopics } from './holding-cursors.js'

/** Returns a log for a dry run of `expireTopics`. Its trims and deletions only predict their outcome. */
export function withoutRemovals(log: EventLogApi): ExpiryLog {
  const holdsOf = holdsOfManyTopics(log)
  return {
    read: (topics, options) => log.read(topics, options),
    topics: (options) => log.topics(options),
    describe: (topic) => log.describe(topic),
    history: (options) => log.history(options),
    cursors: (options) => log.cursors(options),
    async trim(topic, { before }) {
      const { count, throughSequence, heldBy } = await log.previewRemoval(topic, { before })
      return { count, throughSequence, heldBy }
    },
    async deleteTopic(topic) {
      if (await isInUse(log, topic, await holdsOf(topic)))
        throw new GoetheError('GOETHE_CONFLICT', `Topic '${topic}' is in use`)
    },
  }
}

/** Whether `deleteTopic` with `ifUnused` refuses the topic. */
async function isInUse(
  log: EventLogApi,
  topic: string,
  holds: readonly CursorDescription[],
): Promise<boolean> {
  if ((await log.scheduled(topic, { limit: 1 })).length > 0) return true
  if (holds.some((cursor) => cursor.hold && cursor.topic === topic)) return true
  return (await log.previewRemoval(topic, { before: 'end' })).heldBy !== undefined
}
