import { type EventLogOptions, GoetheError } from '../src/index.js'

/** Options of a log that leaves its blocks as they were appended. */
export const withoutMerges = {
  keepFormat: (change) =>
    change === 'merges' ? new GoetheError('GOETHE_FORMAT', 'No') : undefined,
} satisfies EventLogOptions
