/** Names the topics that a program has called `TOPIC/dead-letters`, because no prefix selects their events. */
import type { EventLogApi } from '@goethe/core'
import { type Finding, originOf, warning } from '@goethe/core/internal'
import { letterTopics } from '../consume/dead-letters.js'
import { ifAllowed } from '../listing/if-allowed.js'

const namedTopicsMax = 20

/** It looks at so many events at each end of a topic. */
const sampleEvents = 100

export async function letterFindings(log: EventLogApi): Promise<Finding[]> {
  const found: string[] = []
  for (const topic of await letterTopics(log, '')) {
    if (await ifAllowed(hasOtherEvents(log, topic))) found.push(topic)
    if (found.length > namedTopicsMax) break
  }
  if (found.length === 0) return []
  const more = found.length > namedTopicsMax ? ' and more' : ''
  return [
    warning(
      'dead letters',
      `These topics have events that are no dead letters: ${found.slice(0, namedTopicsMax).join(', ')}${more}. ` +
        "No prefix and no '*' selects them, and they have the permissions of the topic before '/dead-letters'.",
      'Read them by name, and give them a retention of their own, or move the events to another topic.',
    ),
  ]
}

async function hasOtherEvents(log: EventLogApi, topic: string): Promise<boolean> {
  for (const reverse of [false, true]) {
    for await (const event of log.read(topic, { reverse, limit: sampleEvents }))
      if (originOf(event) === undefined) return true
  }
  return false
}
