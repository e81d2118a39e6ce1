/** Errors as HTTP responses: application/problem+json (RFC 9457) with the error code. */
import { STATUS_CODES } from 'node:http'
import { ArgumentError, GoetheError, type GoetheErrorCode, isGoetheError } from '@goethe/core'
import { goetheError, httpStatusOf } from '@goethe/protocol'
import { toJson } from './event-json.js'

const problemType = 'application/problem+json; charset=utf-8'

export interface Problem {
  status: number
  code: GoetheErrorCode
  headers: Record<string, string>
  body: string
}

/** Returns the response to any error. Its status follows from the error, unless it is given. */
export function problemOf(error: unknown, givenStatus?: number): Problem {
  const known = knownError(error)
  const status = givenStatus ?? statusOf(error, known)
  const { code, message } = known
  // These details concern only the process that has opened the log.
  const {
    service: _service,
    hasNoLog: _hasNoLog,
    hasAdvice: _hasAdvice,
    ...details
  } = known.details
  return {
    status,
    code,
    headers: headersOf(known),
    body: toJson({ title: STATUS_CODES[status] ?? 'Error', status, code, message, details }),
  }
}

/**
 * Converts any error to a GoetheError. An unexpected error becomes GOETHE_INTERNAL without details.
 */
function knownError(error: unknown): GoetheError {
  if (isGoetheError(error) || error instanceof ArgumentError) return goetheError(error)
  const { message, statusCode, code } = error as Partial<{
    message: string
    statusCode: number
    code: string
  }>
  // Node.js reports this if a body ends early or does not match its headers.
  if (code === 'ECONNRESET' && message === 'aborted') {
    return new GoetheError('GOETHE_ABORTED', 'The request ended before it was complete', {
      cause: error,
    })
  }
  const framework = typeof statusCode === 'number' && statusCode < 500 && code?.startsWith('FST_')
  if (statusCode === 413) {
    return new GoetheError(
      'GOETHE_EVENT_TOO_LARGE',
      'The body is larger than limits.messageBytesMax; send less at once',
      { cause: error },
    )
  }
  if (framework) {
    return new GoetheError('GOETHE_INVALID_ARGUMENT', message ?? 'The request is invalid', {
      cause: error,
    })
  }
  return new GoetheError(
    'GOETHE_INTERNAL',
    'The server failed unexpectedly and logged the details; please report this bug',
    { cause: error },
  )
}

/** Errors of the framework have their own status, such as 415. */
function statusOf(error: unknown, known: GoetheError): number {
  const { statusCode } = error as { statusCode?: unknown }
  if (known.code !== 'GOETHE_INVALID_ARGUMENT' || typeof statusCode !== 'number') {
    return httpStatusOf(known.code)
  }
  return statusCode >= 400 && statusCode < 500 ? statusCode : httpStatusOf(known.code)
}

function headersOf({ code, details }: GoetheError): Record<string, string> {
  const headers: Record<string, string> = { 'content-type': problemType }
  if (details.retryDelayMs !== undefined) {
    headers['retry-after'] = String(Math.max(Math.ceil(details.retryDelayMs / 1000), 1))
  }
  if (code === 'GOETHE_UNAUTHENTICATED') headers['www-authenticate'] = 'Bearer'
  return headers
}
