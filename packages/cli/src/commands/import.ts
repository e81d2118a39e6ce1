import type { EventLogApi } from '@goethe/core'
import {
  BatchAppender,
  type EventOptions,
  EventParser,
  EventSorter,
  ImportPlan,
  type InputEvent,
  openInput,
  recordsOf,
} from '@goethe/input'
import { type Command, Option } from 'commander'
import {
  countingLateEvents,
  removesStoredLines,
  storedLinesNote,
  tellAppended,
} from '../append/append-summary.js'
import { appendSorted, sortHelp } from '../append/sorted-events.js'
import { commandLineOf } from '../arguments/command-line.js'
import { withEventOptions } from '../arguments/event-options.js'
import { inputHelp, withInputOptions } from '../arguments/input-options.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { Progress } from '../output/progress.js'
import { plural } from '../output/quantity-text.js'
import type { Shell } from '../shell.js'
import { type AttributeOptions, attributesOfOptions } from '../arguments/attribute-options.js'

interface Options extends LogCommandOptions, EventOptions, AttributeOptions {
  topic?: string
  resume?: true
  add?: true
  allowLate?: true
}

export function importCommand(shell: Shell): Command {
  const command = logCommand('import', 'Append archived events with their original times.')
    .argument(
      '[file...]',
      'files, oldest events first unless you pass --sort; - is standard input',
      ['-'],
    )
    .option('--topic <topic>', 'topic of all events, or of events without a topic field')
    .option('--topic-field <field>', 'JSON field that holds the topic, or a path: data.source')
    .option(
      '--time-field <field>',
      'JSON field that holds the time, or two: date,time (default: the present)',
    )
    .option('--sort', 'order the events of all files by their times first')
    .option('--resume', 'continue an interrupted import: skip events that are already imported')
    .addOption(
      new Option('--add', 'append to topics that already have other events').conflicts('resume'),
    )
    .option(
      '--allow-late',
      'accept events that are older than the last event; they get the next free id',
    )
    .action(async (files: string[], options: Options) => {
      const parser = new EventParser(options, {
        topic: options.topic,
        isImport: true,
        attributes: attributesOfOptions(options),
        onNote: (note) => shell.notes.line(note),
      })
      await withLog(shell, options, { create: true }, (log) => {
        return countingLateEvents(() => run(shell, log, files, parser, options, command))
      })
    })
  withInputOptions(withEventOptions(command))
  return withManual(command, {
    details: [
      `Without --topic, --topic-field and --time-field, the command reads the output of goethe export and
restores the topics, ids, types, tags, metadata and payloads. With --format events, --topic puts all of
them into another topic. Otherwise, each whole line becomes a payload, or the field of --data-field.`,
      inputHelp,
      `Topic names cannot contain a colon, so it is escaped: the topic of the source https://example.com is
https%3A//example.com. Two sources never share a topic.

A time is a date (in UTC unless it has an offset) or a UNIX time; its size shows whether it is in s,
ms, µs or ns. Ids are times and always increase in the whole log. Therefore, import into a new log or
into one whose last event is older, and pass --sort if the lines are not in the order of their times.

${sortHelp}

An interrupted import has appended the first lines of each topic and no others. To continue, run the
same command with --resume. It compares the last event with the input to detect a wrong file. Each
event is appended only if exactly the events before it are stored. If another process appends to one
of these topics, the import stops with exit code 4.`,
    ],
    examples: [
      [
        'goethe import events.ndjson.gz --topic-field source --time-field time --data new-log',
        'import CloudEvents into one topic per source',
      ],
      [
        'goethe import orders.csv --topic orders --time-field created',
        'import a table with a header',
      ],
      [
        'goethe import 2024.ndjson 2025.ndjson --topic orders --time-field created',
        'import two files',
      ],
      ['goethe export --data old | goethe import --data new', 'copy the events of another log'],
      [
        'goethe import shop.csv --topic orders --time-field created --type-field kind --tag-field customer',
        'take types and tags from the columns of a table',
      ],
    ],
  })
}

async function run(
  shell: Shell,
  log: EventLogApi,
  files: readonly string[],
  parser: EventParser,
  options: Options,
  command: Command,
): Promise<void> {
  const { output, notes } = shell
  const plan = new ImportPlan(log, {
    resume: options.resume ?? false,
    add: options.add ?? false,
    allowLate: options.allowLate ?? false,
    sort: options.sort ?? false,
  })
  const appender = new BatchAppender(log)
  const sorter = options.sort ? new EventSorter() : undefined
  const append = async (event: InputEvent, place: string): Promise<void> => {
    const expect = await plan.expectationFor(event, place)
    if (expect !== undefined) await appender.add(event, expect)
  }
  try {
    for (const file of files) {
      const input = await openInput(file, shell)
      const progress = new Progress(shell, {
        title: `${sorter ? 'Sorting' : 'Importing'} ${input.name}`,
        unit: 'bytes',
        total: input.sizeBytes,
      })
      try {
        const written = { ...options, needsJson: parser.needsJson }
        for await (const records of recordsOf(input, written, (note) => shell.notes.line(note))) {
          for (const record of records) {
            const event = parser.parse(record)
            await (sorter ? sorter.add(event, record.place) : append(event, record.place))
          }
          progress.update(input.bytesRead)
        }
      } finally {
        progress.stop()
      }
    }
    if (sorter) await appendSorted(shell, sorter, append)
    await appender.finish()
    await parser.end()
  } catch (error) {
    appender.flush()
    await appender.settle()
    const { count } = appender.appended
    if (count > 0 && removesStoredLines(error)) {
      await notes.lines([`${plural(count, 'event')} appended`, storedLinesNote])
    } else if (count > 0) {
      await notes.lines([
        `${plural(count, 'event')} appended. Fix the cause, then continue with this command:`,
        `  ${commandLineOf(command, { resume: true, add: undefined })}`,
      ])
    }
    throw error
  } finally {
    await sorter?.close()
  }
  const { skipped } = plan
  if (skipped > 0 && !isJson(options, output)) {
    await output.line(`${plural(skipped, 'event')} skipped: already imported`)
  }
  await tellAppended(shell, appender.appended, options, { skipped })
}
