import { type EventOptions, EventParser } from '@goethe/input'
import { type Command, Option } from 'commander'
import { countingLateEvents } from '../append/append-summary.js'
import { dryRun } from '../append/dry-run.js'
import { type PlanOptions, planOf, runImport } from '../append/import-run.js'
import { parseEventId } from '../arguments/event-id.js'
import { timeHelp, withTimeOptions } from '../arguments/time-options.js'
import { withEventOptions } from '../arguments/event-options.js'
import { inputHelp, withInputOptions } from '../arguments/input-options.js'
import { type LogCommandOptions, logCommand } from '../opening/log-command.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import type { Shell } from '../shell.js'
import { type AttributeOptions, attributesOfOptions } from '../arguments/attribute-options.js'

interface Options extends LogCommandOptions, EventOptions, AttributeOptions, PlanOptions {
  topic?: string
  dryRun?: true
}

const plainTextHelp = `Lines of plain text need a program that puts the time into a field. For an access log:
  jq -Rc '{line: ., time: split("[")[1][:26]}' access.log | goethe import --topic web --sort \\
    --time-field time --time-format '%d/%b/%Y:%H:%M:%S %z' --data-field line --data-as-text
For syslog, whose times have no year and no zone (import each year by itself):
  jq -Rc '{line: ., time: ("2024 " + .[:15])}' syslog | goethe import --topic system \\
    --time-field time --time-format '%Y %b %e %H:%M:%S' --time-zone Europe/Berlin \\
    --data-field line --data-as-text`

export function importCommand(shell: Shell): Command {
  const command = logCommand('import', 'Append archived events with their original times.')
    .argument(
      '[file...]',
      'files, oldest events first unless you pass --sort; - is standard input',
      ['-'],
    )
    .option('--topic <topic>', 'topic of all events, or of events without a topic field')
    .option('--topic-field <field>', 'JSON field that holds the topic, or a path: data.source')
    .option('--resume', 'continue an interrupted import: skip events that are already imported')
    .addOption(
      new Option(
        '--resume-after <id>',
        'like --resume, if the log had other events up to this id; the import prints it',
      )
        .argParser(parseEventId)
        .conflicts('resume'),
    )
    .addOption(
      new Option('--add', 'append to topics that already have other events').conflicts('resume'),
    )
    .option(
      '--allow-late',
      'accept events that are older than the last event; they get the next free id',
    )
    .option(
      '--allow-changed',
      'with --resume or --resume-after: accept imported rows that their source has edited since',
    )
    .action(async (files: string[], options: Options) => {
      if (options.allowChanged && !options.resume && options.resumeAfter === undefined) {
        throw new Failure('--allow-changed needs --resume or --resume-after', {
          exitCode: exitCode.wrongUsage,
        })
      }
      const parser = new EventParser(options, {
        topic: options.topic,
        isImport: true,
        attributes: attributesOfOptions(options),
        onNote: (note) => shell.notes.line(note),
      })
      const source = { files, parser, options }
      if (options.dryRun) return dryRun(shell, source, (log) => planOf(shell, log, source))
      await withLog(shell, options, { create: true }, (log) => {
        return countingLateEvents(() => runImport(shell, log, source, command))
      })
    })
  withInputOptions(withEventOptions(withTimeOptions(command)))
  return withManual(command, {
    details: [
      `Without --topic, --topic-field and --time-field, the command reads the output of goethe export and
restores the topics, ids, types, tags, metadata and payloads. With --format events, --topic puts all of
them into another topic. Otherwise, each whole line becomes a payload, or the field of --data-field.`,
      inputHelp,
      plainTextHelp,
      `Topic names cannot contain a colon, so it is escaped: the topic of the source https://example.com is
https%3A//example.com. Two sources never share a topic.

${timeHelp}

Ids are times and always increase in the whole log, even after a trim or a deletion. Therefore, import
into a new log or into one whose last event is older, and pass --sort if the lines are not in order.

An interrupted import has appended the first events of its input and no others. To continue, run the
same command with --resume. An import with --add prints a --resume-after to pass instead. To detect a
wrong file, the command compares the first and the last skipped event of each topic with the log. With
--allow-changed, only the last one must be the same, or have the same time; the log keeps its old
version of an edited row. If another process appends to one of these topics, the import stops with
exit code 4.`,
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
        'goethe import orders.csv --topic orders --time-field created --time-zone Europe/Berlin --dry-run',
        'check a table with local times, and store nothing',
      ],
      [
        'goethe import trades.csv --topic trades --time-field Date --sort --bad-rows-file bad.csv',
        'import the good rows, and write the bad ones to a file',
      ],
      [
        'goethe import 2024.ndjson 2025.ndjson --topic orders --time-field created',
        'import two files',
      ],
      [
        'goethe import trail.json.gz --array-field Records --topic trail --time-field eventTime --sort',
        'import the elements of an array within an object',
      ],
      [
        "goethe import web.log --topic web --comment '#' --delimiter ' ' --columns day,clock,page --time-field day,clock",
        'import a table that has comments and no header',
      ],
      ['goethe export --data old | goethe import --data new', 'copy the events of another log'],
      [
        'goethe import shop.csv --topic orders --time-field created --type-field kind --tag-field customer',
        'take types and tags from the columns of a table',
      ],
    ],
  })
}
