import { GoetheError } from '@goethe/core'

/** How many HTTP workers can use one server at a time, for all callers together. Each takes memory while it waits. */
export const polledWorkersMax = 1000

export function tooManyPolledWorkers(): GoetheError {
  return new GoetheError(
    'GOETHE_LIMIT',
    `${polledWorkersMax} consumers are in use over HTTP, which is the maximum; close some, or use gRPC`,
    { details: { retryDelayMs: 1000 } },
  )
}
