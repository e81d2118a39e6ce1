/**
 * Warns of two faults of a topic named `TOPIC/dead-letters`: it has ordinary events, which no prefix selects, or it
 * keeps default dead letters for ever. A default dead letter is one that the log wrote there as a part of `TOPIC`, its
 * source, and that should expire with its original event.
 */
import { type EventLogApi, type LogEvent, isGoetheError } from '@goethe/core'
import { boundedHoldMs } from '@goethe/core/internal/basics'
import { followsSource } from '@goethe/core/internal/consumer'
import { originOf } from '@goethe/core/internal/format'
import { type Finding, warning } from '@goethe/core/internal/support'
import { letterTopics } from '../consume/dead-letters.js'
import { ifAllowed } from '../listing/if-allowed.js'

const namedTopicsMax = 20

/** It looks at so many events at each end of a topic. */
const sampleEvents = 100

export async function letterFindings(log: EventLogApi): Promise<Finding[]> {
  const topics = await letterTopics(log, '')
  const mixed = await namesOf(topics, (topic) => hasOtherEvents(log, topic))
  const blocked = await namesOf(topics, (topic) => isBlocked(log, topic))
  const findings: Finding[] = []
  if (mixed !== '') {
    findings.push(
      warning(
        'dead letters',
        `These topics have events that are no dead letters: ${mixed}. ` +
          "No prefix and no '*' selects them, and they have the permissions of the topic before '/dead-letters'.",
        'Read them by name, and give them a retention of their own, or move the events to another topic.',
      ),
    )
  }
  if (blocked !== '') {
    findings.push(
      warning(
        'dead letters',
        `These topics keep dead letters whose originals are gone: ${blocked}. ` +
          'Each begins with an event that does not expire, such as a dead letter of release 0.14.',
        'Remove those first events with goethe trim once you no longer need them, or give the topic a retention of its own.',
      ),
    )
  }
  return findings
}

async function namesOf(
  topics: readonly string[],
  test: (topic: string) => Promise<boolean>,
): Promise<string> {
  const found: string[] = []
  for (const topic of topics) {
    if (!(await ifAllowed(test(topic)))) continue
    if (found.length === namedTopicsMax) return `${found.join(', ')} and more`
    found.push(topic)
  }
  return found.join(', ')
}

/**
 * Whether the first event keeps expired dead letters in the topic, which is trimmed only from its start. That is so if
 * this event is no default dead letter, is older than the source's retention age plus the default hold, and precedes a
 * default dead letter whose original is gone.
 */
async function isBlocked(log: EventLogApi, topic: string): Promise<boolean> {
  const [first] = await log.read(topic, { limit: 1 }).toArray()
  if (first === undefined || originOf(first)?.isDefault) return false
  const letter = await someEvent(log, topic, (event) => originOf(event)?.isDefault === true)
  if (letter === undefined) return false
  const origin = originOf(letter)!
  const source = await log.describe(origin.topic).catch((error: unknown) => {
    if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) throw error
    return undefined
  })
  const { retention } = await log.describe(topic)
  if (retention !== null && !followsSource(retention, source?.retention ?? null)) return false
  if (source?.first !== undefined && source.first.id <= BigInt(origin.id)) return false
  return Date.now() - first.time.getTime() > (source?.retention?.ageMs ?? 0) + boundedHoldMs
}

async function hasOtherEvents(log: EventLogApi, topic: string): Promise<boolean> {
  return (await someEvent(log, topic, (event) => originOf(event) === undefined)) !== undefined
}

async function someEvent(
  log: EventLogApi,
  topic: string,
  test: (event: LogEvent) => boolean,
): Promise<LogEvent | undefined> {
  for (const reverse of [false, true]) {
    for await (const event of log.read(topic, { reverse, limit: sampleEvents, skipTrimmed: true }))
      if (test(event)) return event
  }
  return undefined
}
