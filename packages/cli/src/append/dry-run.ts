/** Reads and checks an input as `append` or `import` would, and stores nothing. */
import type { EventLogApi } from '@goethe/core'
import { plural } from '@goethe/core/internal/text'
import { type ImportPlan, type InputError, RowTrial } from '@goethe/input'
import { type LogCommandOptions, isJson } from '../opening/log-command.js'
import { placeOf } from '../opening/log-place.js'
import { isVacant, withLog } from '../opening/open-log.js'
import { databaseState } from '../opening/open-postgres.js'
import { Failure, linesOfError, messageOf } from '../output/failure.js'
import type { Shell } from '../shell.js'
import { leftOutRowsOf } from './bad-rows-run.js'
import { ChangedRows } from './changed-rows.js'
import { DryRunSummary } from './dry-run-summary.js'
import { type EventSource, readEvents } from './input-events.js'
import { listedRowsMax } from './left-out-rows.js'
import { RefusedRows } from './refused-rows.js'
import { skipAdvice } from './row-advice.js'
import { eventBytesMaxOf } from './whole-payload.js'

type Source = EventSource & { options: LogCommandOptions & { allowChanged?: true } }

/**
 * An import passes `planOf`, whose plan tells which rows the log already has. It gets undefined if there is no log yet.
 */
export async function dryRun(
  shell: Shell,
  source: Source,
  planOf?: (log: EventLogApi | undefined) => ImportPlan,
): Promise<void> {
  const run = (log?: EventLogApi): Promise<void> => check(shell, source, log, planOf?.(log))
  if (await hasLog(shell, source.options))
    await withLog(shell, source.options, { create: false }, run)
  else await run()
}

async function hasLog({ environment, notes }: Shell, options: LogCommandOptions): Promise<boolean> {
  const place = placeOf(options, environment)
  if (place.type === 'directory') return !(await isVacant(place.directory))
  if (place.type === 'postgres') return (await databaseState(place)).log !== undefined
  if (!place.isDefault) return true
  await notes.line(
    'The dry run assumes a new log. To check against yours, pass --data, --server or --postgres',
  )
  return false
}

async function check(
  shell: Shell,
  source: Source,
  log: EventLogApi | undefined,
  plan: ImportPlan | undefined,
): Promise<void> {
  const { output, notes } = shell
  const summary = new DryRunSummary()
  // `refused` checks each event in this process. `trial`, below, asks the log whether it would store the rows.
  const refused = new RefusedRows(log && (await eventBytesMaxOf(log)))
  const listed: InputError[] = []
  // This is undefined without --skip-bad-rows. `hasSkippable` says whether that option would help.
  const leftOut = await leftOutRowsOf(shell, source, log)
  let hasSkippable = false
  const addBadRow = (error: InputError): void => {
    if (++summary.badRows <= listedRowsMax) listed.push(error)
  }
  const changed = new ChangedRows(notes, source.options)
  let refusals = 0
  const trial = new RowTrial(
    log,
    (error) => {
      summary.refused++
      // With --allow-changed, a row that differs from the stored one is skipped, and is no bad row.
      if (changed.skips(error)) return
      refusals++
      addBadRow(error)
    },
    // To find a refused row takes several calls, so the trial stops asking the log once the list is full.
    () => refusals <= listedRowsMax,
  )
  summary.mayHaveKeys = log !== undefined && source.options.keyField !== undefined
  try {
    await readEvents(shell, source, {
      title: 'Checking',
      log,
      leftOut,
      onBadRow: (error, isSkippable) => {
        hasSkippable ||= isSkippable
        addBadRow(error)
      },
      add: async (event, place) => {
        const refusal = refused.check(event, place)
        hasSkippable ||= refusal !== undefined
        if (refusal !== undefined) throw refusal
        if (plan && (await plan.expectationFor(event, place)) === undefined) {
          summary.skipped++
          return
        }
        // False means that an earlier row of the input has the same key and content.
        if (await trial.add(event, place)) summary.add(event)
        else summary.skipped++
      },
    })
    await trial.finish()
    await plan?.end()
    await source.parser.end()
  } finally {
    await notes.lines(linesOfBadRows(listed))
  }
  if (trial.denial !== undefined)
    await notes.line(`The log has not checked schemas and keys: ${messageOf(trial.denial)}`)
  summary.leftOut = leftOut?.count
  if (isJson(source.options, output)) await output.json(summary.fields)
  else await output.lines(summary.lines)
  if (summary.badRows === 0) return
  const limit = summary.badRows > listedRowsMax ? `. The first ${listedRowsMax} are listed` : ''
  throw new Failure(
    `The input has ${refusals > listedRowsMax ? 'at least ' : ''}${plural(summary.badRows, 'bad row')}${limit}`,
    hasSkippable ? { advice: skipAdvice } : {},
  )
}

/** The same advice appears only once. */
function linesOfBadRows(errors: readonly InputError[]): string[] {
  return [...new Set(errors.flatMap(linesOfError))]
}
