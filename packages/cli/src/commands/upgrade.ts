import { Command } from 'commander'
import {
  type PlaceOptions,
  notForPostgres,
  placeOf,
  postgresOptions,
} from '../opening/log-place.js'
import { openDirectory, explainLock } from '../opening/open-log.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

export function upgradeCommand(shell: Shell): Command {
  const command = new Command('upgrade')
    .description('Convert the directory of a ClassicLevel log to the faster store with segments.')
    .option('-d, --data <directory>', 'log directory (GOETHE_DATA)')
    .action(async (options: PlaceOptions) => {
      const place = placeOf(options, shell.environment)
      if (place.type === 'postgres') {
        throw notForPostgres(
          'upgrade',
          'It converts directories. `goethe postgres status` shows the version of the schema',
        )
      }
      if (place.type !== 'directory') {
        throw new Failure('The command needs the directory of a log', {
          advice: 'Stop the program that uses the log, and pass --data DIRECTORY',
          exitCode: exitCode.wrongUsage,
        })
      }
      const log = await openDirectory(place.directory, { create: false, upgrade: true }).catch(
        explainLock,
      )
      await log.close()
      await shell.output.line(`The log in ${place.directory} has segments`)
    })
  // The command takes these only to say that it does not apply.
  for (const option of postgresOptions()) command.addOption(option.hideHelp())
  return withManual(command, {
    details: [
      `The command copies no events, and does nothing if the log already has segments. Afterwards, programs
must open the directory with openLog or SegmentLevel: ClassicLevel and versions without segments
cannot read it. Only a backup takes the log back to them.`,
    ],
    examples: [['goethe upgrade --data my-log', 'convert a directory that no program has open']],
  })
}
