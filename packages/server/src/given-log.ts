/** Prepares a server for a log that the application has opened, and that it will close. */
import { ArgumentError, type EventLog } from '@goethe/core'
import {
  type EngineFacts,
  type ServedLayer,
  engineFactsOf,
  servedLayerKey,
} from '@goethe/core/internal/api'
import { checkAwaited } from '@goethe/core/internal/arguments'
import type { PostgresLog } from '@goethe/postgres'
import { framingBytes } from './config/config-check.js'
import type { Config } from './config/config.js'
import { type ServeSettings, readServeSettings } from './config/serve-settings.js'
import { createLogger } from './observe/log-writer.js'
import type { Mount } from './server-context.js'
import type { PartDependencies } from './server-parts.js'
import { givenLevelStore } from './store/given-level-store.js'
import type { ServedLog } from './store/served-log.js'

/** A log on any store or in PostgreSQL. */
export type ServableLog = EventLog | PostgresLog

/** What `withSchemas` or `withTracing` returns for a `ServableLog`. Schemas change the types of its other methods. */
export type WrappedLog = Pick<ServableLog, 'id' | 'status' | 'close'>

type Layer = ServedLayer<ServedLog>

/** @internal Returns the configuration and the dependencies with which a server starts around the given log. */
export function prepare(
  given: ServableLog | WrappedLog,
  settings: ServeSettings,
  mount?: Mount,
): { config: Config; dependencies: PartDependencies } {
  const { log, engine, clock, eventBytesMax } = checkServable(given as ServableLog)
  const wrap = wrappersOf(given, log)
  const isMounted = mount !== undefined
  const read = readServeSettings(settings, isMounted)
  const bucket = (log as EventLog).bucket?.status()
  // The services look these facts of the log up in the settings.
  const config: Config = {
    ...read,
    data: '',
    eventBytesMax: Math.min(eventBytesMax, read.limits.messageBytesMax - framingBytes),
    bucket: { ...read.bucket, url: bucket?.url, replica: bucket?.role === 'replica' },
  }
  const openStore: PartDependencies['openStore'] = async (parts) => {
    if (engine === 'level') return givenLevelStore(log as EventLog, parts)
    const { postgresStore } = await import('./postgres/postgres-store.js')
    return postgresStore(log as PostgresLog, parts, { isMounted })
  }
  return {
    config,
    dependencies: { clock, logger: createLogger(config.log), openStore, mount, wrap },
  }
}

/** Returns a function that puts the application's wrappers around the log of callers, in the same order. */
function wrappersOf(given: object, plain: object): Layer['wrap'] {
  if (given === plain) return (log) => log
  const layer = Reflect.get(given, servedLayerKey) as Layer | undefined
  if (layer?.wrapper !== given) {
    throw new ArgumentError(
      'A server can apply only withSchemas() and withTracing() to its callers, and this log has another wrapper. ' +
        'Pass the log that you have wrapped',
    )
  }
  const wrapInner = wrappersOf(layer.inner, plain)
  return (log) => layer.wrap(wrapInner(log))
}

function checkServable(log: ServableLog): EngineFacts {
  checkAwaited(log)
  const facts = engineFactsOf(log)
  if (facts !== undefined) return facts
  if (typeof log?.append !== 'function') {
    throw new ArgumentError(
      `A server needs the log that openLog(), EventLog.open() or openPostgresLog() returns; got ${typeof log}`,
    )
  }
  throw new ArgumentError(
    'isOwner' in log
      ? "A server cannot serve a shared log, whose owner may change. Open it without 'shared', and let the other processes " +
          'connect() to serve(log). `goethe open` shows the console of a shared log'
      : 'A server cannot serve a client. Use the API and the console of the server to which it connects',
  )
}
