/** The options that say how the times of an input are written and ordered. */
import { repeatedHourMeanings, repeatedHourRules } from '@goethe/input'
import { type Command, Option } from 'commander'

/** Adds these options to a command that appends. */
export function withTimeOptions(command: Command): Command {
  const options = [
    new Option(
      '--time-field <field>',
      'field or column that contains the time, or two: date,time (default: the present)',
    ),
    new Option('--time-format <format>', "form of the times, such as '%d.%m.%Y %H:%M'"),
    new Option(
      '--time-zone <zone>',
      'zone of times without an offset, such as Europe/Berlin or -07:00 (default: UTC)',
    ),
    new Option(
      '--repeated-hour <rule>',
      'how to read the times that the clocks show twice',
    ).choices(repeatedHourRules),
    new Option('--sort', 'order all events by their times first'),
    new Option(
      '--newest-first',
      'like --sort, for an input that runs backwards: also reverse events with the same time',
    ).implies({ sort: true }),
  ]
  for (const option of options) command.addOption(option.helpGroup('Times:'))
  return command
}

/** Explains these options in the help of commands that have them. */
export const timeHelp = `A time is a date such as 2022-03-24 18:30, or a UNIX time whose size shows whether it is in s, ms,
µs or ns. Describe any other form with --time-format. A space joins two fields of --time-field.
  %Y 2022   %y 22 (up to 68 means 20xx)   %m 03   %b Mar   %B March   %d or %e 24   %j 083   %a Thu   %A Thursday
  %H 18   %I 06 with %p PM   %M 30   %S 59   %f decimals of the second   %z +01:00 or Z   %Z CET   %% %
  %F is %Y-%m-%d, and %T is %H:%M:%S
  for numbers: unix-s, unix-ms, unix-us, unix-ns, filetime (Windows) or ticks (.NET)
Leading zeros are optional between separators. With --time-zone, a time that the clocks skip moves
ahead. A time that they show twice is refused, unless --repeated-hour says which instant it means:
${repeatedHourRules.map((rule) => `  ${rule.padEnd(7)}  ${repeatedHourMeanings[rule]}`).join('\n')}

Consumers get the events in the order of the input. But a file with its newest row first is stored
oldest first, unless it comes through a pipe. With --sort, the command first reads the whole input, and
then appends its events from the oldest to the newest. Events with the same time keep their order,
unless you pass --newest-first. A large input goes through a temporary file.`
