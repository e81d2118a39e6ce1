import type { Client } from '@goethe/client'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import type { LogCommandOptions } from '../opening/log-command.js'
import { notForPostgres, placeOf } from '../opening/log-place.js'
import { openServer } from '../opening/open-log.js'
import type { Shell } from '../shell.js'

/** Runs `work` with a client of the member that the options name, and then closes the client. */
export async function withCluster(
  shell: Shell,
  options: LogCommandOptions,
  work: (client: Client) => Promise<void>,
): Promise<void> {
  const place = placeOf(options, shell.environment)
  if (place.type === 'postgres') {
    throw notForPostgres(
      'cluster',
      'That log has no leader and no members. `goethe postgres status` shows its state',
    )
  }
  if (place.type === 'directory') {
    throw new Failure('--data works on a single directory, not on a cluster', {
      advice: 'Pass the address of a member: --server goethe://HOST:PORT',
      exitCode: exitCode.wrongUsage,
    })
  }
  await using client = await openServer(place)
  await work(client)
}
