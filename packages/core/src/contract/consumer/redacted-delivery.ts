/** A redaction takes back prefetched events. A remote worker may have begun one of them, before the log has heard of that. */
import type { LogEvent } from '../api/log-event.js'
import { GoetheError, isGoetheError } from '../errors.js'

/** Only the message crosses every transport. */
const reason = 'has ended, because its event was redacted. It comes again without that content'

export function redactedDeliveryError(
  { topic, sequence }: LogEvent,
  consumer: string,
): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    `The delivery of sequence ${sequence} of topic '${topic}' to consumer '${consumer}' ${reason}`,
    { details: { topic, consumer } },
  )
}

export function isEndedByRedaction(error: unknown): boolean {
  return isGoetheError(error, 'GOETHE_DELIVERY_EXPIRED') && error.message.endsWith(reason)
}
