/** Tells the times of recurring events. All times are UNIX milliseconds. */
import type { Recurrence } from '../api/schedule-api.js'
import { cronPatternsMax, scheduleTimeMsMax } from '../limits.js'
import { BoundedMap } from '../support/bounded-map.js'
import { ZonedCron } from './zoned-cron.js'

/** A parsed pattern with its last results, which many events share. */
interface Pattern {
  readonly cron: ZonedCron
  afterMs: number
  nextMs: number
  /** The occurrence that `last` has found most recently. */
  lastMs: number
}

/** Its methods throw ArgumentError for a wrong pattern or an unknown time zone. */
export class Calendar {
  /** By `ruleOf`, the oldest first. */
  readonly #patterns = new BoundedMap<string, Pattern>(cronPatternsMax)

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
    const pattern = this.#patterns.get(ruleOf(recurrence))
    let lastMs = pattern && pattern.lastMs <= untilMs ? Math.max(pattern.lastMs, startMs) : startMs
    for (let probeMs = lastMs, endMs = untilMs; lastMs < endMs;) {
      const nextMs = this.next(recurrence, probeMs, startMs) ?? Infinity
      if (nextMs <= endMs) lastMs = nextMs
      else endMs = probeMs
      probeMs = Math.floor((lastMs + endMs) / 2)
    }
    if (pattern && lastMs > startMs) pattern.lastMs = lastMs
    return lastMs
  }

  #nextMatch(recurrence: Recurrence, afterMs: number): number {
    const rule = ruleOf(recurrence)
    let pattern = this.#patterns.get(rule)
    if (pattern === undefined) {
      pattern = {
        cron: new ZonedCron(recurrence.cron!, recurrence.timeZone!),
        afterMs: 0,
        nextMs: 0,
        lastMs: 0,
      }
      this.#patterns.set(rule, pattern)
    }
    if (afterMs < pattern.afterMs || afterMs >= pattern.nextMs) {
      pattern.nextMs = pattern.cron.next(afterMs)
      pattern.afterMs = afterMs
    }
    return pattern.nextMs
  }
}

/** A text that equal recurrences share. */
export function ruleOf({ cron, timeZone, everyMs }: Recurrence): string {
  return cron === undefined ? String(everyMs) : `${timeZone}\n${cron}`
}
