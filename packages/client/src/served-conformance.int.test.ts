/** The suite through `serve` and `createHandler`. Each case starts a whole server, so CI runs a sample. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { EventLog, type EventLogApi, type EventLogOptions } from '@goethe/core'
import { type OpenOptions, type OpenedLog, eventLogConformance } from '@goethe/core/conformance'
import { openPostgresLog } from '@goethe/postgres'
import { MemoryLevel } from 'memory-level'
import { describe, it } from 'vitest'
import { runsAll } from '../../core/tests-support/all-tests.js'
import { sampleOf } from '../../core/tests-support/samples.js'
import { steadyClock } from '../../core/tests-support/steady-clock.js'
import { withTracing } from '../../extensions/src/opentelemetry/with-tracing.js'
import { withSchemas } from '../../extensions/src/schemas/with-schemas.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { ReusedSchemas } from '../../postgres/tests-support/reused-schemas.js'
import { useBareDatabase } from '../../postgres/tests-support/test-database.js'
import type { ServableLog } from '../../server/src/given-log.js'
import { serve } from '../../server/src/serve.js'
import { mount } from '../../server/tests-support/mounted.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

interface Place {
  open(options: OpenOptions): Promise<ServableLog>
  remove?(): Promise<void>
}

const ways = {
  async serve(log: ServableLog) {
    const server = await serve(log, {
      http: { port: 0 },
      grpc: { port: 0 },
      log: { level: 'silent' },
    })
    const address = `goethe://127.0.0.1:${server.addresses.grpc.port}`
    return { server, client: connect(address, { clock: steadyClock() }) }
  },
  async createHandler(log: ServableLog) {
    const server = await mount(log)
    return { server, client: connectWeb(server.url, { clock: steadyClock() }) }
  },
  async 'fetch, with wrappers'(log: ServableLog) {
    const server = await mount(withSchemas(withTracing(log), {}))
    const fetch: typeof globalThis.fetch = async (url, init) => {
      // A socket would take a turn too. Without one, a case that polls the log would starve all timers.
      await nextTurn()
      return server.handler.fetch(new Request(url, init))
    }
    return { server, client: connectWeb(server.url, { fetch, clock: steadyClock() }) }
  },
}

type WayName = keyof typeof ways

/** CI samples one way for each store. It leaves out `fetch`, which has the same routes as `createHandler`. */
function conformsOn(store: string, wayOfCi: WayName, newPlace: () => Place): void {
  describe.each(runsAll ? (Object.keys(ways) as WayName[]) : [wayOfCi])('through %s', (name) => {
    async function open(place: Place, options: OpenOptions): Promise<OpenedLog> {
      const log = await place.open(options)
      const { server, client } = await ways[name](log)
      const stop = async (): Promise<void> => {
        await server[Symbol.asyncDispose]()
        await log.close()
      }
      return {
        log: client as EventLogApi,
        reopen: (next) => stop().then(() => open(place, next)),
        remove: () => stop().then(place.remove),
      }
    }
    eventLogConformance({
      name,
      ...sampleOf(`${store} ${name}`, { describe, it }),
      traits: ['clock', 'reopen'],
      lacks: name === 'serve' ? [] : ['verify', 'transfer'],
      open: (options) => open(newPlace(), options),
    })
  })
}

describe('a log in memory', () => {
  conformsOn('memory', 'serve', () => {
    const level = new MemoryLevel()
    return { open: (options) => EventLog.open(level, options as EventLogOptions) }
  })
})

describe.skipIf(!hasPostgres)('a log in PostgreSQL', () => {
  const database = useBareDatabase()
  const schemas = new ReusedSchemas()
  conformsOn('PostgreSQL', 'createHandler', () => {
    const schema = schemas.take()
    return {
      open: ({ clock, retentionIntervalMs, eventBytesMax, index = {} }) =>
        openPostgresLog(database.pool, {
          schema,
          pollIntervalMs: 10,
          clock,
          retentionIntervalMs,
          eventBytesMax,
          index,
        }),
      remove: () => schemas.giveBack(database.pool, schema),
    }
  })
})
