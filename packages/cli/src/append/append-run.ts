/** Appends the lines, documents or rows of `goethe append`, and says how to continue if that stops. */
import type { EventLogApi, Expectation } from '@goethe/core'
import { type Appended, BatchAppender, InputError } from '@goethe/input'
import type { Command } from 'commander'
import { type ConflictOptions, conflictOf } from '../arguments/conflict-options.js'
import { warnOfLostQuotes } from '../arguments/lost-quotes.js'
import type { Shell } from '../shell.js'
import { conditionsAfter, tellBrokenOff } from './append-summary.js'
import { discardBadRows, leftOutRowsOf, tellBadRowFiles } from './bad-rows-run.js'
import { ChangedRows } from './changed-rows.js'
import { type EventSource, nameOfInput, readEvents } from './input-events.js'
import { RefusedRows } from './refused-rows.js'
import { StoredRecords } from './stored-records.js'

/** `leftOut` counts the bad rows, if the command has --skip-bad-rows, and `changed` those of --allow-changed. */
export type AppendResult = Appended & { leftOut?: number | undefined; changed?: number | undefined }

export async function runAppend(
  shell: Shell,
  log: EventLogApi,
  source: EventSource & {
    options: ConflictOptions & { expect?: Expectation; allowChanged?: true }
  },
  command: Command,
): Promise<AppendResult> {
  const { options, parser } = source
  const [path = '-'] = source.files
  if (path === '-' && shell.input.isTTY) {
    await shell.notes.line('Each line that you type is an event. Press Ctrl-D to finish.')
  }
  const changed = new ChangedRows(shell.notes, options)
  const conditions = { expect: options.expect, unless: conflictOf(options) }
  const appender = new BatchAppender(log, conditions, changed.take)
  const { appended } = appender
  const refused = new RefusedRows()
  const records = new StoredRecords(
    { records: options.skip ?? 0, leftOut: options.leftOut ?? 0 },
    appended,
  )
  const leftOut = await leftOutRowsOf(shell, source, log)
  let order: { newestFirst?: true } = {}
  try {
    await readEvents(shell, source, {
      log,
      leftOut,
      add: (event, place) => {
        refused.check(event, place)
        records.addEvent(leftOut?.count ?? 0)
        return appender.add(event, place)
      },
      onNewestFirst: () => (order = { newestFirst: true }),
      onSkippedBadRow: () => records.removeSkipped(),
      onPause: (input) => {
        if (input.isPipe) appender.flush()
      },
      onFirstRecord: ({ payload }) => {
        // `echo` of cmd.exe keeps single quotes too.
        if (path === '-') warnOfLostQuotes(shell, payload)
      },
    })
    await appender.finish()
    await parser.end()
  } catch (error) {
    // The events before the faulty line are valid, so they are appended.
    if (!(error instanceof InputError && error.concernsAllRows)) appender.flush()
    await appender.settle()
    const input =
      nameOfInput(path) + (options.sort || order.newestFirst ? ', in sorted order,' : '')
    await tellBrokenOff(shell, appended, { error, command, passed: records.passed, input, order })
    if (appended.count === 0) await discardBadRows(leftOut, source)
    await shell.notes.lines(refused.linesOn(error))
    throw error
  } finally {
    leftOut?.files?.close()
  }
  await tellBadRowFiles(shell, leftOut, command, (lines) => ({
    changes: { lines, skip: undefined, leftOut: undefined, ...conditionsAfter(appended, command) },
  }))
  return { ...appended, leftOut: leftOut?.count, changed: changed.count }
}
