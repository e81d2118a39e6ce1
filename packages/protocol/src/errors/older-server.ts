import { GoetheError } from '@goethe/core'

/** Creates the error for a server that lacks a method, or has ignored a field on which the result depends. */
export function unknownToServer(what: string, cause?: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `The server runs an earlier version of Goethe, which does not know ${what}: upgrade it`,
    { cause, details: { needsNewerServer: true } },
  )
}
