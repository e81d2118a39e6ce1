import type { Command } from 'commander'
import type { Finding } from '@goethe/core/internal/support'
import { plural } from '@goethe/core/internal/text'
import { type BucketPlaceOptions, bucketOf, withBucketOptions } from '../opening/bucket-place.js'
import { examineBucket } from '../doctor/doctor-bucket.js'
import { examineDirectory } from '../doctor/doctor-directory.js'
import { examinePostgres } from '../doctor/doctor-postgres.js'
import { examineServer } from '../doctor/doctor-server.js'
import { Failure } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { placeOf } from '../opening/log-place.js'
import { withManual } from '../output/manual.js'
import type { Colors } from '../output/colors.js'
import type { Shell } from '../shell.js'
import { version } from '../version.js'

interface Options extends LogCommandOptions, BucketPlaceOptions {
  bucket?: string
}

export function doctorCommand(shell: Shell): Command {
  const command = logCommand('doctor', 'Diagnose problems and suggest fixes.')
    .option(
      '--bucket <url>',
      'check this bucket; a log is then checked only with --data, --postgres or --server',
    )
    .action(async (options: Options) => {
      const { output } = shell
      const json = isJson(options, output)
      let problems = 0
      for await (const finding of findings(shell, options)) {
        if (finding.state === 'bad') problems++
        await (json ? output.json(finding) : output.lines(linesOf(finding, output.colors)))
      }
      if (problems > 0) throw new Failure(`${plural(problems, 'problem')} found`)
    })
  return withManual(withBucketOptions(command), {
    details: [
      `For a directory, the command checks whether it exists, permissions, free disk space, the process that
has it open, the storage format, and the first and last events. For a server, it checks the
connection, encryption, the token, the clock and the version. It changes nothing. If it finds a
problem, the exit code is 1; warnings (!) do not count.`,
      `For PostgreSQL, it checks the connection, the version of the schema, whether commits reach the disk,
and whether appends are waiting for the lock of the log.`,
      `For any log, it lists the trimmed topics and their projections, because commands and rebuilds refuse
to work without the removed events.`,
      `For a bucket, and for a server with one, it also warns of old versions of deleted objects, object
locks, expiry rules and archive rules.`,
    ],
    examples: [
      ['goethe doctor --data my-log', 'check a directory'],
      ['goethe doctor --postgres postgres://app@db/shop', 'check a database'],
      ['goethe doctor', 'check the server on this machine'],
      ['goethe doctor --server goethe://log:1337 --tls', 'check another server'],
    ],
  })
}

async function* findings(shell: Shell, options: Options): AsyncGenerator<Finding> {
  if (options.bucket !== undefined) {
    yield* examineBucket(bucketOf(options.bucket, options, shell.environment), shell.signal)
    if ((options.data ?? options.postgres ?? options.server) === undefined) return
  }
  const place = placeOf(options, shell.environment)
  if (place.type === 'directory') yield* examineDirectory(place.directory, shell.signal)
  else if (place.type === 'postgres') yield* examinePostgres(place)
  else yield* examineServer(place, version)
}

function linesOf({ what, state, message, advice }: Finding, colors: Colors): string[] {
  const marks = { good: colors.green('✓'), warning: colors.yellow('!'), bad: colors.red('✗') }
  const first = `${marks[state]} ${what.padEnd(10)} ${message}`
  return advice === undefined ? [first] : [first, `  ${' '.repeat(10)} → ${advice}`]
}
