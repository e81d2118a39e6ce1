/**
 * The topics of a cursor, and the name under which the log stores the cursor. Topics cannot contain
 * ':' and cannot have the name '*', so the names of cursors over several topics are never those of
 * a topic:
 *
 *     'orders'               orders
 *     '*'                    *
 *     { prefix: 'order-' }   *:order-
 *     ['b', 'a']             *::a:b
 */
import type { ReadTopics, TopicSelector } from '../api/read-api.js'
import { ArgumentError } from '../errors.js'
import { listNameBytesMax } from '../limits.js'
import { bytesOfText } from '../text/utf8.js'
import { prefixSelects } from './letter-names.js'
import { type CheckedTopics, checkReadTopics, isTopicList, readsTopic } from './position.js'

export interface CursorTopics {
  readonly name: string
  readonly selector: CheckedTopics
}

/** The name of cursors over all topics, and what the other names of several topics start with. */
export const allTopics = '*'
const prefixMark = `${allTopics}:`
export const listMark: string = `${prefixMark}:`

/** Accepts topics as a read does, and the names above. Throws ArgumentError for anything else. */
export function checkCursorTopics(topics: ReadTopics): CursorTopics {
  const selector = checkReadTopics(typeof topics === 'string' ? topicsOfCursor(topics) : topics)
  if (selector.type === 'topic') return { name: selector.topic, selector }
  if (selector.type === 'list') {
    if (selector.topics.length === 1) return checkCursorTopics(selector.topics[0]!)
    const name = listMark + [...selector.topics].sort().join(':')
    if (bytesOfText(name).length <= listNameBytesMax) return { name, selector }
    throw new ArgumentError(
      `A consumer's list of topics must fit in ${listNameBytesMax} bytes; use a prefix`,
    )
  }
  const { prefix } = selector
  return { name: prefix === '' ? allTopics : nameOfPrefix(prefix), selector }
}

/** The name of cursors over all topics with a prefix. */
export function nameOfPrefix(prefix: string): string {
  return prefixMark + prefix
}

/** True for the name of a cursor over several topics. */
export function isOverSeveral(name: string): boolean {
  return name === allTopics || name.startsWith(prefixMark)
}

/** The topics of a stored cursor. */
export function topicsOfCursor(name: string): ReadTopics {
  if (name === allTopics || !isOverSeveral(name)) return name
  if (name.startsWith(listMark)) return name.slice(listMark.length).split(':')
  return { prefix: name.slice(prefixMark.length) }
}

/** Names the topics of a cursor in messages, after "of" or "in". */
export function describeTopics(name: string): string {
  if (name === allTopics) return 'all topics'
  const topics = topicsOfCursor(name)
  if (isTopicList(topics)) return `topics '${topics.join("', '")}'`
  return typeof topics === 'string' ? `topic '${topics}'` : `topics '${topics.prefix}*'`
}

/** Whether there can be a topic that both select. */
export function shareTopic(one: CheckedTopics, other: CheckedTopics): boolean {
  if (one.type === 'topic') return readsTopic(other, one.topic)
  if (one.type === 'list') return one.topics.some((topic) => readsTopic(other, topic))
  if (other.type !== 'prefix') return shareTopic(other, one)
  return one.prefix.startsWith(other.prefix) || other.prefix.startsWith(one.prefix)
}

/** Whether all topics of a cursor are among these. For permissions, pass `prefixCovers`, which includes dead letters. */
export function areAmong(
  selector: CheckedTopics,
  others: readonly TopicSelector[],
  isInPrefix: (prefix: string, topic: string) => boolean = prefixSelects,
): boolean {
  const isPrefix = selector.type === 'prefix'
  const has = (one: TopicSelector, name: string): boolean =>
    typeof one !== 'string'
      ? isInPrefix(one.prefix, name)
      : one === allTopics
        ? isInPrefix('', name)
        : !isPrefix && one === name
  const names =
    selector.type === 'list' ? selector.topics : [isPrefix ? selector.prefix : selector.topic]
  return names.every((name) => others.some((one) => has(one, name)))
}
