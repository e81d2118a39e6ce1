/** The option --time-zone of commands that take times as positions. */
import { TimeZone, isAmbiguousZone, positionInUtc } from '@goethe/core/internal/arguments'
import { type Command, InvalidArgumentError } from 'commander'

export interface ZoneOptions {
  timeZone?: TimeZone
}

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
