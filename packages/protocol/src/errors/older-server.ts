import { GoetheError, isGoetheError } from '@goethe/core'

/** Creates the error for a server that lacks a method, or has ignored a field on which the result depends. */
export function unknownToServer(what: string, cause?: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `The server runs an earlier version of Goethe, which does not know ${what}: upgrade it`,
    { cause, details: { needsNewerServer: true } },
  )
}

/**
 * Explains why a server of release 0.14 has refused events with their own times or keys, and returns any other error as
 * it is. That server misses the topic of such an append, although the sender has checked it.
 */
export function withOwnFieldsExplained<Failure>(error: Failure): Failure | GoetheError {
  const lacksTopic =
    isGoetheError(error, 'GOETHE_INVALID_ARGUMENT') &&
    error.message.startsWith('A topic must have at least one character')
  if (!lacksTopic) return error
  return new GoetheError(
    'GOETHE_FORMAT',
    "A server or a leader of release 0.14 cannot store events with their own 'key' or 'time': upgrade it",
    { details: { needsNewerServer: true } },
  )
}
