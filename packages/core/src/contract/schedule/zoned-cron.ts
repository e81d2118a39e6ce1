/** A cron pattern in a time zone. Times are UNIX milliseconds; a wall time is what the zone's clocks show, read as UTC. */
import { Cron } from 'croner'
import { describeValue } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import { TimeZone } from '../arguments/time-zone.js'

/** No zone changes its offset twice within this time, or by more. */
const nearMs = 2 * 24 * 60 * 60_000

/** Summer time may skip the matches of 11 years in a row. If it skips more, it skips them all. */
const skippedMatchesMax = 16

/** The library's search ends in the year 9999, and the 28 years before have every possible month. */
const lastYearsMs = Date.UTC(9971, 0)

export class ZonedCron {
  readonly #zone: TimeZone
  /**
   * The pattern in wall time; undefined if no date matches. With a zone, the library would try each second of each
   * skipped hour for 400 years.
   */
  readonly #cron: Cron | undefined
  /** A fixed time of day comes once, also if the clocks skip or repeat it. */
  readonly #isFixed: boolean

  /** Throws ArgumentError for a wrong pattern or an unknown time zone. */
  constructor(cron: string, timeZone: string) {
    this.#zone = new TimeZone(timeZone)
    const parsed = parse(cron)
    this.#cron = parsed.nextRun(new Date(lastYearsMs)) ? parsed : undefined
    const timeOfDay = cron.trim().split(/\s+/).slice(0, -3).join(',')
    this.#isFixed = !/[*/?]/.test(timeOfDay) && !/@hourly/i.test(cron)
  }

  /** The first match after a time, or Infinity. */
  next(afterMs: number): number {
    let offsetMs = this.#zone.offsetAt(afterMs)
    let wallMs = this.#matchAfter(afterMs + offsetMs)
    for (let fromMs = afterMs, skipped = 0; wallMs < Infinity && skipped < skippedMatchesMax;) {
      const matchMs = wallMs - offsetMs
      const untilMs = Math.min(matchMs, fromMs + nearMs)
      if (this.#zone.offsetAt(untilMs) !== offsetMs) {
        fromMs = this.#zone.changeIn(fromMs, untilMs)
        offsetMs = this.#zone.offsetAt(fromMs)
        if (wallMs < fromMs + offsetMs) {
          if (this.#isFixed) return fromMs
          skipped++
        }
        if (!this.#isFixed) wallMs = this.#matchAfter(fromMs + offsetMs - 1)
      } else if (untilMs < matchMs) {
        // A change that is far from both ends neither skips nor repeats a match.
        fromMs = Math.max(untilMs, matchMs - nearMs)
        offsetMs = this.#zone.offsetAt(fromMs)
      } else {
        const shownMs = this.#isFixed ? this.#latestWallBefore(matchMs) : -Infinity
        if (wallMs > shownMs) return matchMs
        wallMs = this.#matchAfter(shownMs)
      }
    }
    return Infinity
  }

  #matchAfter(wallMs: number): number {
    return this.#cron?.nextRun(new Date(wallMs))?.getTime() ?? Infinity
  }

  /** What the clocks have shown before they went back; -Infinity if they have not done so of late. */
  #latestWallBefore(timeMs: number): number {
    const formerMs = this.#zone.offsetAt(timeMs - nearMs)
    if (formerMs <= this.#zone.offsetAt(timeMs)) return -Infinity
    return this.#zone.changeIn(timeMs - nearMs, timeMs) - 1 + formerMs
  }
}

function parse(cron: string): Cron {
  const wrong = `'cron' must be a pattern of 5 or 6 fields, such as '30 2 * * *'; got ${describeValue(cron)}`
  // The library takes a text with a colon for a date. With a plus, its search for a match can take very long.
  if (/[:+]/.test(cron)) throw new ArgumentError(wrong)
  try {
    return new Cron(cron, { utcOffset: 0, mode: '5-or-6-parts' })
  } catch (cause) {
    // The library's message for a wrong number of fields allows seven.
    const hasFields = [5, 6].includes(cron.trim().split(/\s+/).length)
    throw new ArgumentError(hasFields ? `${wrong} (${(cause as Error).message})` : wrong, { cause })
  }
}
