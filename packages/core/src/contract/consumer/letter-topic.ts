/** The topic that gets the dead letters of a consumer without the option `deadLetter`, and how long it keeps them. */
import type { Retention } from '../api/topic-api.js'
import { topicsOfCursor } from '../arguments/cursor-topics.js'
import { contentHash } from '../format/content-hash.js'
import { lettersName } from '../format/dead-letter-origin.js'
import { isOwnTopic } from '../format/own-records.js'
import { nameBytesMax } from '../limits.js'
import { bytesOfText } from '../text/utf8.js'

/**
 * A prefix may have a topic for each entity, so those share one topic for their dead letters, unless they have a
 * `letterRetention`. The topics of a list share none, because they may belong to different tenants. `topics` is the name
 * of the consumer's topics.
 */
export function sharedLetterTopic(topics: string): string | undefined {
  const selector = topicsOfCursor(topics)
  if (selector === '*') return lettersName
  if (typeof selector === 'string' || !('prefix' in selector)) return undefined
  return letterTopicOf(selector.prefix.replace(/\/$/, ''))
}

/** `TOPIC/dead-letters`. If that is too long, a hash stands for the end of the topic's name. */
export function letterTopicOf(topic: string): string {
  const name = `${topic}/${lettersName}`
  if (isOwnTopic(name)) return letterTopicOf(`_${topic}`)
  if (bytesOfText(name).length <= nameBytesMax) return name
  const end = `~${contentHash(bytesOfText(topic)).toString(16).padStart(8, '0')}/${lettersName}`
  const start = Array.from(topic)
  while (bytesOfText(start.join('') + end).length > nameBytesMax) start.pop()
  return start.join('') + end
}

/** What `TOPIC/dead-letters` takes over from the retention of its topic. A `count` is meant for finished events. */
export function letterRetention(source: Retention | null | undefined): Retention | null {
  const { ageMs, bytes } = source ?? {}
  if (ageMs === undefined && bytes === undefined) return null
  return { ...(ageMs !== undefined && { ageMs }), ...(bytes !== undefined && { bytes }) }
}
