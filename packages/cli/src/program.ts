import { Command } from 'commander'
import { appendCommand } from './commands/append.js'
import { backupCommand } from './commands/backup.js'
import { benchCommand } from './commands/bench.js'
import { bucketCommand } from './commands/bucket.js'
import { clusterCommand } from './commands/cluster.js'
import { completionCommand } from './commands/completion.js'
import { consumeCommand } from './commands/consume.js'
import { cursorsCommand } from './commands/cursors.js'
import { deadLettersCommand } from './commands/dead-letters.js'
import { deleteCommand } from './commands/delete.js'
import { describeCommand } from './commands/describe.js'
import { doctorCommand } from './commands/doctor.js'
import { exportCommand } from './commands/export.js'
import { histogramCommand } from './commands/histogram.js'
import { importCommand } from './commands/import.js'
import { openCommand } from './commands/open.js'
import { postgresCommand } from './commands/postgres.js'
import { pauseCommand, resumeCommand } from './commands/pause.js'
import { projectionsCommand } from './commands/projections.js'
import { readCommand } from './commands/read.js'
import { repairCommand } from './commands/repair.js'
import { restoreCommand } from './commands/restore.js'
import { retentionCommand } from './commands/retention.js'
import { scheduledCommand } from './commands/scheduled.js'
import { seekCommand } from './commands/seek.js'
import { serveCommand } from './commands/serve.js'
import { tokenCommand } from './commands/token.js'
import { topicsCommand } from './commands/topics.js'
import { redactCommand } from './commands/redact.js'
import { trimCommand } from './commands/trim.js'
import { upgradeCommand } from './commands/upgrade.js'
import { verifyCommand } from './commands/verify.js'
import { exitCodeTable } from './output/exit-code.js'
import { defaultServer } from './log-place.js'
import { withManual } from './output/manual.js'
import type { Shell } from './shell.js'
import { explainUnknownCommands } from './arguments/unknown-command.js'
import { version } from './version.js'

/** Wider lines are hard to read. The texts in details and examples have this width too. */
const helpWidthMax = 100

/**
 * Creates the command `goethe`. Loads the settings of the server only if `args` need them, because
 * that takes time.
 */
export async function program(shell: Shell, args: readonly string[]): Promise<Command> {
  const goethe = new Command('goethe')
    .description('Work with an event log in a directory, in PostgreSQL or on a server.')
    .version(version)
  withManual(goethe, {
    details: [
      `Choose the log with one of these options, or with its variable:
  --data DIRECTORY                            GOETHE_DATA
  --postgres postgres://USER@HOST/DATABASE    GOETHE_POSTGRES
  --server goethe://HOST:PORT                 GOETHE_SERVER, with GOETHE_TOKEN
The default is the server at ${defaultServer}.

Commands and programs on one machine can use a directory together if each program opens it with
{ shared: true }. A program without that option locks the directory. To use one log from several
machines, keep it in PostgreSQL, or run goethe serve.

On a terminal, commands print tables and text; otherwise, they print one JSON object per line. --text
and --json override this. NO_COLOR turns colours off.`,
      `Exit codes:\n${exitCodeTable}`,
    ],
    examples: [
      ['goethe serve --data my-log', 'start a server; run the other commands in another terminal'],
      [`goethe append orders '{"item":"Faust"}'`, 'append an event'],
      [
        'goethe read orders --from -1h --follow',
        'print the events of the last hour, then new ones',
      ],
      ['goethe read orders --data my-log --from 2026-01-01', 'read a directory without a server'],
      ['goethe read --help', 'show the help of a command'],
    ],
  })
  const groups = {
    'Events:': [
      appendCommand(shell),
      readCommand(shell),
      consumeCommand(shell),
      pauseCommand(shell),
      resumeCommand(shell),
      deadLettersCommand(shell),
      scheduledCommand(shell),
    ],
    'Inspect:': [
      topicsCommand(shell),
      describeCommand(shell),
      histogramCommand(shell),
      seekCommand(shell),
      cursorsCommand(shell),
      projectionsCommand(shell),
    ],
    'Retention and removal:': [
      retentionCommand(shell),
      trimCommand(shell),
      redactCommand(shell),
      deleteCommand(shell),
    ],
    'Backup and transfer:': [
      backupCommand(shell),
      restoreCommand(shell),
      bucketCommand(shell),
      exportCommand(shell),
      importCommand(shell),
    ],
    'Servers and tools:': [
      await serveCommand(shell, needsServer(args)),
      openCommand(shell),
      clusterCommand(shell),
      postgresCommand(shell),
      tokenCommand(shell),
      verifyCommand(shell),
      repairCommand(shell),
      doctorCommand(shell),
      upgradeCommand(shell),
      benchCommand(shell),
      completionCommand(shell),
    ],
  }
  for (const [heading, commands] of Object.entries(groups)) {
    for (const command of commands) goethe.addCommand(command.helpGroup(heading))
  }
  // Otherwise commander would end the process itself, and use exit code 1 for wrong usage.
  const below = goethe.commands.flatMap(({ commands }) => commands)
  for (const command of [goethe, ...goethe.commands, ...below]) {
    if (command.commands.length > 0) explainUnknownCommands(command)
    command
      .exitOverride()
      .showHelpAfterError(`(${nameOf(command, goethe)} --help shows the usage)`)
      .configureHelp({ styleTitle: (title) => shell.output.colors.bold(title) })
      .configureOutput({
        writeOut: (text) => shell.output.stream.write(text),
        writeErr: (text) => shell.notes.stream.write(text),
        getOutHelpWidth: () => Math.min(shell.output.width, helpWidthMax),
        getErrHelpWidth: () => Math.min(shell.notes.width, helpWidthMax),
        getOutHasColors: () => shell.output.colors.isColorSupported,
        getErrHasColors: () => shell.notes.colors.isColorSupported,
      })
  }
  return goethe
}

function needsServer(args: readonly string[]): boolean {
  return args.includes('serve') || args[0] === 'completion'
}

function nameOf(command: Command, goethe: Command): string {
  if (command === goethe) return 'goethe'
  return `${nameOf(command.parent ?? goethe, goethe)} ${command.name()}`
}
