/** Converts the topics that a call selects. */
import { ArgumentError, type ReadTopics, type TopicSelector } from '@goethe/core'
import { isTopicList } from '@goethe/core/internal/arguments'
import type { Selector as SelectorMessage } from '../gen/goethe/v1/read_pb.js'

export function selectorToMessage(selector: ReadTopics): SelectorMessage {
  if (isTopicList(selector)) {
    const value = { $typeName: 'goethe.v1.TopicList' as const, topics: [...selector] }
    return { $typeName: 'goethe.v1.Selector', topics: { case: 'list', value } }
  }
  return {
    $typeName: 'goethe.v1.Selector',
    topics:
      selector === '*'
        ? { case: 'prefix', value: '' }
        : typeof selector === 'string'
          ? { case: 'topic', value: selector }
          : { case: 'prefix', value: selector.prefix },
  }
}

/** Returns undefined for an empty message. */
export function readTopicsFromMessage(
  message: SelectorMessage | undefined,
): ReadTopics | undefined {
  return message?.topics.case === 'list'
    ? message.topics.value.topics
    : selectorFromMessage(message)
}

/** Returns undefined for an empty message, and throws ArgumentError for a list. */
export function selectorFromMessage(
  message: SelectorMessage | undefined,
): TopicSelector | undefined {
  const topics = message?.topics
  if (topics?.case === 'topic') return topics.value
  if (topics?.case === 'prefix') return topics.value === '' ? '*' : { prefix: topics.value }
  if (topics?.case === 'list')
    throw new ArgumentError('This call takes no list of topics; use a name or a prefix')
  return undefined
}
