/** The option --time-zone of commands that take times as positions. */
import { TimeZone, datePartsOf, isAmbiguousZone, timeOfParts } from '@goethe/core/internal'
import { type Command, InvalidArgumentError } from 'commander'

export interface ZoneOptions {
  timeZone?: TimeZone
}

/** No id is as late as this, and a later year would not have four digits. */
const lastMs = Date.UTC(9999, 0)

/** Adds --time-zone. `names` are the attribute names of the options whose dates it applies to. */
export function withZoneOption(
  command: Command,
  names: readonly string[],
  subject = 'dates without an offset',
): Command {
  command.option(
    '--time-zone <zone>',
    `zone of ${subject}, such as Europe/Berlin or -07:00 (default: UTC)`,
    parseZone,
  )
  return withLocalDates(command, names, () => command.opts<ZoneOptions>().timeZone)
}

/** Parses the dates of some options again before the action, because their zone may follow them on the command line. */
export function withLocalDates(
  command: Command,
  names: readonly string[],
  zoneOf: () => TimeZone | undefined,
): Command {
  const options = command.options.filter((option) => names.includes(option.attributeName()))
  const texts = new Map<(typeof options)[number], string>()
  for (const option of options) {
    command.on(`option:${option.name()}`, (text: string) => texts.set(option, text))
  }
  return command.hook('preAction', () => {
    const zone = zoneOf()
    for (const [option, text] of texts) {
      const utc = positionInUtc(text, zone)
      if (utc === text) continue
      const value: unknown = option.parseArg!(utc, undefined)
      command.setOptionValueWithSource(option.attributeName(), value, 'cli')
    }
  })
}

/**
 * Rewrites a date without an offset as the time in UTC at which the clocks of a zone first show it, or jump over it.
 * Any other position stays as it is.
 */
export function positionInUtc(text: string, zone: TimeZone | undefined): string {
  const parts = datePartsOf(text)
  if (zone === undefined || parts === undefined || parts.offsetMinutes !== undefined) return text
  const wall = timeOfParts({ ...parts, nanoseconds: 0n })
  if (!('value' in wall)) return text
  const wallMs = Number(wall.value / 1_000_000n)
  const timeMs = zone.firstTimeAt(wallMs)
  if (timeMs === wallMs) return text
  const second = new Date(Math.min(Math.max(timeMs, -1000), lastMs)).toISOString().slice(0, 19)
  // The number of decimals says whether a time is exact, or stands for its whole millisecond.
  return `${second}${/[.,]\d+/.exec(text)?.[0] ?? ''}Z`
}

function parseZone(name: string): TimeZone {
  const rule = 'It must be a zone such as Europe/Berlin or UTC, or an offset such as -07:00.'
  if (isAmbiguousZone(name))
    throw new InvalidArgumentError(`An abbreviation can mean several offsets. ${rule}`)
  try {
    return new TimeZone(name)
  } catch {
    throw new InvalidArgumentError(rule)
  }
}
