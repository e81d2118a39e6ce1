/**
 * Warns of topics whose retention removes backfilled events sooner after the upgrade from release 0.14. A backfill
 * consists of events that arrived more than a day after their time. Release 0.14 counted an event's age from its
 * arrival, and this release counts it from its time.
 */
import { type EventLogApi, isGoetheError, systemClock } from '@goethe/core'
import { topicPages } from '@goethe/core/internal/expiry'
import { agingTopic, findBackfill } from '@goethe/core/internal/removal'
import { type Finding, warning } from '@goethe/core/internal/support'

const namedTopicsMax = 20

/** This many topics are described at once, so that they can share their reads. */
const topicsInFlightMax = 100

export async function backfillFindings(log: EventLogApi): Promise<Finding[]> {
  const now = systemClock().now()
  const found: string[] = []
  for await (const topics of topicPages(log, {}, topicsInFlightMax)) {
    const expiring = await Promise.all(topics.map((topic) => isExpiring(log, topic, now)))
    found.push(...topics.filter((_, at) => expiring[at]))
    if (found.length > namedTopicsMax) break
  }
  if (found.length === 0) return []
  const more = found.length > namedTopicsMax ? ' and more' : ''
  return [
    warning(
      'retention',
      `These topics have a backfill, and an age in their retention: ${found.slice(0, namedTopicsMax).join(', ')}${more}. ` +
        "The age counts from an event's time, and in release 0.14 from its arrival. So these events can go earlier, beginning a day after an upgrade.",
      'To keep them, raise or lift the age with goethe retention.',
    ),
  ]
}

async function isExpiring(log: EventLogApi, topic: string, now: bigint): Promise<boolean> {
  try {
    const { first, retention } = await log.describe(topic)
    if (first === undefined || retention?.ageMs === undefined) return false
    return (
      (await findBackfill(agingTopic(log, topic, retention.ageMs), now, 'sample')) !== undefined
    )
  } catch (error) {
    const isOfTopic =
      isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND') || isGoetheError(error, 'GOETHE_FORBIDDEN')
    if (!isOfTopic) throw error
    return false
  }
}
