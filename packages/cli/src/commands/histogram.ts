import type { HistogramBucket, HistogramOptions, TopicSelector } from '@goethe/core'
import { TimeZone, bucketWidthOfText } from '@goethe/core/internal'
import type { Command } from 'commander'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import type { Output } from '../output/output.js'
import { valueOfText } from '../arguments/parsed-text.js'
import { idOrTimeParser, parseSelector } from '../arguments/position.js'
import { positionInUtc, withLocalDates } from '../arguments/zone-option.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { formatCount, formatSize } from '../output/quantity-text.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, HistogramOptions {
  size?: true
  localDates?: true
}

export function histogramCommand(shell: Shell): Command {
  const command = logCommand('histogram', 'Show the number of events over time.')
    .argument('<topics>', "a topic, 'prefix*', or '*' for all topics", parseSelector)
    .option(
      '-i, --interval <width>',
      'bucket width: 15min, 1h, 1d, 1w, month, year',
      (text) => valueOfText(bucketWidthOfText(text)),
      'month',
    )
    .option('--since <time>', 'count only events at or after this time', idOrTimeParser())
    .option('--until <time>', 'count only events before this time', idOrTimeParser())
    .option(
      '--time-zone <zone>',
      'the zone of the buckets, such as Europe/Berlin or -07:00 (default: UTC)',
    )
    .option('--local-dates', 'dates without an offset are in --time-zone too (default: in UTC)')
    .option(
      '-f, --from <time>',
      'like --since, but rounded down to an interval of the index',
      idOrTimeParser(),
    )
    .option(
      '-t, --to <time>',
      'like --until, but rounded up to an interval of the index',
      idOrTimeParser(),
    )
    .option('--size', 'show the size of the payloads instead of the number of events')
    .action(async (topics: TopicSelector, options: Options) => {
      const { output, signal } = shell
      const { interval, from, to, since, until, timeZone } = options
      await withLog(shell, options, { create: false }, async (log) => {
        const buckets = await log.histogram(topics, { interval, from, to, since, until, timeZone })
        const isTopic = typeof topics === 'string' && topics !== '*'
        if (buckets.length === 0 && isTopic) await log.describe(topics)
        if (isJson(options, output)) {
          for (const bucket of buckets) {
            await output.json(bucket)
            signal.throwIfAborted()
          }
          return
        }
        await output.lines(barsOf(buckets, options, output))
      })
    })
  withLocalDates(command, ['since', 'until', 'from', 'to'], (texts) =>
    zoneOfDates(shell, texts, command.opts<Options>()),
  )
  return withManual(command, {
    details: [
      `This command is fast: it reads the time index, not the events. A bucket cannot be narrower than a
bucket of that index (one hour, unless the log was created with another width). Empty buckets are left
out. Weeks start on Monday. For the formats of widths and times, see docs/reference/values.md.`,
    ],
    examples: [
      ['goethe histogram orders --interval 1d --since -30d', 'show the last 30 days by day'],
      ['goethe histogram orders -i 1d --time-zone Europe/Berlin', 'show the days of Berlin'],
      [
        'goethe histogram orders --since 2019-05 --time-zone Europe/Berlin --local-dates',
        'show the months of Berlin from its May on',
      ],
      ["goethe histogram '*' --interval year", 'show the whole log by year'],
    ],
  })
}

/** Released scripts pass dates in UTC beside --time-zone, so the zone applies to them only on request. */
function zoneOfDates(
  { notes }: Shell,
  texts: readonly string[],
  { timeZone, localDates }: Options,
): TimeZone | undefined {
  if (timeZone === undefined) {
    if (!localDates) return undefined
    throw new Failure('--local-dates needs --time-zone', { exitCode: exitCode.wrongUsage })
  }
  if (texts.length === 0) return undefined
  const zone = new TimeZone(timeZone)
  if (localDates) return zone
  const date = texts.find((text) => positionInUtc(text, zone) !== text)
  if (date !== undefined) {
    void notes.line(
      `${date} is in UTC, because --time-zone sets only the zone of the buckets. If it is in ${timeZone}, pass --local-dates`,
    )
  }
  return undefined
}

const barWidthMax = 60
const eighths = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉']

function barsOf(
  buckets: readonly HistogramBucket[],
  { interval, size, timeZone }: Options,
  { width, colors }: Output,
): string[] {
  const valueOf = ({ count, bytes }: HistogramBucket): number => (size ? bytes : count)
  const most = buckets.reduce((max, bucket) => Math.max(max, valueOf(bucket)), 1)
  const zone = timeZone === undefined ? undefined : new TimeZone(timeZone)
  const rows = buckets.map((bucket) => ({
    time: startText(bucket.start, interval, zone),
    value: size ? formatSize(bucket.bytes) : formatCount(bucket.count),
    share: valueOf(bucket) / most,
  }))
  const timeWidth = rows.reduce((max, { time }) => Math.max(max, time.length), 0)
  const valueWidth = rows.reduce((max, { value }) => Math.max(max, value.length), 0)
  const barWidth = Math.max(8, Math.min(barWidthMax, width - timeWidth - valueWidth - 3))
  return rows.map(({ time, value, share }) => {
    const steps = Math.max(1, Math.round(share * barWidth * 8))
    const bar = '█'.repeat(Math.floor(steps / 8)) + eighths[steps % 8]
    return `${time.padEnd(timeWidth)} ${value.padStart(valueWidth)} ${colors.cyan(bar)}`
  })
}

/** Formats the start of a bucket as precisely as the width of the bucket needs. */
function startText(start: Date, interval: string | undefined, zone: TimeZone | undefined): string {
  const ms = start.getTime()
  const text = new Date(ms + (zone?.offsetAt(ms) ?? 0)).toISOString()
  if (interval === 'year') return text.slice(0, 4)
  if (interval === 'month') return text.slice(0, 7)
  return /[dw]$/.test(interval ?? '')
    ? text.slice(0, 10)
    : `${text.slice(0, 10)} ${text.slice(11, 16)}`
}
