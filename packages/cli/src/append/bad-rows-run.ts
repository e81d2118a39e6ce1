/**
 * Sets up --skip-bad-rows and --bad-rows-file for `append` and `import`, and says how to append the corrected rows. A
 * bad row is one that cannot become an event, or that the log would refuse.
 */
import type { EventLogApi } from '@goethe/core'
import { type EventOptions, bytesEncoding, goesByOrder } from '@goethe/input'
import type { Command } from 'commander'
import { type OptionChanges, commandLinesOf } from '../arguments/command-line.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { isPipe } from './is-pipe.js'
import { type BadRowFile, BadRowFiles, type FileRules, checkBadRowsFile } from './bad-row-files.js'
import type { EventSource } from './input-events.js'
import { LeftOutRows } from './left-out-rows.js'
import { RefusedRows } from './refused-rows.js'
import { eventBytesMaxOf } from './whole-payload.js'

export interface BadRowOptions {
  badRowsFile?: string
  dryRun?: true
  skip?: number
  leftOut?: number
  resume?: true
  resumeAfter?: bigint
}

type Source = EventSource & { options: BadRowOptions }

/** Returns undefined without --skip-bad-rows. The caller closes the files. A dry run only checks the name of the file. */
export async function leftOutRowsOf(
  shell: Shell,
  source: Source,
  log: EventLogApi | undefined,
): Promise<LeftOutRows | undefined> {
  const { skipBadRows, badRowsFile: path, dryRun } = source.options
  if (!skipBadRows) return undefined
  const refused = new RefusedRows(log && (await eventBytesMaxOf(log)))
  if (path === undefined) return new LeftOutRows(shell.notes, refused, undefined)
  const rules = fileRulesOf(shell, source)
  const onCopy = (file: string, copy: string): void =>
    void shell.notes.line(
      escapeControls(
        `${file} differs from the bad rows of this input. It may have your corrections, so ${copy} keeps its earlier content`,
      ),
    )
  if (!dryRun) return new LeftOutRows(shell.notes, refused, new BadRowFiles(path, rules, onCopy))
  checkBadRowsFile(path, rules)
  await shell.notes.line(`A dry run does not write ${path}`)
  return new LeftOutRows(shell.notes, refused, undefined)
}

function fileRulesOf({ input }: Shell, { files, options }: Source): FileRules {
  const { skip = 0, resume = false, resumeAfter, keyField } = options
  const { fd } = input as { fd?: number }
  return {
    inputs: files.flatMap<string | number>((file) => (file === '-' ? (fd ?? []) : file)),
    // With keys, the same command continues an earlier one.
    isContinued: skip > 0 || resume || (resumeAfter ?? keyField) !== undefined,
  }
}

/** Call this if a command fails before it has stored anything. The rows of a pipe stay, because they exist nowhere else. */
export async function discardBadRows(
  leftOut: LeftOutRows | undefined,
  { files }: Source,
): Promise<void> {
  if (leftOut?.files === undefined) return
  if (!(await Promise.all(files.map(isPipe))).includes(true)) leftOut.files.discard()
}

/** Prints a command for each file of bad rows. `inputOf` returns what that command must change to read and add the file. */
export async function tellBadRowFiles(
  { notes }: Shell,
  leftOut: LeftOutRows | undefined,
  command: Command,
  inputOf: (path: string) => { changes: OptionChanges; args?: string[] },
): Promise<void> {
  if (leftOut === undefined || leftOut.count === 0) return
  if (leftOut.files === undefined) {
    return notes.line('To get such rows as a file that you can correct, pass --bad-rows-file FILE')
  }
  const options = command.opts<EventOptions>()
  // Such a rule tells the two passes of a repeated hour apart by the order of all rows, which the file lacks.
  if (goesByOrder(options.repeatedHour)) {
    await notes.line(
      'The order of the bad rows alone does not show the pass of a time that the clocks show twice. Add such rows separately, with --repeated-hour earlier or later',
    )
  }
  for (const file of leftOut.files.files) {
    const { changes, args } = inputOf(file.path)
    await notes.lines([
      `Correct the rows in ${escapeControls(file.path)}, and then add them with this command:`,
      ...commandLinesOf(command, { ...changesFor(file, options), ...changes }, args),
    ])
  }
}

/** The file is UTF-8, and has only the rows and their header. */
function changesFor({ table }: BadRowFile, options: EventOptions): OptionChanges {
  const { encoding, format, repeatedHour } = options
  return {
    repeatedHour: goesByOrder(repeatedHour) ? undefined : repeatedHour,
    skipBadRows: undefined,
    badRowsFile: undefined,
    skipLines: table?.header === undefined ? undefined : 0,
    skipFooter: undefined,
    arrayField: undefined,
    allowMissingArray: undefined,
    encoding: encoding === bytesEncoding ? encoding : undefined,
    format: table !== undefined ? 'csv' : format === 'events' ? format : 'lines',
    delimiter: table?.delimiter,
  }
}
