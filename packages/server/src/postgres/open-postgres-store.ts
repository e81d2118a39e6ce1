/** Opens the log of a server in PostgreSQL. */
import type { EventLog } from '@goethe/core'
import { inTime } from '@goethe/core/internal/api'
import {
  type PostgresLog,
  type PostgresLogOptions,
  type PostgresPool,
  createPool,
  openPostgresLog,
  shownAddress,
} from '@goethe/postgres'
import type { Logger } from '../observe/log-writer.js'
import { logConsumers } from '../store/log-consumers.js'
import type { LogStore } from '../store/log-store.js'
import type { StoreParts } from '../store/store-parts.js'
import { postgresStore } from './postgres-store.js'
import { withLoginsAsOutages } from './refused-logins.js'

export interface PostgresParts extends StoreParts {
  readonly postgresOptions?: Pick<PostgresLogOptions, 'clock' | 'retentionIntervalMs'> | undefined
  /** Replaces the pools that the server would open, and stays open. */
  readonly postgresPool?: PostgresPool | undefined
}

/** Shorter than the 30 seconds of a client, so that it hears the reason, and has time to try another server. */
const callDeadlineMs = 20_000

export async function openPostgresStore(parts: PostgresParts): Promise<LogStore> {
  const { config, logger } = parts
  const { url, schema } = config.postgres
  const address = shownAddress(url!)
  logger.info({ address, schema }, 'Goethe connects to PostgreSQL')
  const { log, close } = await openLog(parts)
  // The checks have their own connection, because a busy pool is no outage.
  const checkPool = await openPool(parts, 1)
  return postgresStore(log, parts, { own: { address, checkPool, close } })
}

async function openLog(
  parts: PostgresParts,
): Promise<{ log: PostgresLog; close: LogStore['close'] }> {
  const { config, clock, logger, steps, postgresOptions } = parts
  const { index, eventBytesMax, holdScheduled } = config
  const { schema, createSchema, pollIntervalMs, poolSize } = config.postgres
  const pool = withLoginsAsOutages(await openPool(parts, poolSize), logger)
  const log = await openPostgresLog(pool, {
    schema,
    createSchema,
    pollIntervalMs,
    index,
    eventBytesMax,
    holdScheduled,
    deadlineMs: callDeadlineMs,
    ...postgresOptions,
  })
  steps.done('database log', async () => void log.close())
  logEvents(log, logger)
  // During an outage, the running calls would keep the server beyond its deadline.
  const close = (deadlineMs: number): Promise<void> => inTime(clock, deadlineMs, log.close())
  return { log, close }
}

async function openPool(
  { config, steps, postgresPool }: PostgresParts,
  connectionsMax: number,
): Promise<PostgresPool> {
  if (postgresPool !== undefined) return postgresPool
  const pool = await createPool(config.postgres.url!, { connectionsMax })
  // The end of a pool would wait for a database that does not answer.
  steps.done('connections', async () => void pool.end())
  return pool
}

function logEvents(log: PostgresLog, logger: Logger): void {
  // It emits the same events as a log in a directory, except that its consumers are never full.
  logConsumers(log as unknown as EventLog, logger)
  log.on('error', ({ code, message }) => {
    logger.warn({ code, cause: message }, 'Work in the background has failed, and will be retried')
  })
  log.on('retentionHeld', (held) => {
    logger.warn(
      held,
      "The database's clock jumped ahead. Retention by age ignores the jump for a day",
    )
  })
}
