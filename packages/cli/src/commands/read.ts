import type { LogEvent, TopicSelector } from '@goethe/core'
import { type Command, InvalidArgumentError, Option } from 'commander'
import {
  type CsvOptions,
  checkCsvOptions,
  csvHelp,
  withCsvOptions,
} from '../arguments/csv-options.js'
import {
  type FilterOptions,
  readOptionsOf,
  withFilterOptions,
} from '../arguments/filter-options.js'
import { chunksOf } from '../output/event-chunks.js'
import { csvPrinter } from '../output/event-csv.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { eventFields, eventLine } from '../output/event-view.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { matchOf } from '../arguments/match-options.js'
import { withManual } from '../output/manual.js'
import { checkNamedTopic } from '../arguments/named-topic.js'
import { withLog } from '../opening/open-log.js'
import { jsonLine } from '../output/json-line.js'
import type { Output } from '../output/output.js'
import { type PayloadForm, parsePayloadForm, showPayload } from '../output/payload.js'
import { isSeveral, parseSelector, positionHelp } from '../arguments/position.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, FilterOptions, CsvOptions {
  payload: PayloadForm
  payloads?: true
  skipTrimmed?: true
  separator: string
}

export function readCommand(shell: Shell): Command {
  const command = withFilterOptions(
    logCommand('read', 'Print the events of one, several or all topics.').argument(
      '<topics>',
      "a topic, 'prefix*', or '*' for all topics",
      parseSelector,
    ),
  )
    .option('-F, --follow', 'wait for new events at the end; stop with Ctrl-C')
    .option('--skip-trimmed', 'go on if a trim overtakes the read')
    .option(
      '-p, --payload <form>',
      'format of payloads: auto, text, json, hex, base64 or raw',
      parsePayloadForm,
      'auto',
    )
    .option('--payloads', 'print only the payloads; the same as --payload raw')
    .addOption(
      new Option('--separator <which>', 'written after each raw payload: newline, nul or none')
        .argParser(parseSeparator)
        .default('\n', 'newline'),
    )
    .action(async (topics: TopicSelector, options: Options) => {
      if (options.payloads) options.payload = 'raw'
      checkFormat(options)
      const { output, signal } = shell
      const print = printerOf(output, topics, options)
      await withLog(shell, options, { create: false }, async (log) => {
        const filters = await readOptionsOf(log, topics, options)
        const reader = log.read(topics, {
          follow: options.follow,
          skipTrimmed: options.skipTrimmed,
          signal,
          ...filters,
        })
        let hasEvents = false
        for await (const events of chunksOf(reader.batches())) {
          hasEvents = true
          await output.write(print(events))
          signal.throwIfAborted()
        }
        if (hasEvents) return
        await checkNamedTopic(log, topics, options)
        if (options.format === 'csv') await output.write(print([]))
        // Scripts often look for events that do not exist, but people wonder about silence.
        if (matchOf(options) !== undefined && shell.notes.isTerminal) {
          await shell.notes.line(
            'No event matches. Types and tags must match exactly, including case',
          )
        }
      })
    })
  return withManual(withCsvOptions(command), {
    details: [
      positionHelp,
      `Payloads:
  auto    text if it is valid UTF-8; otherwise size and first bytes (in JSON output: payloadBase64)
  text    always text; invalid bytes become �
  json    indented on a terminal; with --json, a value inside the object
  hex, base64
  raw     only the unchanged payload and a line feed (--separator)
  On a terminal, control characters in payloads are printed as visible text.`,
      csvHelp,
    ],
    examples: [
      ['goethe read orders --since 2019-05-03 --limit 10', 'print the first events from a date on'],
      [
        "goethe read '*' --type OrderPlaced --type OrderPaid --tag customer:4",
        'print what customer 4 ordered and paid',
      ],
      [
        'goethe read orders --since 2019-05 --until 2019-06 --reverse',
        'print a month, the newest event first',
      ],
      [
        'goethe read orders --since 2019-05 --until 2019-06 --time-zone Europe/Berlin',
        'print a local month',
      ],
      ["goethe read '*' --reverse --limit 1", 'print the last event of the log'],
      ['goethe read orders --tail 10 --follow', 'print the last ten events, then new ones'],
      [
        'goethe read orders --tail 1 --consistency linearizable',
        'print the last acknowledged event of a cluster',
      ],
      ["goethe read 'sensor-*' --since -1h", 'print the last hour of several topics'],
      ['goethe read orders --format csv --fields time,data.item', 'print a table'],
      ['goethe read orders --payloads | jq .item', 'pass payloads to another program'],
      [
        'goethe read photos --from seq:7 --limit 1 -p raw --separator none > 7.jpg',
        'save one payload',
      ],
    ],
  })
}

function parseSeparator(text: string): string {
  if (text === 'newline') return '\n'
  if (text === 'nul') return '\0'
  if (text === 'none') return ''
  throw new InvalidArgumentError('It must be newline, nul or none.')
}

function checkFormat(options: Options): void {
  checkCsvOptions(options)
  const { format, json, text, payload } = options
  if (format === undefined) return
  const refuse = (other: string): never => {
    throw new Failure(`--format ${format} cannot be used with ${other}`, {
      exitCode: exitCode.wrongUsage,
    })
  }
  if (text) refuse('--text')
  if (json && format !== 'json') refuse('--json')
  if (payload === 'raw') refuse('--payloads or --payload raw')
}

function printerOf(
  output: Output,
  topics: TopicSelector,
  options: Options,
): (events: readonly LogEvent[]) => string | Uint8Array {
  const { payload: form, separator, format, timeZone } = options
  if (format === 'csv') return csvPrinter(options, output.isTerminal)
  if (form === 'raw') {
    if (output.isTerminal) return (events) => joined(events, (event) => showPayload(event.payload))
    const end = Buffer.from(separator)
    return (events) => Buffer.concat(events.flatMap(({ payload }) => [payload, end]))
  }
  if (format === 'json' || isJson(options, output)) {
    return (events) => events.map((event) => jsonLine(eventFields(event, form))).join('')
  }
  const withTopic = isSeveral(topics)
  const { colors } = output
  return (events) =>
    joined(events, (event) => eventLine(event, { form, withTopic, colors, timeZone }))
}

function joined(events: readonly LogEvent[], line: (event: LogEvent) => string): string {
  return events.map((event) => `${line(event)}\n`).join('')
}
