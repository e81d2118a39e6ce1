import { isGoetheError } from '@goethe/core'
import { formatCount, plural } from '@goethe/core/internal/text'
import type { RepairNote, RepairReport } from '@goethe/core/repair'
import { Command } from 'commander'
import { repairLog } from '../opening/directory-openers.js'
import { type FormatOptions, formatOptions, isJson } from '../opening/log-command.js'
import {
  type PlaceOptions,
  notForPostgres,
  placeOf,
  postgresOptions,
} from '../opening/log-place.js'
import { isVacant, explainLock } from '../opening/open-log.js'
import { exitCode } from '../output/exit-code.js'
import { Failure, messageOf } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'

interface RepairCommandOptions extends FormatOptions, PlaceOptions {
  to: string
}

export function repairCommand(shell: Shell): Command {
  const command = new Command('repair')
    .description('Copy all that is intact in a damaged log to a new one.')
    .option('-d, --data <directory>', 'directory of the damaged log or member (GOETHE_DATA)')
    .requiredOption('--to <directory>', 'empty or new directory for the repaired log')
    .action(async (options: RepairCommandOptions) => {
      const { output } = shell
      const report = await repair(shell, options)
      if (isJson(options, output)) return output.json(report)
      for (const line of linesOf(report, options.to)) await output.line(escapeControls(line))
    })
  for (const option of formatOptions()) command.addOption(option)
  // The command takes these only to say that it does not apply.
  for (const option of postgresOptions()) command.addOption(option.hideHelp())
  return withManual(command, {
    details: [
      `Stop the program that uses the log first. The command only reads the damaged directory. Events keep
their ids and sequences, and an empty event, a placeholder, replaces each lost one. The directory
of a cluster member becomes a single log.

The exit code is 0 if the new log is sound, even if events are lost: read the report.`,
    ],
    examples: [['goethe repair --data my-log --to repaired-log', 'save what is intact']],
  })
}

async function repair(shell: Shell, options: RepairCommandOptions): Promise<RepairReport> {
  const place = placeOf(options, shell.environment)
  if (place.type === 'postgres') {
    throw notForPostgres(
      'repair',
      'Restore a backup of the database, or restore a backup of the log into a new schema',
    )
  }
  if (place.type !== 'directory') {
    throw new Failure('A repair needs the directory of the log', {
      advice: 'Stop the server, and name its directory with --data',
      exitCode: exitCode.wrongUsage,
    })
  }
  const progress = new Progress(shell, { title: 'Repairing', unit: 'entries' })
  try {
    return await repairLog(place.directory, {
      to: options.to,
      signal: shell.signal,
      onProgress: ({ entries }) => progress.update(entries),
    })
  } catch (cause) {
    // Only a directory that is empty or absent counts as not found. `explainLock` throws every other error.
    const isMissing = isGoetheError(cause, 'GOETHE_INVALID_STORE') && cause.cause === undefined
    if (!isMissing || !(await isVacant(place.directory))) return explainLock(cause)
    throw new Failure(messageOf(cause), { exitCode: exitCode.notFound, cause })
  } finally {
    progress.stop()
  }
}

function* linesOf(
  { events, lost, unknown, damage, changes }: RepairReport,
  to: string,
): Generator<string> {
  yield* section('Damaged files:', damage.map(textOf))
  yield* section(
    'Lost events:',
    lost.map(
      (range) => `${range.topic}: sequences ${range.firstSequence} to ${range.lastSequence}`,
    ),
  )
  yield* section('Damage with unknown content:', unknown.map(textOf))
  yield* section('Other changes:', changes.map(textOf))
  const count = lost.reduce((sum, range) => sum + range.lastSequence - range.firstSequence + 1, 0)
  yield `${plural(events, 'event')} saved in ${to}, ${formatCount(count)} ${unknown.length > 0 ? 'known to be lost' : 'lost'}`
  if (unknown.length > 0) yield 'More may be lost. Repeat the last trims, deletions and redactions.'
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)]
}

function textOf({ file, topic, message }: RepairNote): string {
  const subject = file ?? topic
  return subject === undefined || subject === '.' ? message : `${subject}: ${message}`
}
