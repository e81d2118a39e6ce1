/** The options with which `read` and `export` select events. */
import type {
  ConsistencyOptions,
  EventLogApi,
  LogEvent,
  Position,
  ReadOptions,
  TimeInput,
  TopicSelector,
} from '@goethe/core'
import { isTime, timeMin } from '@goethe/core/internal/arguments'
import { dateOf, futureTimeMsMax } from '@goethe/core/internal/basics'
import { type Command, Option } from 'commander'
import { consistencyOption } from './consistency-option.js'
import { type MatchOptions, matchOf, withMatchOptions } from './match-options.js'
import { parsePeriodBound, parseStart, withTimeAsText } from './position.js'
import { parseCount } from './quantity.js'
import { exactTimeOf } from './time.js'
import { type ZoneOptions, withZoneOption } from './zone-option.js'

export interface FilterOptions extends ConsistencyOptions, MatchOptions, ZoneOptions {
  from?: ReadOptions['from']
  to?: TimeInput
  since?: bigint
  until?: bigint
  reverse?: true
  limit?: number
  tail?: number
  follow?: true
  deadLetters?: boolean
  expired?: true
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
      withTimeAsText(parsePeriodBound),
    )
    .option(
      '--since <time>',
      'only events whose time is this one or later, ordered by time unless they are followed',
      parsePeriodBound,
    )
    .option('--until <time>', 'only events whose time is before this one', parsePeriodBound)
    .option('--expired', "with --since or --until: also stored events beyond the retention's age")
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
  const { to, since, until, limit, reverse, consistency, deadLetters, expired } = options
  const from = options.tail === undefined ? options.from : await tailOf(log, topics, options)
  return {
    match: matchOf(options),
    from,
    to,
    since,
    until,
    limit,
    reverse,
    consistency,
    deadLetters,
    ...(expired && { expired }),
  }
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
  { tail, since, to, until, consistency, deadLetters, ...options }: FilterOptions,
): Promise<Position | undefined> {
  const end = to === undefined ? undefined : parsePeriodBound(String(to))
  const backwards = { match: matchOf(options), reverse: true, consistency, deadLetters }
  const isPeriod = (since ?? until) !== undefined
  const endsAtTime = end !== undefined && isTime(to)
  const beforeEnd = end === undefined || endsAtTime ? undefined : { before: end }
  const endTime = endsAtTime && end < (until ?? end + 1n) ? end : until
  if (isPeriod && options.follow) {
    // The time of an event can be a little ahead of its id.
    const firstMs = since === undefined ? 0 : dateOf(since).getTime() - futureTimeMsMax
    const lowId = BigInt(Math.max(firstMs - 1, 0)) * 1_000_000n
    const events = log.read(topics, { from: beforeEnd, to: lowId, ...backwards })
    return tailInLogOrder(events, tail!, since, endTime)
  }
  // Without --since and --until, a time selects events but keeps the order of the log.
  const bounds = isPeriod
    ? { from: beforeEnd, since, until: endTime, expired: options.expired }
    : { from: endsAtTime ? new Date(dateOf(end).getTime() - 1) : beforeEnd }
  const last = { ...bounds, limit: tail, ...backwards }
  let id: bigint | undefined
  for await (const events of log.read(topics, last).batches()) id = events.at(-1)!.id
  return id
}

/**
 * A read by time (--since, --until) with --follow yields events in the order of the log, so its tail is what has
 * arrived last.
 */
async function tailInLogOrder(
  backwards: AsyncIterable<LogEvent>,
  count: number,
  since = timeMin,
  until: bigint | undefined,
): Promise<bigint | undefined> {
  let id: bigint | undefined
  for await (const event of backwards) {
    const time = exactTimeOf(event)
    if (time < since || (until !== undefined && time >= until)) continue
    id = event.id
    if (--count <= 0) break
  }
  return id
}
