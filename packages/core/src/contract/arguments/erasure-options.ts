import type { EventQuery, TopicSelector } from '../api/read-api.js'
import type { ErasureOptions, RedactOptions } from '../api/upkeep-api.js'
import { ArgumentError } from '../errors.js'
import { redactReasonMax, tagsMax } from '../limits.js'
import { checkBoolean, checkOptions, checkSignal } from './arguments.js'
import { checkLabel } from './event-label.js'
import { type CheckedQuery, checkQuery } from './event-query.js'
import { describeValue } from './names.js'
import { checkSelector } from './position.js'

export interface CheckedRedaction {
  query: CheckedQuery
  reason: string
  keepTags: string[]
  dryRun: boolean
}

/** Throws ArgumentError for wrong options. */
export function checkRedact(topics: TopicSelector, options: RedactOptions): CheckedRedaction {
  checkOptions(options, ['match', 'reason', 'keepTags', 'dryRun', 'onWarning'])
  checkSelector(topics)
  const { match, reason, keepTags = [], dryRun, onWarning } = options ?? {}
  if (onWarning !== undefined && typeof onWarning !== 'function') {
    throw new ArgumentError(`'onWarning' must be a function; got ${describeValue(onWarning)}`)
  }
  const query = checkQuery(match)
  checkNoMissingValue(match)
  if (query === undefined) {
    throw new ArgumentError(
      "'match' must name the types or tags to redact; it cannot select all events",
    )
  }
  if (typeof reason !== 'string' || reason === '' || reason.length > redactReasonMax) {
    throw new ArgumentError(
      `'reason' must be a string of 1 to ${redactReasonMax} characters; got ${describeValue(reason)}`,
    )
  }
  return { query, reason, keepTags: checkNames(keepTags), dryRun: checkBoolean('dryRun', dryRun) }
}

/** A lookup that has found nothing gives undefined, with which the item would match the events of everybody. */
function checkNoMissingValue(match: EventQuery | undefined): void {
  for (const item of [match ?? []].flat()) {
    for (const key of ['types', 'tags'] as const) {
      if (!(key in item) || item[key] !== undefined) continue
      throw new ArgumentError(
        `'${key}' of the query is undefined, so the redaction would erase events with any ${key}. If you mean that, leave the key out`,
      )
    }
  }
}

function checkNames(names: readonly string[]): string[] {
  if (!Array.isArray(names) || names.length > tagsMax) {
    throw new ArgumentError(
      `'keepTags' must be an array of at most ${tagsMax} names, such as ['course']; got ${describeValue(names)}`,
    )
  }
  return Array.from(names as string[], (name) => {
    checkLabel("A name in 'keepTags'", name)
    // Such a name would keep nothing, and a redaction cannot be undone.
    if (!/[:*]$/.test(name)) return name
    throw new ArgumentError(
      `'keepTags' must list tag names, such as 'course' for 'course:1'; got ${describeValue(name)}`,
    )
  })
}

/** Throws ArgumentError for wrong options. */
export function checkErasureOptions(options: ErasureOptions | undefined): void {
  checkOptions(options, ['signal'])
  checkSignal(options?.signal)
}
