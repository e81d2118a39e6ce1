import { GoetheError } from '@goethe/core'

/** The answer to requests that a stopping server does not carry out. */
export function stoppingError(): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'The server is stopping; retry, or use another server',
    { details: { retryDelayMs: 1000 } },
  )
}
