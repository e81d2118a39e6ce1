/** Converts the consistency of a read. */
import { type Consistency, GoetheError } from '@goethe/core'
import { Consistency as ConsistencyMessage } from '../gen/goethe/v1/read_pb.js'

export function consistencyToMessage(consistency: Consistency = 'local'): ConsistencyMessage {
  return consistency === 'local' ? ConsistencyMessage.LOCAL : ConsistencyMessage.LINEARIZABLE
}

/**
 * Throws GOETHE_INVALID_ARGUMENT for an unknown consistency, because this version cannot guarantee
 * it.
 */
export function consistencyFromMessage(message: ConsistencyMessage): Consistency {
  switch (message) {
    case ConsistencyMessage.UNSPECIFIED:
    case ConsistencyMessage.LOCAL:
      return 'local'
    case ConsistencyMessage.LINEARIZABLE:
      return 'linearizable'
    default:
      throw new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `There is no consistency ${String(message)}; this version knows LOCAL (1) and LINEARIZABLE (2)`,
      )
  }
}
