/** What every engine does alike when it stores the report of a projection. */
import type { ReadTopics } from '../api/read-api.js'
import { type CheckedTopics, topicsArgument } from '../arguments/position.js'
import { GoetheError } from '../errors.js'
import { projectionsMax } from '../limits.js'

export const goneMessage = 'The event is redacted or removed, so the log keeps no message about it'

/** The order of a list does not change a projection. */
export function listedTopics(selector: CheckedTopics): ReadTopics {
  return selector.type === 'list' ? [...selector.topics].sort() : topicsArgument(selector)
}

export function tooManyProjections(): GoetheError {
  return new GoetheError(
    'GOETHE_LIMIT',
    `The log lists ${projectionsMax} projections already; remove those that no longer run`,
  )
}
