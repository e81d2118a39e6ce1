/** What the errors of a server mean for a client, whatever the protocol: whether a retry makes sense. */
import { ArgumentError, GoetheError, type GoetheErrorCode } from '@goethe/core'

/**
 * Converts an error for the caller: an argument that only the server could reject is an
 * ArgumentError, too.
 */
export function asThrown(error: GoetheError): Error {
  if (error.code !== 'GOETHE_INVALID_ARGUMENT') return error
  // Only a server before release 0.14 has this rule.
  const isOfOldServer = error.message.startsWith(
    "'maxAttempts' and 'deadLetter' must be set together",
  )
  const message = isOfOldServer
    ? 'The server runs a release before 0.14: upgrade it'
    : error.message
  return new ArgumentError(message, { cause: error, issues: error.details.issues })
}

/** Temporary errors: the server is not available, is about to stop, or no longer leads. */
const passing: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_CANCELLED',
  'GOETHE_CLOSED',
  'GOETHE_NOT_LEADER',
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_UNAVAILABLE',
  'GOETHE_WRITE_FAILED',
])

/** The temporary errors that come from a working server. If another one leads, the next answer will name it. */
const fromWorkingServer: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_WRITE_FAILED',
])

/** True if the same call may succeed a little later. */
export function isPassing({ code, details }: GoetheError): boolean {
  // A limit without a retry delay is a size limit, so a retry would exceed it again.
  return passing.has(code) || (code === 'GOETHE_LIMIT' && details.retryDelayMs !== undefined)
}

/** After these errors, the outcome is unknown; after all others, nothing was done. */
const unknownOutcomes: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_CANCELLED',
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_WRITE_FAILED',
  'GOETHE_DEADLINE',
  'GOETHE_INTERNAL',
])

/** True if the server answered that nothing was done. */
export function isUndone({ code }: GoetheError): boolean {
  return !unknownOutcomes.has(code)
}

/** True if another connection may help. */
export function isDisconnect({ code }: GoetheError): boolean {
  return passing.has(code) && !fromWorkingServer.has(code)
}

/**
 * Makes the call that deletes a topic. If an attempt may have done that, its retry does not fail because the topic is
 * missing. The call reports each failure that it retries.
 */
export async function deleting(call: (onRetry: OnRetry) => Promise<unknown>): Promise<void> {
  let mayBeDone = false
  await call(({ code }) => {
    mayBeDone ||= code !== 'GOETHE_NOT_LEADER' && code !== 'GOETHE_LIMIT'
  }).catch((error: GoetheError) => {
    if (!mayBeDone || error.code !== 'GOETHE_TOPIC_NOT_FOUND') throw error
  })
}

export type OnRetry = (failure: GoetheError) => void

/** For a function `token` that hangs, or fails after it has worked. It may need the same network as the client. */
export function noTokenError(cause?: unknown): GoetheError {
  const message = "The function 'token' did not return a token before the deadline"
  return new GoetheError('GOETHE_UNAVAILABLE', message, { cause })
}

export function closedError(): GoetheError {
  return new GoetheError('GOETHE_CLOSED', 'The client is closed; connect again')
}
