/** Tells the times of recurring events. All times are UNIX milliseconds. */
import { Cron } from 'croner'
import type { Recurrence } from '../api/schedule-api.js'
import { describeValue } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import { cronPatternsMax, scheduleTimeMsMax } from '../limits.js'

/** A parsed pattern with its last answer, which many events share. */
interface Pattern {
  readonly cron: Cron
  afterMs: number
  nextMs: number
}

/** Its methods throw ArgumentError for a wrong pattern or an unknown time zone. */
export class Calendar {
  /** By `ruleOf`, the oldest first. */
  readonly #patterns = new Map<string, Pattern>()

  /** The first occurrence after a time; undefined if there is none. Intervals count from `startMs`. */
  next(recurrence: Recurrence, afterMs: number, startMs = afterMs): number | undefined {
    const { everyMs } = recurrence
    const nextMs =
      everyMs === undefined
        ? this.#nextMatch(recurrence, afterMs)
        : afterMs - ((afterMs - startMs) % everyMs) + everyMs
    return nextMs <= scheduleTimeMsMax ? nextMs : undefined
  }

  /** The last occurrence from the one at `startMs` up to a time. It bisects, because a pause may have millions. */
  last(recurrence: Recurrence, untilMs: number, startMs: number): number {
    let lastMs = startMs
    for (let probeMs = startMs, endMs = untilMs; lastMs < endMs;) {
      const nextMs = this.next(recurrence, probeMs, startMs) ?? Infinity
      if (nextMs <= endMs) lastMs = nextMs
      else endMs = probeMs
      probeMs = Math.floor((lastMs + endMs) / 2)
    }
    return lastMs
  }

  #nextMatch(recurrence: Recurrence, afterMs: number): number {
    const rule = ruleOf(recurrence)
    let pattern = this.#patterns.get(rule)
    if (pattern === undefined) {
      pattern = { cron: parse(recurrence.cron!, recurrence.timeZone!), afterMs: 0, nextMs: 0 }
      if (this.#patterns.size === cronPatternsMax)
        this.#patterns.delete(this.#patterns.keys().next().value!)
      this.#patterns.set(rule, pattern)
    }
    if (afterMs < pattern.afterMs || afterMs >= pattern.nextMs) {
      pattern.nextMs = pattern.cron.nextRun(new Date(afterMs))?.getTime() ?? Infinity
      pattern.afterMs = afterMs
    }
    return pattern.nextMs
  }
}

/** A text that equal recurrences share. */
export function ruleOf({ cron, timeZone, everyMs }: Recurrence): string {
  return cron === undefined ? String(everyMs) : `${timeZone}\n${cron}`
}

function parse(cron: string, timeZone: string): Cron {
  const timezone = canonicalZone(timeZone)
  const wrong = `'cron' must be a pattern of 5 or 6 fields, such as '30 2 * * *'; got ${describeValue(cron)}`
  // The library takes a text with a colon for a date. With a plus, its search for a match can take very long.
  if (/[:+]/.test(cron)) throw new ArgumentError(wrong)
  try {
    // Without this rule, '30 2,14 * * *' would come twice in a repeated hour, and not at all in a skipped one.
    return new Cron(cron, { timezone, mode: '5-or-6-parts', fixedTimeRule: 'no-wildcard' })
  } catch (cause) {
    throw new ArgumentError(`${wrong} (${(cause as Error).message})`, { cause })
  }
}

function canonicalZone(timeZone: string): string {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
  } catch (cause) {
    throw new ArgumentError(
      `'timeZone' must be a known time zone, such as 'Europe/Berlin'; got ${describeValue(timeZone)}`,
      { cause },
    )
  }
}
