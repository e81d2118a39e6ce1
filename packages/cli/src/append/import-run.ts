/**
 * Appends the events of `goethe import`, and says how to continue if that stops. An `ImportPlan` compares each row with
 * the log. It returns the sequence that the row's topic must have before the append, or undefined if the row is already
 * stored.
 */
import type { EventLogApi } from '@goethe/core'
import { plural } from '@goethe/core/internal/text'
import {
  BatchAppender,
  type EventOptions,
  ImportPlan,
  InputError,
  type InputEvent,
  LookalikeError,
  RepeatedRowError,
  TrimmedRowError,
  lastIdOf,
} from '@goethe/input'
import type { Command } from 'commander'
import { commandLinesOf } from '../arguments/command-line.js'
import { endingOf } from '../ending.js'
import type { FormatOptions } from '../opening/log-command.js'
import { exitCode } from '../output/exit-code.js'
import { exitCodeOf } from '../output/failure.js'
import type { Shell } from '../shell.js'
import { removesStoredLines, storedLinesNote, tellAppended } from './append-summary.js'
import { discardBadRows, leftOutRowsOf, tellBadRowFiles } from './bad-rows-run.js'
import { ChangedRows } from './changed-rows.js'
import { type EventSource, readEvents } from './input-events.js'
import { isPipe } from './is-pipe.js'
import { RefusedRows } from './refused-rows.js'
import { keepBadRowsNote } from './row-advice.js'

export interface PlanOptions extends EventOptions {
  resume?: true
  resumeAfter?: bigint
  add?: true
  allowChanged?: true
}

type Planned = ReturnType<ImportPlan['expectationFor']>

/** The options of an import that adds corrected rows after all others. */
const correctedRows = {
  add: true,
  resume: undefined,
  resumeAfter: undefined,
  allowChanged: undefined,
} as const

export function planOf(
  { notes }: Shell,
  log: EventLogApi | undefined,
  { options, parser }: EventSource & { options: PlanOptions },
): ImportPlan {
  const { resume = false, resumeAfter, add = false, allowChanged } = options
  return new ImportPlan(log, {
    resume,
    resumeAfter,
    add,
    allowChanged,
    hasTimeInPayload: options.timeField !== undefined && parser.storesWholeRecords,
    storesWholeRecords: parser.storesWholeRecords,
    onNote: (note) => notes.line(note),
  })
}

export async function runImport(
  shell: Shell,
  log: EventLogApi,
  source: EventSource & { options: PlanOptions & FormatOptions },
  command: Command,
): Promise<void> {
  const { notes } = shell
  const { options, parser } = source
  const plan = planOf(shell, log, source)
  const hasKeys = options.keyField !== undefined
  const changed = new ChangedRows(notes, options)
  const appender = new BatchAppender(log, {}, changed.take)
  // With keys, a second run of the import cannot double a row, so no append expects a sequence.
  const add = (event: InputEvent, place: string, sequence: number): Promise<void> | undefined =>
    appender.add(event, place, hasKeys ? undefined : sequence)
  // The log refuses a whole batch and knows no line numbers, so this notes the rows that may be the cause.
  const refused = new RefusedRows()
  // The events of this import, and of the one that it resumes, come after this id.
  const startId = options.resumeAfter ?? (options.resume ? 0n : await lastIdOf(log))
  // With --add, the start id is printed before the first append. After a kill, nothing else would tell this import's
  // events from the earlier ones of their topics.
  let mustPrintStartId =
    !hasKeys && options.add === true && !options.resume && options.resumeAfter === undefined
  // The rows that --skip-bad-rows leaves out; undefined without that option.
  const leftOut = await leftOutRowsOf(shell, source, log)
  const addLater = async (event: InputEvent, place: string, planned: Planned): Promise<void> => {
    const sequence = await planned
    if (sequence === undefined) return
    if (mustPrintStartId) {
      await notes.deliver(
        `If this import is interrupted, run it again with --resume-after ${startId}\n`,
      )
      mustPrintStartId = false
    }
    await add(event, place, sequence)
  }
  try {
    await readEvents(shell, source, {
      title: 'Importing',
      log,
      leftOut,
      add: (event, place) => {
        refused.check(event, place)
        const planned = plan.expectationFor(event, place)
        const isReady = typeof planned === 'number' && !mustPrintStartId
        return isReady ? add(event, place, planned) : addLater(event, place, planned)
      },
      onPause: (input) => {
        if (input.isPipe) appender.flush()
      },
    })
    await plan.end()
    await appender.finish()
    await parser.end()
  } catch (error) {
    // The events before a bad row are valid, so they are appended.
    if (!(error instanceof InputError && error.concernsAllRows)) appender.flush()
    await appender.settle()
    const { count } = appender.appended
    if (count > 0 && removesStoredLines(error)) {
      await notes.lines([`${plural(count, 'event')} appended`, storedLinesNote])
    } else if (count > 0 && error instanceof TrimmedRowError) {
      // The same command would stop at the same row, and the advice of the error says how to continue.
      await notes.lines([`${plural(count, 'event')} appended`])
    } else if (count > 0 || exitCodeOf(error) === exitCode.outcomeUnknown) {
      // An *ending* is no fault of the input or the log, but a request to stop, such as Ctrl-C.
      const verb = endingOf(error) === undefined ? 'Fix the cause, then continue' : 'Continue'
      const hasPipe = (await Promise.all(source.files.map(isPipe))).includes(true)
      const canUseResume =
        options.resume ?? (startId === 0n && !options.add && options.resumeAfter === undefined)
      await notes.lines([
        ...(leftOut?.count ? [keepBadRowsNote] : []),
        `${plural(count, 'event')} appended. ${verb} with this command${hasPipe ? ', and give it the same input from its start' : ''}:`,
        ...commandLinesOf(
          command,
          hasKeys ? {} : canUseResume ? { resume: true } : { resumeAfter: startId },
        ),
      ])
    } else await discardBadRows(leftOut, source)
    await notes.lines(refused.linesOn(error))
    // An import without options has met a row that the log has.
    if (count > 0 && error instanceof RepeatedRowError) {
      const advice =
        'That command skips the rows that the log had before. To append them again, also give it --add'
      throw new InputError(error.message, { advice })
    }
    // The log may have a row in another form. --add alone would double the rows that this import has stored.
    if (error instanceof LookalikeError && (count > 0 || options.resumeAfter !== undefined)) {
      const other = options.resume
        ? 'If such rows are new, remove all stored rows from the input, and pass --add in place of --resume'
        : 'To skip only the rows that this import has stored, add both --allow-changed and --add'
      const advice = `To skip one row for each such event, add --allow-changed to the command that continues the import. ${other}`
      throw new InputError(error.message, { advice })
    }
    throw error
  } finally {
    leftOut?.files?.close()
  }
  await tellBadRowFiles(shell, leftOut, command, (path) => ({
    args: [path],
    changes: hasKeys ? {} : correctedRows,
  }))
  await tellAppended(shell, appender.appended, options, {
    skipped: plan.skipped + appender.appended.skipped,
    leftOut: leftOut?.count,
    changed: changed.count,
  })
}
