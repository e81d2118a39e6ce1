/**
 * Removes messages of the operating system or the store's library from errors. They name files of
 * the server and belong only in its log; callers get the rest of the sentence.
 */
import { ArgumentError, GoetheError, type GoetheErrorCode } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import { withoutPaths } from './without-paths.js'

/** Errors whose system messages and paths callers do not get. The server's log has them. */
export const storeFailures: readonly GoetheErrorCode[] = [
  'GOETHE_CORRUPT',
  'GOETHE_INVALID_STORE',
  'GOETHE_READ_FAILED',
  'GOETHE_WRITE_FAILED',
]

/** Returns the error as a caller may see it; returns the same object if it has no such message. */
export function withoutSystemText(error: GoetheError): GoetheError {
  // Callers may see the details of a mistake in their own request.
  if (error.code === 'GOETHE_INVALID_ARGUMENT') return error
  let message = error.message
  for (const text of quotedTexts(error.cause)) {
    message = message.replaceAll(`: ${text}`, '').replaceAll(text, 'an error of the system')
  }
  if (storeFailures.includes(error.code)) message = withoutPaths(message)
  if (message === error.message) return error
  return new GoetheError(error.code, message, { cause: error, details: error.details })
}

/**
 * The messages of causes that are not errors of Goethe, longest first, because one may contain
 * another.
 */
function quotedTexts(cause: unknown): string[] {
  const texts: string[] = []
  const seen = new Set<unknown>()
  for (let at = cause; isError(at) && !seen.has(at); at = at.cause) {
    seen.add(at)
    const isOurs = at instanceof GoetheError || at instanceof ArgumentError
    if (!isOurs && at.message !== '') texts.push(at.message)
  }
  return texts.sort((one, other) => other.length - one.length)
}
