/** Makes an open log in PostgreSQL a store. */
import { GoetheError } from '@goethe/core'
import { type PostgresLog, type PostgresPool, inspectDatabase } from '@goethe/postgres'
import { ServerAccess } from '@goethe/postgres/served'
import type { Identity } from '../identity.js'
import { isOperator } from '../grants.js'
import type { DatabaseStatus } from '../served-database.js'
import type { LogStore } from '../store/log-store.js'
import type { StoreParts } from '../store/store-parts.js'
import { databaseChecks } from './database-checks.js'
import { observeDatabase } from './database-metrics.js'
import { DatabaseWatch, type Inspected } from './database-watch.js'
import { ServedPostgresLog } from './served-postgres-log.js'
import { StoredPolledWorkers } from './stored-polled-workers.js'
import { serveStoredStream } from './stored-stream.js'

interface PostgresStoreOptions {
  /** Set if the server has opened the log. Otherwise the log and its pool belong to the application. */
  readonly own?: {
    readonly address: string
    readonly checkPool: PostgresPool
    readonly close: LogStore['close']
  }
  /** A mounted handler serves within the application's HTTP server. It asks the database only for its requests. */
  readonly isMounted?: boolean
}

export async function postgresStore(
  log: PostgresLog,
  { clock, logger, metrics, steps }: StoreParts,
  { own, isMounted = false }: PostgresStoreOptions,
): Promise<LogStore> {
  const access = new ServerAccess(log)
  const { schema, pool } = access.database
  const { address = "the application's pool", checkPool = pool } = own ?? {}
  const location = { address, schema }
  const inspect = (): Promise<Inspected> => inspectLog(checkPool, schema, log.id)
  const served = new ServedPostgresLog({
    log,
    access,
    first: { ...(await log.status()), ...(await access.progress()) },
    refusal: () => store.refusal,
    isWritable: () => store.state.type === 'open',
  })
  const stopCounting = access.onStored((commit) => {
    served.count(commit)
    metrics.commit(commit)
  })
  steps.done('count of commits', async () => stopCounting())
  // All servers of the log share this secret for their tickets. A mounted handler takes no tickets.
  const secret = isMounted ? undefined : await access.secret()
  // The application's pool may be busy, which must not fail its start.
  const first = await inspectLog(checkPool, schema, log.id, {
    timeoutMs: access.database.deadlineMs,
  })
  const watch = new DatabaseWatch(first, { clock, logger, inspect })
  const refresh = async (): Promise<void> => {
    if (isMounted) await watch.check()
    await watch.whileUsable(() => served.confirm())
  }
  if (!isMounted) watch.repeat(() => void refresh())
  if (own !== undefined && !watch.last.fsync && !watch.last.isNeon)
    logger.warn('PostgreSQL runs with fsync off, so a power cut can damage the log')
  const statusFor = (caller?: Identity): DatabaseStatus =>
    statusOf(watch, caller !== undefined && isOperator(caller) ? location : undefined)
  observeDatabase(metrics.registry, statusFor)
  let isClosed = false
  const detach = (): void => {
    isClosed = true
    watch.stop()
    log.off('close', detach)
  }
  log.on('close', detach)
  const store: LogStore = {
    log: served,
    database: {
      secret,
      refresh,
      statusFor,
      examine: databaseChecks(location, () =>
        inspectLog(checkPool, schema, log.id, { audit: true }),
      ),
      polledWorkers: new StoredPolledWorkers(access.workers, clock),
      serveWorker: (stream) => serveStoredStream(stream, access.workers, clock),
    },
    get state() {
      return isClosed ? ({ type: 'closed' } as const) : watch.state
    },
    get refusal() {
      // A check on the application's pool also fails if that is only busy.
      return own && watch.refusal
    },
    get isReadable() {
      return !isClosed
    },
    async close(deadlineMs) {
      detach()
      await own?.close(deadlineMs)
    },
  }
  return store
}

/** Rejects if the schema no longer has the log with this id. */
async function inspectLog(
  pool: PostgresPool,
  schema: string,
  id: string,
  { audit = false, timeoutMs = 3000 } = {},
): Promise<Inspected> {
  const { log, ...database } = await inspectDatabase(pool, { schema, timeoutMs, audit })
  if (log?.id === id) return { log, ...database }
  const message = `Schema '${schema}' no longer has the log that the server has opened; restart the server`
  throw new GoetheError('GOETHE_INVALID_STORE', message)
}

/** Only operators get the `location`, and with it the version of PostgreSQL. */
function statusOf(
  { isReachable, last }: DatabaseWatch,
  location: { address: string; schema: string } | undefined,
): DatabaseStatus {
  const { serverVersion, roundTripMs, synchronousCommit, hasSynchronousStandbys } = last
  const { schemaVersion, lockWaiters, lockWaitMs } = last.log
  return {
    isReachable,
    ...(location ? { ...location, serverVersion } : { address: '', schema: '', serverVersion: '' }),
    schemaVersion,
    roundTripMs,
    synchronousCommit,
    hasSynchronousStandbys,
    lockWaiters,
    lockWaitMs,
  }
}
