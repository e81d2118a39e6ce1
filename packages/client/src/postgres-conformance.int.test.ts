/** Two servers on one database must look like one log, although each request reaches the other server. */
import { Readable } from 'node:stream'
import { type EventLogApi, runBatches, systemClock } from '@goethe/core'
import {
  type OpenOptions,
  type OpenedLog,
  type TestFunctions,
  eventLogConformance,
} from '@goethe/core/conformance'
import { manualClock } from '@goethe/core/testing'
import { afterAll, describe, expect, it } from 'vitest'
import { sampleOf } from '../../core/tests-support/samples.js'
import { steadyClock } from '../../core/tests-support/steady-clock.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { ReusedSchemas } from '../../postgres/tests-support/reused-schemas.js'
import { useBareDatabase } from '../../postgres/tests-support/test-database.js'
import { defaultConfig } from '../../server/src/config/read-config.js'
import { startGrpc } from '../../server/src/grpc/grpc-server.js'
import { startHttp } from '../../server/src/http/http-server.js'
import { createLogger } from '../../server/src/observe/log-writer.js'
import { openPostgresStore } from '../../server/src/postgres/open-postgres-store.js'
import { type PartDependencies, startParts } from '../../server/src/server-parts.js'
import { StepStack } from '../../server/src/step-stack.js'
import { grpcProxy, httpProxy } from '../../server/tests-support/alternating-proxy.js'
import { ReusedListeners } from '../../server/tests-support/reused-listeners.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const transports = {
  gRPC: { listeners: new ReusedListeners(startGrpc), proxy: grpcProxy, connect, lacks: [] },
  HTTP: {
    listeners: new ReusedListeners(startHttp),
    proxy: httpProxy,
    connect: connectWeb,
    lacks: ['verify', 'transfer'],
  },
} as const

type Transport = (typeof transports)[keyof typeof transports]

/** One case expects the first call to win, but two servers share no order of calls. A test below replaces it. */
function withoutImportRace(declare: TestFunctions['it']): TestFunctions['it'] {
  return (title, body) => title !== 'two imports at a time are refused' && declare(title, body)
}

describe.skipIf(!hasPostgres)('two servers on PostgreSQL', () => {
  const database = useBareDatabase()
  const schemas = new ReusedSchemas()
  const logger = createLogger({ level: 'silent', format: 'json' })

  async function open(
    transport: Transport,
    schema: string,
    options: OpenOptions,
  ): Promise<OpenedLog> {
    const { clock, retentionIntervalMs, eventBytesMax, index } = options
    const config = defaultConfig({
      postgres: database.server.address,
      postgresSchema: schema,
      postgresPollIntervalMs: 10,
      indexInterval: index?.interval,
      eventBytesMax,
      grpcPort: 0,
      httpPort: 0,
    })
    const dependencies: PartDependencies = {
      clock: clock ?? systemClock(),
      logger,
      openStore: (parts) =>
        openPostgresStore({
          ...parts,
          // A new connection would compile the functions of the schema again.
          postgresPool: database.pool,
          postgresOptions: { clock, retentionIntervalMs },
        }),
    }
    const steps = new StepStack(logger)
    const ports: number[] = []
    while (ports.length < 2) {
      const { context } = await startParts(config, dependencies, steps)
      ports.push(await transport.listeners.serve(context))
    }
    const proxy = await transport.proxy(ports)
    steps.done('proxy', async () => proxy[Symbol.asyncDispose]())
    return {
      log: transport.connect(proxy.address, { clock: steadyClock() }) as EventLogApi,
      reopen: (next) => steps.undo(1000).then(() => open(transport, schema, next)),
      remove: () => steps.undo(1000).then(() => schemas.giveBack(database.pool, schema)),
    }
  }

  it('two imports at different servers store each event once', async ({ onTestFinished }) => {
    const from = await open(transports.gRPC, schemas.take(), { clock: manualClock() })
    onTestFinished(() => from.log.close().then(from.remove))
    const to = await open(transports.gRPC, schemas.take(), { clock: manualClock() })
    onTestFinished(() => to.log.close().then(to.remove))
    await from.log.append('orders', ['Faust', 'Egmont'])
    const chunks: Uint8Array[] = []
    await from.log.exportTo(new WritableStream({ write: (chunk) => void chunks.push(chunk) }))

    const imports = [1, 2].map(() => to.log.importFrom(Readable.from(chunks)))
    const outcomes = await Promise.allSettled(imports)
    expect(outcomes.map(({ status }) => status)).toContain('fulfilled')
    await to.log.append('orders', 'Stella')
    const events = await to.log.read('orders').toArray()
    expect(events.map((event) => event.text())).toEqual(['Faust', 'Egmont', 'Stella'])
  })

  it('a batch over HTTP has several last attempts', async ({ onTestFinished }) => {
    const { log, remove } = await open(transports.HTTP, schemas.take(), { clock: manualClock() })
    onTestFinished(() => log.close().then(remove))
    await log.append('orders', ['Faust', 'Egmont', 'Stella'])
    const worker = log.consumer('orders', 'billing', { maxAttempts: 1, deadLetter: 'failed' })
    const sizes: number[] = []
    const running = runBatches(worker, (events) => sizes.push(events.length))
    await worker.idle()
    await worker.close()
    await running
    expect(sizes).toEqual([3])
  })

  const all = { describe, it: withoutImportRace(it) }
  for (const [name, transport] of Object.entries(transports)) {
    afterAll(() => transport.listeners.stop())
    eventLogConformance({
      name: `over ${name}`,
      // The engine and each transport run all cases elsewhere.
      ...sampleOf(name, all),
      traits: ['clock', 'reopen'],
      lacks: transport.lacks,
      open: (options) => open(transport, schemas.take(), options),
    })
  }
})
