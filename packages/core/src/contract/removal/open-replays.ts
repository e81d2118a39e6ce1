import { GoetheError } from '../errors.js'

/** The error for the deletion of a topic whose dead letters went back to a consumer and are not handled. */
export function hasOpenReplays(topic: string, consumer: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Cannot delete topic '${topic}', because consumer '${consumer}' has yet to handle its replayed dead ` +
      'letters; run the consumer, or delete its cursor',
    { details: { topic, consumer } },
  )
}
