import { GoetheError } from '@goethe/core'
import { isPassing } from '../connection/error-kinds.js'

/**
 * Converts the error of a settlement for the program. After a passing error, such as a change of the
 * leader, the consumer continues on its own, but the program cannot count on the settlement.
 */
export function settlementError(error: GoetheError): GoetheError {
  if (!isPassing(error)) return error
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    `The server has not confirmed the ack or nack (${error.message}): the event may come again`,
    { cause: error },
  )
}
