import type { Removal } from '../api/preview-api.js'
import type { Retention, TrimOptions } from '../api/topic-api.js'
import { ArgumentError } from '../errors.js'
import { checkOptions } from './arguments.js'
import { nameBytes } from './names.js'
import { checkRetention } from './trim-options.js'

/** Checks the arguments of `previewRemoval`, except for the position of a trim. */
export function checkRemoval(topic: string, removal: Removal): Removal {
  checkOptions(removal, ['before', 'retention'])
  nameBytes('topic', topic)
  const { before, retention } = Object(removal) as Partial<TrimOptions & { retention: Retention }>
  if (before !== undefined && retention === undefined) return { before }
  if (before === undefined && retention)
    return { retention: checkRetention(retention) as Retention }
  throw new ArgumentError("A preview must have either 'before' or 'retention'")
}
