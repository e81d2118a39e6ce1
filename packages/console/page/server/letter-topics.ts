/** Finds the topics in which a consumer may have dead letters. */
import { lettersEnd } from '@goethe/core/internal/arguments'
import { letterTopicOf } from '@goethe/core/internal/consumer'
import type { Cursor } from './answers.js'
import { isOverSeveral, prefixOf, topicsOf } from './cursors.js'
import { pathOf } from './path.js'
import { call } from './request.js'
import { may } from './rights.js'

const pageSize = 1000

/** Whether the consumer reads several topics, and its dead letters go to the `TOPIC/dead-letters` of each. */
export function hasSpreadLetters(cursor: Cursor): boolean {
  return isOverSeveral(cursor) && cursor.lastDeadLetter?.topic.endsWith(lettersEnd) === true
}

/** Names the topics of `letterTopicsOf` in a sentence. */
export function placeOfLetters(cursor: Cursor): string {
  return hasSpreadLetters(cursor) ? 'each TOPIC/dead-letters' : cursor.lastDeadLetter!.topic
}

/** The topic of the last dead letter, and then the default ones of the consumer's other topics that the user may change. */
export async function letterTopicsOf(cursor: Cursor): Promise<string[]> {
  const topics = new Set([cursor.lastDeadLetter!.topic])
  if (!hasSpreadLetters(cursor)) return [...topics]
  const prefix = prefixOf(cursor)
  for (const start of prefix === undefined ? topicsOf(cursor).map(letterTopicOf) : [prefix]) {
    for await (const topic of topicsWith(start))
      if (topic.endsWith(lettersEnd) && may('admin', topic)) topics.add(topic)
  }
  return [...topics]
}

async function* topicsWith(prefix: string): AsyncGenerator<string> {
  for (let after: string | undefined; ;) {
    const path = pathOf(['v1', 'topics'], { prefix, after, limit: pageSize })
    const { topics } = await call<{ topics: string[] }>(path)
    yield* topics
    if (topics.length < pageSize) return
    after = topics.at(-1)
  }
}
