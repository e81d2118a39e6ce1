/**
 * Turns off the check for wildcards in the log that a server serves. The API takes 'order-*' for the name of one topic,
 * so it rejects such a name if the program seems to have meant a pattern. A program avoids that check with a list of
 * one name, ['order-*']. A request does not tell the two forms apart, so the client makes the check, and the server
 * must not make it again.
 */
import { literally } from '@goethe/core/internal/read'
import type { ServedLog } from './served-log.js'

/**
 * Wraps the methods that accept a list of topics. `literally` puts a name with '*' into a list of one. All other
 * methods are inherited from `log`, so they must be bound.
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
