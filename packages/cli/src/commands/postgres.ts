import { formatDuration } from '@goethe/core/internal/text'
import { Command } from 'commander'
import { type LogCommandOptions, formatOptions, isJson } from '../opening/log-command.js'
import {
  type PlaceOptions,
  postgresOptions,
  postgresPlaceOf,
  schemaOf,
} from '../opening/log-place.js'
import { databaseState, existingLog, upgradedSchema } from '../opening/open-postgres.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

export function postgresCommand(shell: Shell): Command {
  const command = new Command('postgres')
    .description('Show the state of a log in PostgreSQL, or create or upgrade its schema.')
    .addCommand(statusCommand(shell))
    .addCommand(schemaCommand(shell))
  return withManual(command, {
    details: [
      'To read or change that log, pass --postgres to the other commands, or set GOETHE_POSTGRES.',
    ],
    examples: [
      ['goethe postgres status --postgres postgres://app@db/shop', 'show the state'],
      ['goethe postgres schema', 'print the SQL that creates or upgrades a log'],
    ],
  })
}

function statusCommand(shell: Shell): Command {
  const command = new Command('status')
    .description('Show the state of the database and of its log.')
    .action((options: LogCommandOptions) => showStatus(shell, options))
  for (const option of [...postgresOptions(), ...formatOptions()]) command.addOption(option)
  return withManual(command, {
    details: [
      'The command changes nothing. goethe doctor checks the same values, and gives advice.',
    ],
    examples: [['goethe postgres status --json', 'print the state for a script']],
  })
}

function schemaCommand(shell: Shell): Command {
  const command = new Command('schema')
    .description('Print or apply the SQL that creates or upgrades a log.')
    .option('--apply', 'run the SQL in the database')
    .action(async (options: PlaceOptions & { apply?: true }) => {
      if (options.apply) return await applySchema(shell, options)
      const { schemaSql } = await import('@goethe/postgres')
      await shell.output.line(schemaSql({ schema: schemaOf(options, shell.environment) }))
    })
  for (const option of postgresOptions()) command.addOption(option)
  return withManual(command, {
    details: [
      `Without --apply, the command does not connect to a database. The SQL upgrades any earlier version
of the schema, and a second run does no harm. Processes of this release and of the previous one can
go on meanwhile; stop older ones first. Run it as the owner of the schema. It needs no superuser and
no extension.`,
    ],
    examples: [
      ['goethe postgres schema > goethe.sql', 'write a file for your own migrations'],
      [
        'goethe postgres schema --apply --postgres postgres://owner@db/shop',
        'create or upgrade the log now',
      ],
    ],
  })
}

async function showStatus(
  { environment, output }: Shell,
  options: LogCommandOptions,
): Promise<void> {
  const { shownAddress } = await import('@goethe/postgres')
  const place = postgresPlaceOf(options, environment)
  const state = await databaseState(place)
  const log = existingLog(place, state)
  const address = shownAddress(place.url)
  if (isJson(options, output)) return await output.json({ address, schema: place.schema, ...state })
  const rows = {
    database: `${address}${state.isReadOnly ? ' (read-only)' : ''}`,
    PostgreSQL: state.serverVersion,
    'round trip': formatDuration(state.roundTripMs),
    schema: `${place.schema}, version ${log.schemaVersion}`,
    log: `${log.id}${log.isImporting ? ' (a restore is incomplete)' : ''}`,
    fsync: state.fsync ? 'on' : 'off',
    synchronous_commit: state.synchronousCommit,
    'synchronous standbys': state.hasSynchronousStandbys ? 'yes' : 'no',
    'waiting for the lock':
      log.lockWaiters === 0
        ? 'none'
        : `${log.lockWaiters}, for up to ${formatDuration(log.lockWaitMs)}`,
  }
  await output.lines(Object.entries(rows).map(([name, value]) => `${name.padEnd(22)}${value}`))
}

async function applySchema({ environment, output }: Shell, options: PlaceOptions): Promise<void> {
  const place = postgresPlaceOf(options, environment)
  const { id, earlierVersion, version } = await upgradedSchema(place)
  const subject = `The schema '${place.schema}'`
  if (earlierVersion === undefined) return await output.line(`${subject} now has the log ${id}`)
  await output.line(
    earlierVersion < version
      ? `${subject} with the log ${id} was upgraded from version ${earlierVersion} to version ${version}`
      : `${subject} has the log ${id} already, in version ${version}`,
  )
}
