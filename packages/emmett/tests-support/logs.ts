import { connect } from '@goethe/client'
import type { EventLogApi } from '@goethe/core'
import { TestServer, memoryLog } from '../../client/tests-support/test-server.js'
import { openPostgresLog } from '../../postgres/src/index.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'

interface OpenedLog extends AsyncDisposable {
  readonly log: EventLogApi
}

/** The kinds of logs on which an event store must do the same. */
export const logs: Readonly<Record<string, () => Promise<OpenedLog>>> = {
  'an embedded log': async () => {
    const log = await memoryLog()
    return { log, [Symbol.asyncDispose]: () => log.close() }
  },
  'the log of a server': async () => {
    const stored = await memoryLog()
    const server = await TestServer.start(stored)
    const log = connect(server.address)
    return {
      log,
      async [Symbol.asyncDispose]() {
        await log.close()
        await server.stop(0)
        await stored.close()
      },
    }
  },
}

/** Adds a log in PostgreSQL, if that is installed. The tests of the calling file share one server. */
export function useLogs(): typeof logs {
  if (!hasPostgres) return logs
  const database = useDatabase()
  return {
    ...logs,
    'a log in PostgreSQL': async () => {
      const schema = await database.unusedSchema()
      const log = await openPostgresLog(database.server.address, { schema })
      return { log: log as unknown as EventLogApi, [Symbol.asyncDispose]: () => log.close() }
    },
  }
}
