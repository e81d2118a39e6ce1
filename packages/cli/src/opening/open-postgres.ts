/** Opens a log in PostgreSQL for a command. The engine and its driver load only when a command needs them. */
import { type GoetheErrorCode, isGoetheError } from '@goethe/core'
import type {
  DatabaseState,
  LogState,
  PostgresLog,
  PostgresPool,
  SchemaUpgrade,
} from '@goethe/postgres'
import type { PostgresPlace } from './log-place.js'
import { exitCode } from '../output/exit-code.js'
import { Failure, exitCodeOf, messageOf } from '../output/failure.js'
import type { Shell } from '../shell.js'

/** A database that sleeps while it is idle needs several seconds to wake up. */
const responseTimeoutMs = 10_000

/** A command neither appends due events nor runs retention, because the log may be a copy that further backups will follow. */
export const toolOptions = { holdScheduled: true, retentionIntervalMs: 2 ** 31 - 1 } as const

/** The usual advice for these errors speaks of tokens, servers and directories. */
const advices: Partial<Record<GoetheErrorCode, string>> = {
  GOETHE_UNAVAILABLE:
    'Check that the database is running, and the host and the port in its address',
  GOETHE_UNAUTHENTICATED: 'Put the password into the address, into PGPASSWORD or into ~/.pgpass',
  GOETHE_FORBIDDEN: 'The user in the address needs those privileges on the schema of the log',
  GOETHE_INVALID_STORE:
    'The option --postgres names the database, and --postgres-schema the schema',
  GOETHE_CORRUPT: '`goethe restore` restores a backup into a new schema',
  GOETHE_NOT_EMPTY: 'Restore into a new schema: --postgres-schema NEW-NAME',
}

const upgradeAdvices: typeof advices = {
  ...advices,
  GOETHE_UNAVAILABLE:
    'Check that the database is running and that no dump is, and run the command again',
  GOETHE_FORBIDDEN: 'Connect as the owner of the schema, or as a role that may create it',
}

/** Opens the log, runs `work`, and always closes the log afterwards. */
export async function withPostgresLog(
  { notes }: Shell,
  place: PostgresPlace,
  { create }: { create: boolean },
  work: (log: PostgresLog) => Promise<void>,
): Promise<void> {
  const { createPool, openPostgresLog } = await import('@goethe/postgres')
  const pool = await createPool(place.url)
  let log: PostgresLog | undefined
  try {
    // The log itself would try a wrong address again and again, for half a minute.
    const state = await databaseState(place, { pool })
    if (!create) existingLog(place, state)
    log = await openPostgresLog(pool, {
      schema: place.schema,
      // A newer command on an operator's machine must not upgrade the application's schema in passing.
      createSchema: create && state.log === undefined,
      ...toolOptions,
    })
    log.on('error', (error) => void notes.line(messageOf(error)).catch(() => undefined))
    await work(log)
  } catch (error) {
    throw withAdvice(error)
  } finally {
    await log?.close()
    await pool.end()
  }
}

/** Asks the database once, and changes nothing. */
export async function databaseState(
  { url, schema }: PostgresPlace,
  { pool, audit }: { pool?: PostgresPool; audit?: boolean } = {},
): Promise<DatabaseState> {
  const { inspectDatabase } = await import('@goethe/postgres')
  return await inspectDatabase(pool ?? url, { schema, timeoutMs: responseTimeoutMs, audit }).catch(
    (error: unknown) => {
      throw withAdvice(error)
    },
  )
}

/** Creates the log, or upgrades it. */
export async function upgradedSchema({ url, schema }: PostgresPlace): Promise<SchemaUpgrade> {
  const { upgradeSchema } = await import('@goethe/postgres')
  return await upgradeSchema(url, { schema }).catch((error: unknown) => {
    throw withAdvice(error, upgradeAdvices)
  })
}

/** Throws if the schema has no log. */
export function existingLog({ schema }: PostgresPlace, { log }: DatabaseState): LogState {
  if (log !== undefined) return log
  throw new Failure(`The database has no log in the schema '${schema}'`, {
    advice:
      'Name another schema with --postgres-schema, or create the log with `goethe postgres schema --apply`',
    exitCode: exitCode.notFound,
  })
}

function withAdvice(error: unknown, byCode: typeof advices = advices): unknown {
  const usual = isGoetheError(error) ? byCode[error.code] : undefined
  if (usual === undefined) return error
  // With `hasAdvice`, the message names the remedy already.
  const advice = isGoetheError(error) && error.details.hasAdvice ? {} : { advice: usual }
  return new Failure(messageOf(error), { ...advice, exitCode: exitCodeOf(error), cause: error })
}
