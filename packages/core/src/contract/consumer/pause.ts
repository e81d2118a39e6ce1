/** What all logs share of `pauseConsumer` and `resumeConsumer`. */
import type { ReadTopics } from '../api/read-api.js'
import { type CursorTopics, checkCursorTopics, describeTopics } from '../arguments/cursor-topics.js'
import { nameBytes } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'

/** Throws ArgumentError for invalid arguments. */
export function checkPauseConsumer(selector: ReadTopics, consumer: string): CursorTopics {
  nameBytes('consumer', consumer)
  return checkCursorTopics(selector)
}

/** A mistyped name must not look like a pause. `topics` is the name of the consumer's topics. */
export function unknownConsumerError(topics: string, consumer: string): ArgumentError {
  return new ArgumentError(
    `There is no consumer '${consumer}' of ${describeTopics(topics)}; check the name and the topics. ` +
      'If no worker has run yet, setHold(topics, name, true) creates the consumer',
  )
}
