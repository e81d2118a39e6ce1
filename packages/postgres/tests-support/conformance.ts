/** Runs core's conformance suite on a pool. */
import {
  type OpenOptions,
  type OpenedLog,
  type TestFunctions,
  eventLogConformance,
} from '@goethe/core/conformance'
import { describe, it } from 'vitest'
import { type PostgresPool, openPostgresLog } from '../src/index.js'
import { ReusedSchemas } from './reused-schemas.js'

export function postgresConformance(
  name: string,
  pool: () => PostgresPool,
  functions: TestFunctions = { describe, it },
): void {
  const schemas = new ReusedSchemas()
  const open = async (schema: string, options: OpenOptions): Promise<OpenedLog> => {
    const { clock, eventBytesMax, index = {}, retentionIntervalMs } = options
    const log = await openPostgresLog(pool(), {
      schema,
      clock,
      eventBytesMax,
      index,
      retentionIntervalMs,
    })
    return {
      log,
      reopen: (next) => open(schema, next),
      remove: () => schemas.giveBack(pool(), schema),
    }
  }
  eventLogConformance({
    name,
    ...functions,
    open: (options) => open(schemas.take(), options),
    traits: ['clock', 'reopen', 'inProcess'],
  })
}
