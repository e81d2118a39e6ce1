/** A real standby of a test's server. */
import { join } from 'node:path'
import { queryOnce } from './connections.js'
import { PostgresServer, postgresPrograms, runProgram } from './postgres-server.js'

/** With this setting, each commit of a server waits for its standby. */
export const synchronous = 'synchronous_standby_names=*'

/** Starts a copy of the primary that streams its changes, and serves reads. */
export function startStandby(primary: PostgresServer): Promise<PostgresServer> {
  const options = ['--write-recovery-conf', '--checkpoint=fast', '--no-sync', '--no-manifest']
  return PostgresServer.start(['wal_retrieve_retry_interval=100'], (folder) =>
    runProgram(join(postgresPrograms!, 'pg_basebackup'), [
      `--dbname=${primary.address}`,
      `--pgdata=${folder}`,
      ...options,
    ]),
  )
}

export async function promote(standby: PostgresServer): Promise<void> {
  const [row] = await queryOnce<{ promoted: boolean }>(
    standby,
    'select pg_promote(true, 150) as promoted',
  )
  if (!row!.promoted) throw new Error('The standby did not become a primary')
}
