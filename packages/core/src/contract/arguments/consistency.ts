import type { Consistency, ConsistencyOptions } from '../api/read-api.js'
import { checkOptions } from './arguments.js'
import { ArgumentError } from '../errors.js'
import { describeValue } from './names.js'

/** Throws ArgumentError for an invalid consistency; undefined means 'local'. */
export function checkConsistency(consistency: unknown): Consistency {
  if (consistency === undefined) return 'local'
  if (consistency === 'local' || consistency === 'linearizable') return consistency
  throw new ArgumentError(
    `'consistency' must be 'local' or 'linearizable'; got ${describeValue(consistency)}`,
  )
}

/** Checks the options of a call whose only option is `consistency`. */
export function checkConsistencyOptions(options: ConsistencyOptions | undefined): Consistency {
  checkOptions(options, ['consistency'])
  return checkConsistency(options?.consistency)
}
