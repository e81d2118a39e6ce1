import type { EventLog } from '@goethe/core'
import type { Logger } from '../observe/log-writer.js'

/** Writes to the server's own log what operators want to know of the consumers of an event log. */
export function logConsumers(log: EventLog, logger: Logger): void {
  log.on('deadLetter', ({ event, consumer, deadLetter, attempts }) => {
    const { topic, sequence } = event
    logger.warn(
      { topic, sequence, consumer, deadLetter, attempts },
      'An event moved to the dead-letter topic',
    )
  })
  log.on('consumerNarrowed', ({ topic, consumer, after }) => {
    logger.warn(
      { topic, consumer, after: String(after) },
      'A consumer now skips events that match only the queries of its former workers; to get them, move its cursor back',
    )
  })
  log.on('consumerFull', (full) => {
    logger.warn(
      full,
      'A consumer gets no new events, because too many of its events are unacknowledged',
    )
  })
}
