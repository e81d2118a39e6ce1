/**
 * The topic that gets the dead letters of a consumer without the option `deadLetter`. It *follows* its source, the
 * topic of the failed events: the source's trims and retention remove its letters too. That ends if somebody gives it
 * other limits or lifts its retention. Two values of a retention's `count` that no topic reaches mark these cases.
 */
import type { BasicLogApi } from '../api/api.js'
import type { Retention } from '../api/topic-api.js'
import { contentHash } from '../format/content-hash.js'
import { isLetterTopic, lettersEnd } from '../arguments/letter-names.js'
import { nameBytes } from '../arguments/names.js'
import { originOf } from '../format/dead-letter-origin.js'
import { isOwnTopic } from '../format/own-records.js'
import { nameBytesMax } from '../limits.js'
import { type StarLog, checkLookUp, literally } from '../read/star-topics.js'
import { bytesOfText } from '../text/utf8.js'

/** Somebody has lifted the retention, so the topic follows no source. */
const liftedMark = Number.MAX_SAFE_INTEGER

/** All events of the topic follow its source, also those without `isDefault`. Release 0.14 knows this mark too. */
export const followingMark: number = liftedMark - 1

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

/** The topic that a call on dead letters means. `TOPIC` stands for `TOPIC/dead-letters`, unless it has dead letters itself. */
export async function meantLetterTopic(
  log: StarLog & Pick<BasicLogApi, 'read'>,
  topic: string,
): Promise<string> {
  nameBytes('topic', topic)
  await checkLookUp(log, topic, 'names')
  if (isLetterTopic(topic)) return topic
  const letters = letterTopicOf(topic)
  if ((await log.topics({ prefix: letters, limit: 1 }))[0] !== letters) return topic
  const [last] = await log.read(literally(topic), { reverse: true, limit: 1 }).toArray()
  return last !== undefined && originOf(last) !== undefined ? topic : letters
}

/** The rule of release 0.14, which has copied the `ageMs` and `bytes` of a topic to its letters. `follows_source` in SQL does the same. */
export function followsSource(letters: Retention | null, source: Retention | null): boolean {
  const { count, ageMs, bytes } = letters ?? {}
  if (count !== undefined) return count === followingMark
  return ageMs === source?.ageMs && bytes === source?.bytes
}

/** A lifted retention of dead letters needs a mark, because nothing else tells it from none. */
export function retentionToStore(topic: string, retention: Retention | null): Retention | null {
  return retention ?? (isLetterTopic(topic) ? { count: liftedMark } : null)
}

/** A retention as people should see it. */
export function withoutMark(retention: Retention | null): Retention | null {
  const { count = 0, ...limits } = retention ?? {}
  if (count < followingMark) return retention
  return Object.keys(limits).length > 0 ? limits : null
}
