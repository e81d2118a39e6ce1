/** Turns the error responses of a server, and the lack of a response, into the errors of the web client. */
import { GoetheError, type GoetheErrorCode, type GoetheErrorDetails } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'

/** An error as the server describes it; ids are text. */
export interface Problem {
  code: GoetheErrorCode
  message: string
  details?: Omit<GoetheErrorDetails, 'firstId' | 'lastId'> & { firstId?: string; lastId?: string }
}

/** Errors that do not come from the server, which may have done what it was asked for. */
const unanswered = new WeakSet<GoetheError>()

/** True if nobody knows what became of the request. */
export function isUnanswered(error: GoetheError): boolean {
  return unanswered.has(error)
}

/** The URL of the server at which a request has failed. */
export const origins: WeakMap<GoetheError, string | undefined> = new WeakMap()

export function withOrigin(url: string | undefined, error: GoetheError): GoetheError {
  origins.set(error, url)
  return error
}

/** Creates the error for a request that got no answer. */
export function noAnswer(url: string, cause: unknown): GoetheError {
  const reason = isError(cause) ? cause.message : String(cause)
  const error = new GoetheError(
    'GOETHE_UNAVAILABLE',
    `There is no answer from ${url}: ${reason}. The server may be down, or it may not allow this ` +
      'page (http.allowedOrigins)',
    { cause },
  )
  if (!isUnsent(cause)) unanswered.add(error)
  return error
}

/** How runtimes other than browsers say that there was no connection. */
const unsentCodes = [
  'ConnectionRefused',
  'EAI_AGAIN',
  'ECONNREFUSED',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
]

/** True if the request has certainly not reached the server. Browsers never tell. */
function isUnsent(error: unknown): boolean {
  const { code, cause, syscall } = (error ?? {}) as Record<string, unknown>
  // An open connection fails with some of these codes too, if its route disappears.
  if (syscall === 'read' || syscall === 'write') return false
  return unsentCodes.includes(code as string) || (cause !== undefined && isUnsent(cause))
}

/** Creates the error for a request that was not answered in time. */
export function lateAnswer(url: string, deadlineMs: number): GoetheError {
  const error = new GoetheError(
    'GOETHE_DEADLINE',
    `The server at ${url} did not answer within ${deadlineMs} ms (deadlineMs)`,
  )
  unanswered.add(error)
  return error
}

/** Creates the error for a web page in place of a stream. A gateway may show one during an outage. */
export function pageAnswer(url: string): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `${url} answered with a web page, but not as a Goethe server does`,
  )
}

/**
 * Turns a timeout into an outage, for calls without a deadline: a silent server is like one that cannot be reached, so
 * others are tried.
 */
export function afterSilence(error: GoetheError): GoetheError {
  if (error.code !== 'GOETHE_DEADLINE') return error
  return withOrigin(
    origins.get(error),
    new GoetheError('GOETHE_UNAVAILABLE', error.message, { cause: error }),
  )
}

/**
 * Reads the error of a response whose status is not a success. Once requests have worked, a foreign 404 comes
 * from a gateway that lacks its route for a while. With `mayLackRoute`, a gateway need not pass this route at all, so
 * its 404 or 501 is no outage.
 */
export function errorOfAnswer(
  url: string,
  status: number,
  text: string,
  hasWorked: boolean,
  mayLackRoute = false,
): GoetheError {
  try {
    const problem = JSON.parse(text) as Problem
    if (problem.code.startsWith('GOETHE_')) return errorOfProblem(problem)
  } catch {
    // Another program has answered.
  }
  const message = `${url} answered ${status}, but not as a Goethe server does`
  if (status === 413) {
    return new GoetheError(
      'GOETHE_EVENT_TOO_LARGE',
      `${message}: check the proxy's maximum size of a request`,
    )
  }
  if (!isPassingStatus(status, hasWorked) || (mayLackRoute && (status === 404 || status === 501)))
    return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
  const error = new GoetheError('GOETHE_UNAVAILABLE', message)
  unanswered.add(error)
  return error
}

/**
 * A proxy answers from 500 on while it does not reach the server, and 429 for too many requests. Node.js ends a
 * connection that was never used with 408, perhaps just as a request goes out on it.
 */
function isPassingStatus(status: number, hasWorked: boolean): boolean {
  return status >= 500 || status === 408 || status === 429 || (status === 404 && hasWorked)
}

/** How a server refuses a path, a field or a value that it does not know. */
const unknownToServer = /^There is no \w+ \/v1\/|^The (body|query) .*(unknown|expect is|be string)/

/** How a server of release 0.14 refuses an event with its own time or key. */
const unknownInEvent = /events\[\d+\] has an unknown field '(time|key)'/

/** Creates the error that a server describes. */
export function errorOfProblem({ code, message, details = {} }: Problem): GoetheError {
  if (unknownInEvent.test(message)) {
    return new GoetheError(
      'GOETHE_FORMAT',
      "A server of release 0.14 cannot store events with their own 'key' or 'time': upgrade it",
      { details: { needsNewerServer: true } },
    )
  }
  const { firstId, lastId, ...others } = details
  if (unknownToServer.test(message))
    message += '. Upgrade the server if it is older than this client'
  return new GoetheError(code, message, {
    details: {
      ...others,
      ...(firstId !== undefined && { firstId: BigInt(firstId) }),
      ...(lastId !== undefined && { lastId: BigInt(lastId) }),
    },
  })
}
