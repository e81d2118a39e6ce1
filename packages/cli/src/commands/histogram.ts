import type { HistogramBucket, HistogramOptions, TopicSelector } from '@goethe/core'
import { bucketWidthOfText } from '@goethe/core/internal/api'
import { TimeZone, timeArgument } from '@goethe/core/internal/arguments'
import { formatCount, formatSize } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import type { Output } from '../output/output.js'
import { valueOfText } from '../arguments/parsed-text.js'
import { parsePeriodBound, parseSelector } from '../arguments/position.js'
import { withLocalDates } from '../arguments/zone-option.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, HistogramOptions {
  size?: true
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
    .option('--since <time>', 'count only events at or after this time', parsePeriodBound)
    .option('--until <time>', 'count only events before this time', parsePeriodBound)
    .option(
      '--time-zone <zone>',
      'zone of the buckets and of dates without an offset, such as Europe/Berlin or -07:00 (default: UTC)',
    )
    .option('-f, --from <time>', 'the same as --since', parseBound)
    .option('-t, --to <time>', 'the same as --until', parseBound)
    .option('--size', 'show the size of the payloads instead of the number of events')
    .action(async (topics: TopicSelector, options: Options) => {
      const { output, signal } = shell
      const { interval, from, to, since, until, timeZone } = options
      await withLog(shell, options, { create: false }, async (log) => {
        const buckets = await log.histogram(topics, { interval, from, to, since, until, timeZone })
        const isTopic = typeof topics === 'string' && topics !== '*'
        // `describe` rejects for an unknown topic, so that a mistyped name does not look like an empty period.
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
  withLocalDates(command, ['since', 'until', 'from', 'to'], () => {
    const { timeZone } = command.opts<Options>()
    return timeZone === undefined ? undefined : new TimeZone(timeZone)
  })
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
        'goethe histogram orders --since 2019-05 --time-zone Europe/Berlin',
        'show the months of Berlin from its May on',
      ],
      ["goethe histogram '*' --interval year", 'show the whole log by year'],
    ],
  })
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

function parseBound(text: string): bigint | Date {
  return timeArgument(parsePeriodBound(text))
}
