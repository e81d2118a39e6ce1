/** Interprets failed grpc-js calls. */
import { status as grpcStatus, type ServiceError } from '@grpc/grpc-js'
import { GoetheError } from '@goethe/core'
import { decodeError, detailsTrailer } from '@goethe/protocol'

export { asThrown, closedError, isDisconnect, isPassing, isUndone } from './error-kinds.js'

/** Creates the error of a call from its status and its trailer. */
export function errorOf(failure: unknown): GoetheError {
  if (failure instanceof GoetheError) return failure
  const { code, details, metadata } = failure as Partial<ServiceError>
  if (typeof code !== 'number') {
    const message = failure instanceof Error ? failure.message : String(failure)
    return new GoetheError('GOETHE_INTERNAL', message, { cause: failure })
  }
  const [trailer] = metadata?.get(detailsTrailer) ?? []
  const bytes = trailer instanceof Uint8Array ? trailer : undefined
  if (bytes === undefined && isBrokenOff(code, details)) {
    return new GoetheError('GOETHE_UNAVAILABLE', 'The server cancelled the call', {
      cause: failure,
    })
  }
  const known = decodeError(code, details ?? '', bytes)
  return new GoetheError(known.code, known.message, { cause: failure, details: known.details })
}

/** Like `errorOf`, for a stream that has worked before. A gateway calls its method unknown while it lacks the route. */
export function errorOfResumed(failure: unknown): GoetheError {
  if (!isUnknownMethod(failure)) return errorOf(failure)
  return new GoetheError('GOETHE_UNAVAILABLE', 'A gateway has no route to the server', {
    cause: failure,
  })
}

/** True if the server is too old to know the method. */
export function isUnknownMethod(failure: unknown): boolean {
  if (!(failure instanceof Error)) return false
  return (
    (failure as Partial<ServiceError>).code === grpcStatus.UNIMPLEMENTED ||
    isUnknownMethod(failure.cause)
  )
}

/**
 * When a server stops, its streams end without a status. grpc-js reports that as INTERNAL; only the
 * text tells it from an answer of the server. The same holds for a call that begins while the connection closes.
 */
function isBrokenOff(code: number, details: string | undefined): boolean {
  const brokenOff = /^(Received RST_STREAM|Failed to start HTTP\/2 stream .*(GOAWAY|destroyed))/
  return code === grpcStatus.INTERNAL && brokenOff.test(details ?? '')
}
