/** Names the topics with a retention, because `decide` and `fold` with `match` refuse them, and so may workflows. */
import { type EventLogApi, isGoetheError } from '@goethe/core'
import { topicPages } from '@goethe/core/internal/expiry'
import type { Finding } from '@goethe/core/internal/support'

const namedTopicsMax = 20

/** This many topics are described at once, so that they can share their reads. */
const topicsInFlightMax = 100

export async function retentionFindings(log: EventLogApi): Promise<Finding[]> {
  const found: string[] = []
  for await (const topics of topicPages(log, {}, topicsInFlightMax)) {
    const limited = await Promise.all(topics.map((topic) => hasRetention(log, topic)))
    found.push(...topics.filter((_, at) => limited[at]))
    if (found.length > namedTopicsMax) break
  }
  if (found.length === 0) return []
  const more = found.length > namedTopicsMax ? ' and more' : ''
  const message =
    `These topics have a retention: ${found.slice(0, namedTopicsMax).join(', ')}${more}. Unless they pass 'skipTrimmed', ` +
    "decide and fold with 'match' refuse them, and workflows refuse to watch one with a count or bytes."
  // A retention is right for most topics, so this is no warning.
  return [{ what: 'retention', state: 'good', message }]
}

async function hasRetention(log: EventLogApi, topic: string): Promise<boolean> {
  try {
    return Boolean((await log.describe(topic)).retention)
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND') || isGoetheError(error, 'GOETHE_FORBIDDEN'))
      return false
    throw error
  }
}
