import { type EventOptions, EventParser } from '@goethe/input'
import { type Command, Option } from 'commander'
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
  allowLate?: true
}

const plainTextHelp = `Lines of plain text need a program that puts the time into a field. For an access log:
  jq -Rc '{line: ., time: split("[")[1][:26]}' access.log | goethe import --topic web \\
    --time-field time --time-format '%d/%b/%Y:%H:%M:%S %z' --data-field line --data-as-text
For syslog, whose times have no year and no zone (import each year by itself):
  jq -Rc '{line: ., time: ("2024 " + .[:15])}' syslog | goethe import --topic system \\
    --time-field time --time-format '%Y %b %e %H:%M:%S' --time-zone Europe/Berlin \\
    --data-field line --data-as-text`

export function importCommand(shell: Shell): Command {
  const command = logCommand('import', 'Append archived events with their original times.')
    .argument('[file...]', 'files, with events in any order; - is standard input', ['-'])
    .option('--topic <topic>', 'topic of all events, or of events without a topic field')
    .option('--topic-field <field>', 'JSON field that contains the topic, or a path: data.source')
    .option('--resume', 'continue an interrupted import: skip events that are already imported')
    .addOption(
      new Option(
        '--resume-after <id>',
        'like --resume, if the log had other events up to this id; the import prints it',
      ).argParser(parseEventId),
    )
    .option('--add', 'append the rows even if their topics may have them already')
    .addOption(new Option('--allow-late').hideHelp())
    .option(
      '--allow-changed',
      'with --resume, --resume-after or --key-field: accept imported rows that their source has edited since',
    )
    .action(async (files: string[], options: Options) => {
      if (options.allowLate) {
        throw new Failure('There is no option --allow-late, because each event keeps its time', {
          advice: 'Leave it out',
          exitCode: exitCode.wrongUsage,
        })
      }
      if (
        options.allowChanged &&
        (options.resume ?? options.resumeAfter ?? options.keyField) === undefined
      ) {
        throw new Failure('--allow-changed needs --resume or --resume-after, or --key-field', {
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
      await withLog(shell, options, { create: true }, (log) =>
        runImport(shell, log, source, command),
      )
    })
  withInputOptions(withEventOptions(withTimeOptions(command)))
  return withManual(command, {
    details: [
      `Without --topic, --topic-field and --time-field, the command reads the output of goethe export and
restores the topics, times, types, tags, metadata and payloads. The events get new ids.
With --format events, --topic puts all events into another topic.
Otherwise, each whole line becomes a payload, or the field of --data-field.`,
      inputHelp,
      plainTextHelp,
      `Topic names cannot contain a colon, so it is escaped: the topic of the source https://example.com is
https%3A//example.com. Two sources never share a topic.

${timeHelp}

Each event keeps its time, also in a log that is in use. The command stops at a row that its topic
already has, with the same time and content. To continue an interrupted import, or to import the new
rows of a file that has grown, pass --resume, which skips such rows. An import with --add prints a
--resume-after to pass instead. The command also stops at a row that a trim may have removed.

An import also stops if a row may be stored in another form, as after an edit of the source, a schema
or another --number-field. To skip such rows, pass --resume --allow-changed. If all are new, pass --add.

With --key-field, the log skips each row whose key its topic has, so overlapping files and interrupted
imports need neither --resume nor --add. A row with a stored key and other content stops the import
with exit code 4, unless you pass --allow-changed.

Rows without a time and a key are known only by their position. So they need --add if their topic
has events, and the import stops with exit code 4 if another process appends to it.`,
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
        'goethe import may.csv --topic bank --time-field Date --key-field Id --number-field Amount',
        'import the new rows of a statement, with amounts as numbers',
      ],
      [
        'goethe import trades.csv --topic trades --time-field Date --bad-rows-file bad.csv',
        'import the good rows, and write the bad ones to a file',
      ],
      [
        'goethe import 2024.ndjson 2025.ndjson --topic orders --time-field created',
        'import two files',
      ],
      [
        'goethe import trail.json.gz --array-field Records --topic trail --time-field eventTime',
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
