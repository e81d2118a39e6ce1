/** The topic that gets the dead letters of a consumer without the option `deadLetter`, and how long it keeps them. */
import type { Retention } from '../api/topic-api.js'
import { topicsOfCursor } from '../arguments/cursor-topics.js'
import { contentHash } from '../format/content-hash.js'
import { isOwnTopic } from '../format/own-records.js'
import { nameBytesMax, sharedLettersAgeMsMin } from '../limits.js'
import { bytesOfText } from '../text/utf8.js'

export interface LetterTopic {
  readonly topic: string
  /** Unless it has an `ageMs`, it takes over that of a letter's source, but at least this. */
  readonly ageMsMin: number
}

const lastPart = 'dead-letters'

/**
 * `topics` is the name of the consumer's topics, and `source` the topic of the event. A prefix may have a topic for each
 * entity, so those share one. The topics of a list do not, because they may belong to different tenants.
 */
export function defaultLetterTopic(topics: string, source: string): LetterTopic {
  const selector = topicsOfCursor(topics)
  if (selector === '*') return { topic: lastPart, ageMsMin: sharedLettersAgeMsMin }
  if (typeof selector === 'string' || !('prefix' in selector))
    return { topic: letterTopicOf(source), ageMsMin: 0 }
  const topic = letterTopicOf(selector.prefix.replace(/\/$/, ''))
  return { topic, ageMsMin: sharedLettersAgeMsMin }
}

/** `TOPIC/dead-letters`. If that is too long, a hash stands for the end of the topic's name. */
export function letterTopicOf(topic: string): string {
  const name = `${topic}/${lastPart}`
  if (isOwnTopic(name)) return letterTopicOf(`_${topic}`)
  if (bytesOfText(name).length <= nameBytesMax) return name
  const end = `~${contentHash(bytesOfText(topic)).toString(16).padStart(8, '0')}/${lastPart}`
  const start = Array.from(topic)
  while (bytesOfText(start.join('') + end).length > nameBytesMax) start.pop()
  return start.join('') + end
}

/** The same retention with another `ageMs`, or without one. */
export function withAge(retention: Retention | null, ageMs: number | undefined): Retention | null {
  const { ageMs: _, ...others } = retention ?? {}
  if (ageMs !== undefined) return { ageMs, ...others }
  return Object.values(others).some((bound) => bound !== undefined) ? others : null
}
