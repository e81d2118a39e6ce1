import type { TopicsOptions } from '../api/topic-api.js'
import { ArgumentError } from '../errors.js'
import { checkBoolean, checkOptions, checkPageLimit } from './arguments.js'
import { describeValue, nameBytes } from './names.js'

/** Throws ArgumentError for invalid options of `topics`. */
export function checkTopics(options: TopicsOptions): {
  prefix: string
  after: string | undefined
  limit: number
  trimmedAfter?: bigint | undefined
  deletedAfter?: bigint | undefined
  deadLetters?: true | undefined
} {
  checkOptions(options, ['prefix', 'after', 'limit', 'trimmedAfter', 'deletedAfter', 'deadLetters'])
  const { prefix = '', after, trimmedAfter, deletedAfter } = options
  if (prefix !== '') nameBytes('topic', prefix)
  if (after !== undefined) nameBytes('topic', after)
  for (const [name, id] of Object.entries({ trimmedAfter, deletedAfter })) {
    if (id === undefined || (typeof id === 'bigint' && BigInt.asUintN(64, id) === id)) continue
    throw new ArgumentError(`'${name}' must be the id of an event; got ${describeValue(id)}`)
  }
  if (trimmedAfter !== undefined && deletedAfter !== undefined) {
    throw new ArgumentError("Set either 'trimmedAfter' or 'deletedAfter', not both")
  }
  const deadLetters = checkBoolean('deadLetters', options.deadLetters) || undefined
  const limit = checkPageLimit(options.limit)
  return { prefix, after, trimmedAfter, deletedAfter, deadLetters, limit }
}
