/** The options with which `read` and `export` select events. */
import type {
  ConsistencyOptions,
  EventLogApi,
  Position,
  ReadOptions,
  TimeInput,
  TopicSelector,
} from '@goethe/core'
import { type Command, Option } from 'commander'
import { consistencyOption } from './consistency-option.js'
import { type MatchOptions, matchOf, withMatchOptions } from './match-options.js'
import { idOrTimeParser, parseStart, withTimeAsText } from './position.js'
import { parseCount } from './quantity.js'
import { type ZoneOptions, withZoneOption } from './zone-option.js'

export interface FilterOptions extends ConsistencyOptions, MatchOptions, ZoneOptions {
  from?: ReadOptions['from']
  to?: TimeInput
  since?: bigint
  until?: bigint
  reverse?: true
  limit?: number
  tail?: number
}

export function withFilterOptions(command: Command): Command {
  withMatchOptions(command)
    .option(
      '-f, --from <position>',
      'start position, or before:ID to read backwards (default: start; with --reverse: end)',
      withTimeAsText(parseStart),
    )
    .option(
      '-t, --to <position>',
      'end position: a time or an id',
      withTimeAsText(idOrTimeParser()),
    )
    .option(
      '--since <time>',
      'only events at or after this time, also with --reverse',
      idOrTimeParser(),
    )
    .option('--until <time>', 'only events before this time, also with --reverse', idOrTimeParser())
    .option('-n, --limit <number>', 'print at most this many events', parseCount)
    .option('-r, --reverse', 'print the newest events first')
    .addOption(
      new Option('--tail <number>', 'start this many events before the end')
        .argParser(parseCount)
        .conflicts(['from', 'reverse']),
    )
    .addOption(consistencyOption())
  const subject = 'dates without an offset, and of the times in CSV and text'
  return withZoneOption(command, ['from', 'to', 'since', 'until'], subject)
}

/** Returns the options for `log.read`. For --tail, it reads the log to find the start. */
export async function readOptionsOf(
  log: EventLogApi,
  topics: TopicSelector,
  options: FilterOptions,
): Promise<ReadOptions> {
  const { to, since, until, limit, reverse, consistency } = options
  const from = options.tail === undefined ? options.from : await tailOf(log, topics, options)
  return { match: matchOf(options), from, to, since, until, limit, reverse, consistency }
}

/** Whether the options may leave out events. */
export function hasFilter(options: FilterOptions): boolean {
  const { from, to, since, until, limit, tail } = options
  return (from ?? to ?? since ?? until ?? limit ?? tail ?? matchOf(options)) !== undefined
}

/** Returns the position at which the last `tail` events begin. */
async function tailOf(
  log: EventLogApi,
  topics: TopicSelector,
  { tail, since, to, until, consistency, ...options }: FilterOptions,
): Promise<Position | undefined> {
  let id: bigint | undefined
  const from = to === undefined ? undefined : { before: idOrTimeParser()(String(to)) }
  const last = {
    match: matchOf(options),
    from,
    since,
    until,
    reverse: true,
    limit: tail,
    consistency,
  }
  for await (const events of log.read(topics, last).batches()) {
    id = events.at(-1)!.id
  }
  return id
}
