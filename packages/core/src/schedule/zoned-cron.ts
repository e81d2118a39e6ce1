/** A cron pattern in a time zone. Times are UNIX milliseconds; a wall time is what the zone's clocks show, read as UTC. */
import { Cron, type CronOptions } from 'croner'
import { describeValue } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'

export class ZonedCron {
  readonly #zone: Intl.DateTimeFormat
  readonly #cron: Cron
  /** The pattern in wall time, if it names fixed times of day. */
  readonly #onWall: Cron | undefined

  /** Throws ArgumentError for a wrong pattern or an unknown time zone. */
  constructor(cron: string, timeZone: string) {
    this.#zone = zoneOf(timeZone)
    this.#cron = parse(cron, { timezone: this.#zone.resolvedOptions().timeZone })
    const timeOfDay = cron.trim().split(/\s+/).slice(0, -3).join(',')
    this.#onWall = /^[\d,-]+$/.test(timeOfDay) ? parse(cron, { utcOffset: 0 }) : undefined
  }

  /** The first match after a time, or Infinity. */
  next(afterMs: number): number {
    const nextMs = this.#cron.nextRun(new Date(afterMs))?.getTime()
    return nextMs === undefined ? Infinity : (this.#skipped(afterMs, nextMs) ?? nextMs)
  }

  /** When the clocks skip a fixed time in this range. The library loses one whose hour ends the day, as in Greenland. */
  #skipped(afterMs: number, untilMs: number): number | undefined {
    const wallMs = this.#onWall?.nextRun(new Date(this.#wallMs(afterMs)))?.getTime()
    if (wallMs === undefined || wallMs >= this.#wallMs(untilMs)) return undefined
    let [lowMs, highMs] = [afterMs, untilMs]
    while (highMs - lowMs > 1) {
      const middleMs = Math.floor((lowMs + highMs) / 2)
      if (this.#wallMs(middleMs) < wallMs) lowMs = middleMs
      else highMs = middleMs
    }
    // If the clocks do show it, they show it for the second time.
    return this.#wallMs(highMs) > wallMs ? highMs : undefined
  }

  #wallMs(timeMs: number): number {
    const [, sign, hours = 0, minutes = 0] =
      /GMT([+-])(\d+):(\d+)/.exec(this.#zone.format(timeMs)) ?? []
    return timeMs + (sign === '-' ? -60_000 : 60_000) * (60 * Number(hours) + Number(minutes))
  }
}

function parse(cron: string, zone: CronOptions): Cron {
  const wrong = `'cron' must be a pattern of 5 or 6 fields, such as '30 2 * * *'; got ${describeValue(cron)}`
  // The library takes a text with a colon for a date. With a plus, its search for a match can take very long.
  if (/[:+]/.test(cron)) throw new ArgumentError(wrong)
  try {
    // Without this rule, '30 2,14 * * *' would come twice in a repeated hour, and not at all in a skipped one.
    return new Cron(cron, { ...zone, mode: '5-or-6-parts', fixedTimeRule: 'no-wildcard' })
  } catch (cause) {
    throw new ArgumentError(`${wrong} (${(cause as Error).message})`, { cause })
  }
}

function zoneOf(timeZone: string): Intl.DateTimeFormat {
  try {
    return new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
  } catch (cause) {
    throw new ArgumentError(
      `'timeZone' must be a known time zone, such as 'Europe/Berlin'; got ${describeValue(timeZone)}`,
      { cause },
    )
  }
}
