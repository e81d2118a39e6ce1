/**
 * A remote program can return to its instance of a consumer, with a later request or on a new connection. These checks
 * make sure that it asks for the same topics, and still has the permissions for them.
 */
import type { ConsumerOptions } from '@goethe/core'
import { checkCursorTopics } from '@goethe/core/internal/arguments'
import { allows, allowsSelector } from '../grants.js'
import type { Identity } from '../identity.js'

/**
 * What an instance was opened for. A caller needs the rights for all of it to continue with the
 * instance.
 */
export interface Opening {
  readonly topic: string
  readonly consumer: string
  /** Empty for the default dead-letter topic, which needs no permission. */
  readonly deadLetter: string
  readonly limit?: { readonly name: string } | undefined
}

export function openingOf(worker: {
  topic: string
  consumer: string
  options: ConsumerOptions
}): Opening {
  const { deadLetter = '', limit } = worker.options
  return { topic: worker.topic, consumer: worker.consumer, deadLetter, limit }
}

/** A stream continues an instance only if it asks for the same topics, consumer, dead-letter topic and limit. */
export function isSameOpening(one: Opening, other: Opening): boolean {
  return (
    one.topic === other.topic &&
    one.consumer === other.consumer &&
    one.deadLetter === other.deadLetter &&
    one.limit?.name === other.limit?.name
  )
}

/** Whether the caller still has the rights that the instance needs. */
export function mayContinue({ topic, deadLetter, limit }: Opening, { grants }: Identity): boolean {
  if (limit !== undefined && !allows(grants, 'consume', limit.name)) return false
  const mayConsume = allowsSelector(grants, 'consume', checkCursorTopics(topic).selector)
  return mayConsume && (deadLetter === '' || allows(grants, 'append', deadLetter))
}
