/** Prepares a server for a log that the application has opened, and that it will close. */
import { ArgumentError, type EventLog } from '@goethe/core'
import { type EngineFacts, checkAwaited, engineFactsOf } from '@goethe/core/internal'
import type { PostgresLog } from '@goethe/postgres'
import { framingBytes } from './config/config-check.js'
import type { Config } from './config/config.js'
import { type ServeSettings, readServeSettings } from './config/serve-settings.js'
import { createLogger } from './observe/log-writer.js'
import type { Mount } from './server-context.js'
import type { PartDependencies } from './server-parts.js'
import { givenLevelStore } from './store/given-level-store.js'

/** A log on any store or in PostgreSQL, without wrappers such as `withSchemas`. */
export type ServableLog = EventLog | PostgresLog

/** @internal */
export function prepare(
  log: ServableLog,
  settings: ServeSettings,
  mount?: Mount,
): { config: Config; dependencies: PartDependencies } {
  const { engine, clock, eventBytesMax } = checkServable(log)
  const isMounted = mount !== undefined
  const read = readServeSettings(settings, isMounted)
  const bucket = (log as EventLog).bucket?.status()
  // The services look these facts of the log up in the settings.
  const config: Config = {
    ...read,
    data: '',
    eventBytesMax: Math.min(eventBytesMax, read.limits.messageBytesMax - framingBytes),
    bucket: { ...read.bucket!, url: bucket?.url, replica: bucket?.role === 'replica' },
  }
  const openStore: PartDependencies['openStore'] = async (parts) => {
    if (engine === 'level') return givenLevelStore(log as EventLog, parts)
    const { postgresStore } = await import('./postgres/postgres-store.js')
    return postgresStore(log as PostgresLog, parts, { isMounted })
  }
  return { config, dependencies: { clock, logger: createLogger(config.log), openStore, mount } }
}

function checkServable(log: ServableLog): EngineFacts {
  checkAwaited(log)
  const facts = engineFactsOf(log)
  if (facts !== undefined && facts.log === log) return facts
  if (typeof log?.append !== 'function') {
    throw new ArgumentError(
      `A server needs the log that openLog(), EventLog.open() or openPostgresLog() returns; got ${typeof log}`,
    )
  }
  if (facts !== undefined) {
    throw new ArgumentError(
      'A server cannot apply withSchemas() or withTracing() to its callers. Pass the log that you have wrapped, and ' +
        "grant the permission 'append' only to callers whose events need no check",
    )
  }
  throw new ArgumentError(
    'isOwner' in log
      ? "A server cannot serve a shared log, whose owner may change. Open it without 'shared', and let the other processes " +
          'connect() to serve(log). `goethe open` shows the console of a shared log'
      : 'A server cannot serve a client. Use the API and the console of the server to which it connects',
  )
}
