import type { EventQuery, TopicSelector } from '../api/read-api.js'
import type { ErasureOptions, RedactOptions } from '../api/upkeep-api.js'
import { type Clock, dateOf, systemClock } from '../clock.js'
import { ArgumentError } from '../errors.js'
import { redactReasonMax, tagsMax } from '../limits.js'
import { checkBoolean, checkOptions, checkSignal } from './arguments.js'
import { checkLabel } from './event-label.js'
import { type CheckedQuery, checkQuery } from './event-query.js'
import { exactTime, isTime } from './exact-position.js'
import { describeValue } from './names.js'
import { checkSelector } from './position.js'

export interface CheckedRedaction {
  /** Undefined only with a period. */
  query: CheckedQuery | undefined
  period: RedactedPeriod | undefined
  reason: string
  keepTags: string[]
  dryRun: boolean
}

/** It has at least one of the two, and no key whose value is undefined. So it can be spread into options. */
export interface RedactedPeriod {
  readonly since?: Date
  readonly until?: Date
}

/** Throws ArgumentError for wrong options. A time such as '-1h' counts from the clock. */
export function checkRedact(
  topics: TopicSelector,
  options: RedactOptions,
  clock: Clock = systemClock(),
): CheckedRedaction {
  checkOptions(options, ['match', 'since', 'until', 'reason', 'keepTags', 'dryRun', 'onWarning'])
  const selector = checkSelector(topics)
  const { match, reason, keepTags = [], dryRun, onWarning } = options ?? {}
  if (onWarning !== undefined && typeof onWarning !== 'function') {
    throw new ArgumentError(`'onWarning' must be a function; got ${describeValue(onWarning)}`)
  }
  const query = checkQuery(match)
  checkNoMissingValue(match)
  const period = checkPeriod(options ?? {}, clock)
  // A prefix may have the journal of workflows, whose events have types such as 'Done'.
  const hasTags = query?.items.every(({ tags }) => tags.length > 0) === true
  if (!hasTags && period !== undefined && selector.type !== 'topic') {
    throw new ArgumentError(
      "The redaction of a period must name one topic, unless its 'match' names a tag",
    )
  }
  if (query === undefined && (period === undefined || 'match' in options)) {
    throw new ArgumentError(
      "'match' must name the types or tags to redact; it cannot select all events. To redact a whole period, pass 'since' or 'until' instead",
    )
  }
  if (typeof reason !== 'string' || reason === '' || reason.length > redactReasonMax) {
    throw new ArgumentError(
      `'reason' must be a string of 1 to ${redactReasonMax} characters; got ${describeValue(reason)}`,
    )
  }
  const names = checkNames(keepTags)
  return { query, period, reason, keepTags: names, dryRun: checkBoolean('dryRun', dryRun) }
}

/** The options with a Date for each time, so that they mean the same in each step and in each process. */
export function exactRedact(
  topics: TopicSelector,
  options: RedactOptions,
  clock: Clock,
): RedactOptions {
  return { ...options, ...checkRedact(topics, options, clock).period }
}

function checkPeriod(options: Partial<RedactOptions>, clock: Clock): RedactedPeriod | undefined {
  const period: { since?: Date; until?: Date } = {}
  for (const name of ['since', 'until'] as const) {
    if (!(name in options)) continue
    const time = options[name]
    // A number in the wrong unit, or a lookup that has found nothing, would erase far more.
    if (time === undefined || !isTime(time)) {
      throw new ArgumentError(
        `'${name}' of a redaction must be a time, such as a Date or '2026-01-31'; got ${describeValue(time)}. For no bound, leave the key out`,
      )
    }
    period[name] = dateOf(exactTime(name, time, clock))
  }
  const { since, until } = period
  if (since !== undefined && until !== undefined && since > until)
    throw new ArgumentError("'since' must not be after 'until'")
  return (since ?? until) === undefined ? undefined : period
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
