import { literally } from '@goethe/core/internal'
import type { ServedLog } from './served-log.js'

/**
 * Returns a log that takes a name such as 'order-*' as it is, in the calls that accept a list. A client checks such a name
 * itself, because its request does not tell whether the program has passed a list. The methods of `log` must be bound.
 */
export function withLiteralTopics(log: ServedLog): ServedLog {
  const literal: Partial<ServedLog> = {
    read: (topics, options) => log.read(literally(topics), options),
    seek: (topics, position, options) => log.seek(literally(topics), position, options),
    cursor: (topics, consumer, options) => log.cursor(literally(topics), consumer, options),
    consumer: (topics, consumer, options) => log.consumer(literally(topics), consumer, options),
    describeConsumer: (topics, consumer, options) =>
      log.describeConsumer(literally(topics), consumer, options),
    setHold: (topics, consumer, hold) => log.setHold(literally(topics), consumer, hold),
  }
  return Object.setPrototypeOf(literal, log) as ServedLog
}
