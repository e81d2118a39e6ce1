/** Interprets failed grpc-js calls. */
import { isBytes, isError } from '@goethe/core/internal'
import { status as grpcStatus, type ServiceError } from '@grpc/grpc-js'
import { GoetheError } from '@goethe/core'
import { decodeError, detailsTrailer } from '@goethe/protocol'

export { asThrown, closedError, isDisconnect, isPassing, isUndone } from './error-kinds.js'

/** Creates the error of a call from its status and its trailer. */
export function errorOf(failure: unknown): GoetheError {
  if (failure instanceof GoetheError) return failure
  const { code, details, metadata } = failure as Partial<ServiceError>
  if (typeof code !== 'number') {
    const message = isError(failure) ? failure.message : String(failure)
    return new GoetheError('GOETHE_INTERNAL', message, { cause: failure })
  }
  const [trailer] = metadata?.get(detailsTrailer) ?? []
  const bytes = isBytes(trailer) ? trailer : undefined
  if (bytes === undefined && isBrokenOff(code, details)) {
    return new GoetheError('GOETHE_UNAVAILABLE', 'The server cancelled the call', {
      cause: failure,
    })
  }
  if (bytes === undefined && isFromGateway(code, details)) {
    const message = `A gateway or another service answered in place of the server; check the address and the route (${details})`
    return new GoetheError('GOETHE_UNAVAILABLE', message, { cause: failure })
  }
  const known = decodeError(code, details ?? '', bytes)
  return new GoetheError(known.code, known.message, { cause: failure, details: known.details })
}

/** True for an error of `errorOf` that a Goethe server has sent, and not a gateway or grpc-js. */
export function isFromServer({ cause }: GoetheError): boolean {
  return isBytes((cause as Partial<ServiceError> | undefined)?.metadata?.get(detailsTrailer)[0])
}

/** True if the server is too old to know the method. */
export function isUnknownMethod(failure: unknown): boolean {
  if (!isError(failure)) return false
  const { code, details } = failure as Partial<ServiceError>
  return code === grpcStatus.UNIMPLEMENTED
    ? !isFromGateway(code, details)
    : isUnknownMethod(failure.cause)
}

/** True for what a gateway answers while it lacks the server or its route. */
function isFromGateway(code: number, details = ''): boolean {
  // Every release refuses an unknown method with these words of grpc-js.
  if (code === grpcStatus.UNIMPLEMENTED) return !details.startsWith('The server does not implement')
  if (/^Received HTTP status code (408|5\d\d)/.test(details)) return true
  // grpc-js may parse an error page before it knows the status. It then takes four characters for a length.
  const length = /^Received message larger than max \((\d+)/.exec(details)?.[1]
  return /^([2-7].|0[9ad]){4}$/.test(Number(length).toString(16).padStart(8, '0'))
}

/**
 * When a server stops, its streams end without a status. grpc-js reports that as INTERNAL; only the
 * text tells it from an answer of the server. The same holds for a call that begins while the connection closes.
 */
function isBrokenOff(code: number, details: string | undefined): boolean {
  const brokenOff = /^(Received RST_STREAM|Failed to start HTTP\/2 stream .*(GOAWAY|destroyed))/
  return code === grpcStatus.INTERNAL && brokenOff.test(details ?? '')
}
