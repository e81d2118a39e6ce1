import type {
  ConsistencyOptions,
  EventLogApi,
  LogEvent,
  Position,
  ReadOptions,
  TimeInput,
  TopicSelector,
} from '@goethe/core'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { consistencyOption } from '../arguments/consistency-option.js'
import { eventFields, eventLine } from '../output/event-view.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { type MatchOptions, matchOf, withMatchOptions } from '../arguments/match-options.js'
import { withManual } from '../output/manual.js'
import { checkNamedTopic } from '../arguments/named-topic.js'
import { withLog } from '../opening/open-log.js'
import { jsonLine } from '../output/json-line.js'
import type { Output } from '../output/output.js'
import { type PayloadForm, parsePayloadForm, showPayload } from '../output/payload.js'
import {
  idOrTimeParser,
  isSeveral,
  parseSelector,
  parseStart,
  positionHelp,
  withTimeAsText,
} from '../arguments/position.js'
import { parseCount } from '../arguments/quantity.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, ConsistencyOptions, MatchOptions {
  from?: ReadOptions['from']
  to?: TimeInput
  since?: bigint
  until?: bigint
  follow?: true
  reverse?: true
  limit?: number
  tail?: number
  payload: PayloadForm
  payloads?: true
  separator: string
}

export function readCommand(shell: Shell): Command {
  const command = withMatchOptions(
    logCommand('read', 'Print the events of one, several or all topics.').argument(
      '<topics>',
      "a topic, 'prefix*', or '*' for all topics",
      parseSelector,
    ),
  )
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
    .option('-F, --follow', 'wait for new events at the end; stop with Ctrl-C')
    .addOption(
      new Option('--tail <number>', 'start this many events before the end')
        .argParser(parseCount)
        .conflicts(['from', 'reverse']),
    )
    .addOption(consistencyOption())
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
      await withLog(shell, options, { create: false }, async (log) => {
        const from = options.tail === undefined ? options.from : await tailOf(log, topics, options)
        const events = await printEvents(shell, log, topics, { ...options, from })
        if (events > 0) return
        await checkNamedTopic(log, topics, options)
        // Scripts often look for events that do not exist, but people wonder about silence.
        if (matchOf(options) !== undefined && shell.notes.isTerminal) {
          await shell.notes.line(
            'No event matches. Types and tags must match exactly, including case',
          )
        }
      })
    })
  return withManual(command, {
    details: [
      positionHelp,
      `Payloads:
  auto    text if it is valid UTF-8; otherwise size and first bytes (in JSON output: payloadBase64)
  text    always text; invalid bytes become �
  json    indented on a terminal; with --json, a value inside the object
  hex, base64
  raw     only the unchanged payload and a line feed (--separator)
  On a terminal, control characters in payloads are printed as visible text.`,
    ],
    examples: [
      ['goethe read orders --from 2019-05-03 --limit 10', 'print the first events from a date on'],
      [
        "goethe read '*' --type OrderPlaced --type OrderPaid --tag customer:4",
        'print what customer 4 ordered and paid',
      ],
      [
        'goethe read orders --since 2019-05 --until 2019-06 --reverse',
        'print a month, the newest event first',
      ],
      ["goethe read '*' --reverse --limit 1", 'print the last event of the log'],
      ['goethe read orders --tail 10 --follow', 'print the last ten events, then new ones'],
      [
        'goethe read orders --tail 1 --consistency linearizable',
        'print the last acknowledged event of a cluster',
      ],
      ["goethe read 'sensor-*' --from -1h", 'print the last hour of several topics'],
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

/** Returns the position at which the last `tail` events begin. */
async function tailOf(
  log: EventLogApi,
  topics: TopicSelector,
  { tail, since, to, until, consistency, ...options }: Options,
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

async function printEvents(
  { output, signal }: Shell,
  log: EventLogApi,
  topics: TopicSelector,
  options: Options,
): Promise<number> {
  const { from, to, since, until, limit, reverse, follow, consistency } = options
  const match = matchOf(options)
  const readOptions: ReadOptions = {
    match,
    from,
    to,
    since,
    until,
    limit,
    reverse,
    follow,
    consistency,
    signal,
  }
  const print = printerOf(output, topics, options)
  let count = 0
  for await (const events of log.read(topics, readOptions).batches()) {
    count += events.length
    // Writes many events at once, but not so many that the first of them is delayed.
    for (let start = 0; start < events.length; start += eventsPerWrite) {
      await output.write(print(events.slice(start, start + eventsPerWrite)))
      signal.throwIfAborted()
    }
  }
  return count
}

const eventsPerWrite = 256

function printerOf(
  output: Output,
  topics: TopicSelector,
  options: Options,
): (events: readonly LogEvent[]) => string | Uint8Array {
  const { payload: form, separator } = options
  if (form === 'raw') {
    if (output.isTerminal) return (events) => joined(events, (event) => showPayload(event.payload))
    const end = Buffer.from(separator)
    return (events) => Buffer.concat(events.flatMap(({ payload }) => [payload, end]))
  }
  if (isJson(options, output)) {
    return (events) => events.map((event) => jsonLine(eventFields(event, form))).join('')
  }
  const withTopic = isSeveral(topics)
  const { colors } = output
  return (events) => joined(events, (event) => eventLine(event, { form, withTopic, colors }))
}

function joined(events: readonly LogEvent[], line: (event: LogEvent) => string): string {
  return events.map((event) => `${line(event)}\n`).join('')
}
