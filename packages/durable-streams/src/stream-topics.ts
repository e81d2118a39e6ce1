/** The names of topics that belong to a stream. */
import { createHash } from 'node:crypto'
import { GoetheError, escapeTopic } from '@goethe/core'
import { nameBytes } from '@goethe/core/internal/arguments'
import { ownTopicPrefix } from '@goethe/core/internal/format'
import { StreamRefusal } from './stream-refusal.js'

/** The topics with the states of streams start with this. */
export const statePrefix = ownTopicPrefix

/** The topics with the records of writers start with this. No stream has such a state topic. */
export const writersPrefix = `${statePrefix}__ds/`

/** The protocol reserves these paths for subscriptions. */
const reserved = /^__ds(\/|$)/

/**
 * Returns the topic of a stream by its decoded path. That is the path itself, with the characters
 * escaped that a topic cannot have. Throws GOETHE_INVALID_ARGUMENT or ArgumentError.
 */
export function topicOfPath(path: string): string {
  if (reserved.test(path)) {
    throw new StreamRefusal(
      404,
      'GOETHE_INVALID_ARGUMENT',
      'This server does not support subscriptions',
    )
  }
  const topic = escapeTopic(path)
  const { length } = nameBytes('topic', topic)
  if (topic.startsWith(statePrefix)) {
    throw invalid(`A stream cannot have a name that starts with '${statePrefix}'`)
  }
  const lengthMax = 255 - statePrefix.length
  if (length <= lengthMax) return topic
  throw invalid(`The name of a stream can have at most ${lengthMax} bytes; this one has ${length}`)
}

/** Returns the topic with the state of a stream. Its last event is the present state. */
export function stateTopicOf(topic: string): string {
  return statePrefix + topic
}

/** Returns the topic with the records of a stream's writers. */
export function writersTopicOf(topic: string): string {
  return writersPrefix + shortNameOf(topic)
}

/** Returns a name of a fixed length that stands for a text, and does not show it. */
export function shortNameOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url').slice(0, 27)
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
