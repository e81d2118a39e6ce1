/** Interprets failed grpc-js calls. */
import { isBytes, isError } from '@goethe/core/internal/support'
import { status as grpcStatus, type ServiceError } from '@grpc/grpc-js'
import { GoetheError } from '@goethe/core'
import { decodeError, detailsTrailer, unknownToServer } from '@goethe/protocol'

export { asThrown, closedError, isDisconnect, isPassing, isUndone } from './error-kinds.js'

/** grpc-js refuses an unknown method with these words, and then names it. */
const notImplemented = 'The server does not implement '

const proxyAdvice =
  "check the proxy's maximum size and duration of a request, such as client_max_body_size of nginx"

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
  if (bytes === undefined && (isReset(failure) || isBrokenOff(code, details))) {
    const message = isReset(failure)
      ? `The server or a proxy reset the stream. If that keeps happening, ${proxyAdvice}`
      : 'The server cancelled the call'
    return new GoetheError('GOETHE_UNAVAILABLE', message, { cause: failure })
  }
  if (bytes === undefined && isFromGateway(code, details)) {
    // grpc-js hides the status of an error page that it has tried to parse. It may be 413.
    const advice =
      code === grpcStatus.RESOURCE_EXHAUSTED ? `. If only large calls fail, ${proxyAdvice}` : ''
    const message = `A gateway or another service answered in place of the server; check the address and the route (${details})${advice}`
    return new GoetheError('GOETHE_UNAVAILABLE', message, { cause: failure })
  }
  if (bytes === undefined && code === grpcStatus.UNIMPLEMENTED)
    return unknownToServer(details!.slice(notImplemented.length), failure)
  const known = decodeError(code, details ?? '', bytes)
  const isTooLarge = bytes === undefined && details?.startsWith('Received HTTP status code 413')
  const message = isTooLarge ? `${known.message}; ${proxyAdvice}` : known.message
  return new GoetheError(known.code, message, { cause: failure, details: known.details })
}

/** True if the other side has reset the call's stream with an error. A server that stops uses the code 0. */
export function isReset(failure: unknown): boolean {
  const { details = '' } = (failure ?? {}) as Partial<ServiceError>
  return (
    /^Received RST_STREAM with code [1-9]\d*( \(|$)/.test(details) ||
    // A write in flight fails first.
    /^Write error: Stream closed with error code NGHTTP2_(?!NO_ERROR|CANCEL|REFUSED)/.test(details)
  )
}

/** True for an error of `errorOf` that a Goethe server has sent, and not a gateway or grpc-js. */
export function isFromServer({ cause }: GoetheError): boolean {
  return isBytes((cause as Partial<ServiceError> | undefined)?.metadata?.get(detailsTrailer)[0])
}

/** True for what a gateway answers while it lacks the server or its route. */
function isFromGateway(code: number, details = ''): boolean {
  if (code === grpcStatus.UNIMPLEMENTED) return !details.startsWith(notImplemented)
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
