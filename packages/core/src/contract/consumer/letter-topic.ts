/**
 * The topic that gets the dead letters of a consumer without the option `deadLetter`, and how long it keeps them.
 *
 * It follows the retention of its source while both have the same limits. Where that comparison would mislead, its
 * `count` has a mark: a limit that no topic reaches, so earlier releases and exports keep it without knowing it.
 */
import type { Retention } from '../api/topic-api.js'
import { contentHash } from '../format/content-hash.js'
import { lettersEnd } from '../format/dead-letter-origin.js'
import { isOwnTopic } from '../format/own-records.js'
import { isSameRetention } from '../format/topic-record.js'
import { nameBytesMax } from '../limits.js'
import { bytesOfText } from '../text/utf8.js'

/** Somebody has lifted the retention, so the topic follows no source. */
const liftedMark = Number.MAX_SAFE_INTEGER

/** The other limits come from a source that was deleted, so the topic follows the next source with that name. */
const orphanMark = liftedMark - 1

/** `TOPIC/dead-letters`. If that is too long, a hash stands for the end of the topic's name. */
export function letterTopicOf(topic: string): string {
  const name = topic + lettersEnd
  if (isOwnTopic(name)) return letterTopicOf(`_${topic}`)
  if (bytesOfText(name).length <= nameBytesMax) return name
  const end = `~${contentHash(bytesOfText(topic)).toString(16).padStart(8, '0')}${lettersEnd}`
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

/** What a log stores for `setRetention`. */
export function retentionToStore(topic: string, retention: Retention | null): Retention | null {
  return retention ?? (topic.endsWith(lettersEnd) ? { count: liftedMark } : null)
}

/** What a following `TOPIC/dead-letters` keeps when its topic is deleted. */
export function orphanedRetention(letters: Retention): Retention {
  return { ...letters, count: orphanMark }
}

/** A retention as people should see it. */
export function withoutMark(retention: Retention | null): Retention | null {
  return (retention?.count ?? 0) >= orphanMark ? letterRetention(retention) : retention
}

/** False if somebody has set or lifted the retention of a `TOPIC/dead-letters`, so that the limits of its topic no longer apply. */
export function followsSource(
  letters: Retention | null | undefined,
  source: Retention | null | undefined,
): boolean {
  return letters?.count === orphanMark || isSameRetention(letters ?? null, letterRetention(source))
}
