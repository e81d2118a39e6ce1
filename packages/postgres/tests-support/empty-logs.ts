/**
 * The files of a server that already has some empty logs. To create a schema takes longer than most tests do, and a copy
 * of these files takes less than one creation.
 */
import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { rename } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { schemaSql, upgradeSchema } from '../src/index.js'
import { PostgresServer, postgresPrograms, runProgram } from './postgres-server.js'

/** The schemas of the empty logs. */
export const emptyLogs: readonly string[] = Array.from({ length: 24 }, (_, at) => `empty_${at + 1}`)

/** A `fill` for `PostgresServer.start`. The processes of a run share the original, which goes with its temporary folder. */
export async function copyEmptyLogs(folder: string): Promise<void> {
  const version = hash('sha1', `${postgresPrograms} ${emptyLogs.length} ${schemaSql()}`)
  const original = join(tmpdir(), `goethe-empty-logs-${version}`)
  if (!existsSync(original)) await createEmptyLogs(original)
  await runProgram('cp', ['-a', join(original, 'data'), folder])
}

async function createEmptyLogs(original: string): Promise<void> {
  // A small write-ahead log keeps the copies small.
  await using server = await PostgresServer.start(['min_wal_size=32MB', 'max_wal_size=32MB'])
  await Promise.all(emptyLogs.map((schema) => upgradeSchema(server.address, { schema })))
  await server.stop()
  await rename(dirname(server.folder), original).catch((error: unknown) => {
    // Another process may have finished first.
    if (!existsSync(original)) throw error
  })
}
