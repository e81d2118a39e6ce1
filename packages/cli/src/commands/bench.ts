import { randomUUID } from 'node:crypto'
import { type Durability, type EventLogApi, isGoetheError } from '@goethe/core'
import { formatCount, formatDuration, formatSize } from '@goethe/core/internal/text'
import { type Command, Option } from 'commander'
import { type BenchResult, runBench } from '../bench/bench-run.js'
import { durabilityText } from '../output/durability-text.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { Progress } from '../output/progress.js'
import { parseCount, parseSize } from '../arguments/quantity.js'
import type { Shell } from '../shell.js'
import { tableLines } from '../output/table.js'

interface Options extends LogCommandOptions {
  events: number
  size: number
  batch: number
  inFlight: number
}

export function benchCommand(shell: Shell): Command {
  const command = logCommand('bench', 'Measure the speed of this log on this machine.')
    .option(
      '-n, --events <number>',
      'number of events to append in bulk and read',
      parseCount,
      100_000,
    )
    .addOption(
      new Option('--size <bytes>', 'size of each payload')
        .argParser(parseSize)
        .default(200, '200B'),
    )
    .option('--batch <number>', 'events per bulk append', parseCount, 100)
    .option('--in-flight <number>', 'number of concurrent bulk appends', parseCount, 16)
    .action(async (options: Options) => {
      await withLog(shell, options, { create: true }, (log) => bench(shell, log, options))
    })
  return withManual(command, {
    details: [
      `The command appends to a new topic, goethe-bench-…, and deletes that topic at the end, also after
Ctrl-C. It does not change other topics. The results include the disk, the server and the network
between, and other load on the machine.

  lone appends                one after the other, each acknowledged before the next
  appends under way together  hundreds of concurrent single events; the log writes them together
  bulk appends                --batch events per call, --in-flight concurrent calls
  read                        all events; they are mostly still in memory, so a cold disk is slower`,
    ],
    examples: [
      ['goethe bench --data my-log', 'measure a directory and its disk'],
      ['goethe bench --server goethe://log:1337 --size 1kB', 'measure a server and the network'],
    ],
  })
}

async function bench(shell: Shell, log: EventLogApi, options: Options): Promise<void> {
  const { output, notes, signal } = shell
  const json = isJson(options, output)
  const topic = `goethe-bench-${randomUUID()}`
  const results: BenchResult[] = []
  let durability: Durability = 'memory'
  let progress: Progress | undefined
  try {
    const phases = runBench(log, {
      topic,
      events: options.events,
      sizeBytes: options.size,
      batch: options.batch,
      inFlight: options.inFlight,
      signal,
      onPhase: (title) => {
        progress?.stop()
        progress = new Progress(shell, { title, unit: 'events' })
      },
      onProgress: (done) => progress?.update(done),
    })
    for await (const result of phases) {
      durability = result.durability
      if (json) await output.json(rounded(result))
      else results.push(result)
    }
  } finally {
    progress?.stop()
    await remove(log, topic)
  }
  if (json) return
  await output.lines(await tableLines(results, columns, output.colors))
  await notes.line(
    `\nPayloads of ${formatSize(options.size)}; an append is complete once it is ${durabilityText[durability]}.`,
  )
}

const columns = [
  { title: 'WHAT', cell: ({ phase }: BenchResult) => phase },
  { title: 'EVENTS', cell: ({ events }: BenchResult) => formatCount(events), right: true },
  { title: 'TOOK', cell: ({ ms }: BenchResult) => formatDuration(ms), right: true },
  {
    title: 'EVENTS/S',
    cell: ({ eventsPerSecond }: BenchResult) => formatCount(Math.round(eventsPerSecond)),
    right: true,
  },
  {
    title: 'PAYLOAD/S',
    cell: ({ bytesPerSecond }: BenchResult) => formatSize(bytesPerSecond),
    right: true,
  },
  { title: 'MEDIAN', cell: ({ p50Ms }: BenchResult) => milliseconds(p50Ms), right: true },
  { title: '99 %', cell: ({ p99Ms }: BenchResult) => milliseconds(p99Ms), right: true },
]

function milliseconds(ms: number | undefined): string {
  return ms === undefined ? '' : `${ms.toFixed(ms < 10 ? 2 : 0)} ms`
}

/** Rounds to three decimal places. The measurements are not more exact than that. */
function rounded(result: BenchResult): Record<string, unknown> {
  const entries = Object.entries(result).map(([name, value]) => [
    name,
    typeof value === 'number' ? Math.round(value * 1000) / 1000 : value,
  ])
  return Object.fromEntries(entries) as Record<string, unknown>
}

async function remove(log: EventLogApi, topic: string): Promise<void> {
  try {
    await log.deleteTopic(topic)
  } catch (error) {
    // If the first append failed, there is no topic to remove.
    if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) throw error
  }
}
