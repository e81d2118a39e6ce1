import type { EventLogApi, Expectation } from '@goethe/core'
import { type EventOptions, EventParser, eventToAppend, hasFields } from '@goethe/input'
import { type Command, Option } from 'commander'
import {
  type ConflictOptions,
  conditionsHeading,
  conflictOf,
  withConflictOptions,
} from '../arguments/conflict-options.js'
import { refuseTagLists } from '../arguments/event-label.js'
import { type AttributeOptions, attributesOfOptions } from '../arguments/attribute-options.js'
import { withEventOptions } from '../arguments/event-options.js'
import { type AppendResult, runAppend } from '../append/append-run.js'
import { tellAppended } from '../append/append-summary.js'
import type { BadRowOptions } from '../append/bad-rows-run.js'
import { dryRun } from '../append/dry-run.js'
import type { EventSource } from '../append/input-events.js'
import { warnOfRepeatedLines, warnOfUnreadFiles } from '../append/unread-files.js'
import { timeHelp, withTimeOptions } from '../arguments/time-options.js'
import { exitCode } from '../output/exit-code.js'
import { parseExpectation } from '../arguments/expectation.js'
import { Failure } from '../output/failure.js'
import { inputHelp, withInputOptions } from '../arguments/input-options.js'
import { warnOfLostQuotes } from '../arguments/lost-quotes.js'
import { type LogCommandOptions, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { parseCount } from '../arguments/quantity.js'
import type { Shell } from '../shell.js'
import { wholeFile, wholeInput } from '../append/whole-payload.js'
import { refuseEnvelope } from '../append/envelope.js'

interface Options
  extends LogCommandOptions, EventOptions, AttributeOptions, ConflictOptions, BadRowOptions {
  file?: string[]
  lines?: string
  whole?: true
  expect?: Expectation
  idempotencyKey?: string
  allowChanged?: true
}

type Source = EventSource & { options: Options }

/** Options that single payloads would ignore. */
const optionsOfLines = {
  newestFirst: '--newest-first',
  sort: '--sort',
  timeFormat: '--time-format',
  timeZone: '--time-zone',
  repeatedHour: '--repeated-hour',
  skipLines: '--skip-lines',
  skipFooter: '--skip-footer',
  comment: '--comment',
  arrayField: '--array-field',
  allowMissingArray: '--allow-missing-array',
  columns: '--columns',
  allowShortRows: '--allow-short-rows',
  literalQuotes: '--literal-quotes',
  dataAsText: '--data-as-text',
  decimalMark: '--decimal-mark',
  badRowsFile: '--bad-rows-file',
  skipBadRows: '--skip-bad-rows',
  leftOut: '--left-out',
  dryRun: '--dry-run',
} satisfies Partial<Record<keyof Options, string>>

export function appendCommand(shell: Shell): Command {
  const command = logCommand('append', 'Append events to a topic.')
    .argument('[topic]', 'topic name; created by its first event')
    .argument('[payload...]', 'payload as text; several payloads are appended atomically')
    .option(
      '-f, --file <path...>',
      'append each file as one event, unchanged; several files are appended atomically',
    )
    .option(
      '-l, --lines <path>',
      'append each line of this file as an event (default: "-", standard input)',
      (path: string, earlier?: string) => {
        if (earlier !== undefined && earlier !== path) warnOfRepeatedLines(shell, earlier)
        return path
      },
    )
    .option('--whole', 'append all of standard input as one event, unchanged')
    .addOption(
      new Option(
        '--expect <state>',
        "append only if the topic is 'empty', if it 'exists', or if its last event has this sequence or id",
      )
        .argParser(parseExpectation)
        .helpGroup(conditionsHeading),
    )
    .addOption(
      new Option(
        '--idempotency-key <key>',
        'append only once with this key; not for lines',
      ).helpGroup(conditionsHeading),
    )
    .option('--topic-field <field>', 'JSON field that contains the topic')
    .option('--allow-changed', 'with --key-field: skip rows whose stored version has other content')
    .option(
      '--skip <count>',
      'skip this many events of the input, which are already stored; --sort applies first',
      parseCount,
    )
    .option(
      '--left-out <count>',
      'with --skip: also skip this many bad rows among those events, and fail if their number differs',
      parseCount,
    )
    .action(async (topic: string | undefined, payloads: string[], options: Options) => {
      // Arguments, --file and --whole make one atomic append. Otherwise each line of the input is an event.
      const isWhole = payloads.length > 0 || options.file !== undefined || options.whole === true
      if (options.leftOut !== undefined && options.skip === undefined) {
        throw new Failure('--left-out needs --skip', { exitCode: exitCode.wrongUsage })
      }
      if (options.allowChanged && options.keyField === undefined) {
        throw new Failure('--allow-changed needs --key-field', { exitCode: exitCode.wrongUsage })
      }
      const source = isWhole ? undefined : sourceOf(shell, topic, options)
      if (source && options.dryRun) return dryRun(shell, source)
      const append: Append = source
        ? (log) => runAppend(shell, log, source, command)
        : appendTogether(shell, topic, payloads, options)
      await withLog(shell, options, { create: true }, async (log) => {
        const { leftOut, changed, ...appended } = await append(log)
        const skipped = options.keyField && appended.skipped
        await tellAppended(shell, appended, options, { skipped, leftOut, changed })
      })
    })
  withInputOptions(withEventOptions(withTimeOptions(withConflictOptions(refuseTagLists(command)))))
  return withManual(command, {
    details: [
      `Without a payload, each line of standard input is an event. The command appends it as soon as it
reads it, so endless pipes work. For a table in such a pipe, pass --delimiter.`,
      inputHelp,
      `A field is a name, or a path such as data.created. Topic names cannot contain a colon, so it is
escaped: the topic of the source https://example.com is https%3A//example.com. With --time-field, each
event keeps its time, in any order. For a whole archive, use goethe import, which can continue after a
kill, and refuses to append a row twice.

${timeHelp}

If the command fails midway, the log has the first events of the input and no others. The command
prints how many it appended, and how to continue with --skip. With --key-field, run the same command
again: the log skips each row whose key its topic has.`,
      `Conditions are optimistic concurrency control. If one is not met, nothing is appended and the exit
code is 4. --expect 5 appends only if the last event of the topic is #5. With several lines, each line
must directly follow the one before it, or it is not appended.

--unless-type and --unless-tag describe events that must not exist: of one of the types, and with all
of the tags. For a decision that is based on such events, read them first and pass the id of the last
one in --unless-after. Then the append fails if another one came in the meantime.`,
    ],
    examples: [
      [`goethe append orders '{"item":"Faust"}'`, 'append one event'],
      [
        `goethe append orders '{"item":"Faust"}' --type OrderPlaced --tag order:17 --meta user=anna`,
        'append an event that can be found by its type and tag',
      ],
      ['goethe append orders < orders.ndjson', 'append each line of a file'],
      ['tail -F access.log | goethe append requests', 'append new lines as they are written'],
      ['goethe append people --lines people.csv', 'append each row below the header'],
      ['goethe append photos --file a.jpg b.jpg', 'append whole files'],
      [
        `goethe append account-7 '{"withdrawn":50}' --expect 1`,
        'append only if #1 is still the last event',
      ],
      [
        `goethe append orders '{}' --type Paid --tag order:17 --unless-type Paid --unless-tag order:17`,
        'append only if order 17 is not paid yet',
      ],
      [
        'goethe read orders --data old | goethe append orders --data new --format events',
        'append the events of another log, with new times',
      ],
      [
        'goethe append --topic-field source --time-field time --lines events.ndjson.gz',
        'append to several topics, with the original times',
      ],
    ],
  })
}

function checkSinglePayloadOptions(
  topic: string | undefined,
  { whole, file, lines, ...options }: Options,
): asserts topic is string {
  const advice = 'To read events from a file, pass --lines FILE. See goethe append --help'
  if (topic === undefined) {
    const last = file?.at(-1)
    throw new Failure('The topic to append to is missing', {
      // --file takes all words after it as paths.
      advice:
        file !== undefined && file.length > 1
          ? `If ${last} is the topic, name it before --file: goethe append ${last} --file …`
          : advice,
      exitCode: exitCode.wrongUsage,
    })
  }
  if (hasFields(options) || options.format === 'events') {
    throw new Failure(
      'Options that name fields, and --format events, work only with lines, not with single payloads',
      {
        advice,
        exitCode: exitCode.wrongUsage,
      },
    )
  }
  const [, ignored] = Object.entries(optionsOfLines).find(([name]) => name in options) ?? []
  if (ignored !== undefined) {
    throw new Failure(`${ignored} works only with lines, not with single payloads`, {
      advice,
      exitCode: exitCode.wrongUsage,
    })
  }
  if (lines !== undefined) {
    throw new Failure(
      '--lines cannot be combined with payloads, --file or --whole: use one of them',
      {
        advice,
        exitCode: exitCode.wrongUsage,
      },
    )
  }
  if (whole && file !== undefined) {
    throw new Failure('--whole reads standard input and --file reads files: use one of them', {
      exitCode: exitCode.wrongUsage,
    })
  }
}

/** Conditions need a single topic, and events without times of their own. */
function checkConditions(topic: string | undefined, options: Options): void {
  const { expect, topicField, timeField, format } = options
  if (expect === undefined && conflictOf(options) === undefined) return
  const others = [
    topicField !== undefined && '--topic-field',
    timeField !== undefined && '--time-field',
    topic === undefined && format === 'events' && '--format events without a topic',
  ]
  const other = others.find((option) => option !== false)
  if (other === undefined) return
  const condition = expect === undefined ? '--unless-…' : '--expect'
  throw new Failure(`${condition} cannot be combined with ${other}: leave out one of them`, {
    exitCode: exitCode.wrongUsage,
  })
}

/** Performs the appends once the log is open. Their options are already checked. */
type Append = (log: EventLogApi) => Promise<AppendResult>

function appendTogether(
  shell: Shell,
  topic: string | undefined,
  texts: readonly string[],
  options: Options,
): Append {
  checkSinglePayloadOptions(topic, options)
  const attributes = attributesOfOptions(options)
  // An envelope is an argument that looks like a whole event instead of its payload.
  if (attributes === undefined) for (const text of texts) refuseEnvelope(text)
  const { expect, idempotencyKey } = options
  const conditions = { expect, idempotencyKey, unless: conflictOf(options) }
  return async (log) => {
    const payloads = await payloadsOf(shell, log, texts, options)
    for (const typed of payloads.slice(0, texts.length)) warnOfLostQuotes(shell, typed)
    await warnOfUnreadFiles(shell, texts, options)
    const events = payloads.map((payload) => eventToAppend(payload, attributes))
    const receipt = await log.append(topic, events, conditions)
    const topics = new Set([topic])
    return { count: receipt.count, skipped: 0, topics, first: receipt, last: receipt }
  }
}

async function payloadsOf(
  { input }: Shell,
  log: EventLogApi,
  texts: readonly string[],
  { file = [], whole }: Options,
): Promise<Uint8Array[]> {
  const payloads: Uint8Array[] = texts.map((text) => Buffer.from(text))
  for (const path of file) payloads.push(await wholeFile(log, path))
  if (whole) payloads.push(await wholeInput(log, input, 'standard input'))
  return payloads
}

function sourceOf(shell: Shell, topic: string | undefined, options: Options): Source {
  checkConditions(topic, options)
  if (options.idempotencyKey !== undefined) {
    throw new Failure('--idempotency-key works with payloads, --file or --whole, not with lines', {
      advice: 'If a field identifies each line, pass --key-field FIELD',
      exitCode: exitCode.wrongUsage,
    })
  }
  const { notes } = shell
  if (options.dryRun && (options.expect ?? conflictOf(options)) !== undefined) {
    void notes.line('A dry run does not check --expect and --unless-…')
  }
  const parser = new EventParser(options, {
    topic,
    isImport: false,
    attributes: attributesOfOptions(options),
    onNote: (note) => notes.line(note),
  })
  return { files: [options.lines ?? '-'], parser, options }
}
