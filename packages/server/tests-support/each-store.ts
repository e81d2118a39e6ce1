/** Runs the same tests against a server on a directory and a server on PostgreSQL. */
import { describe } from 'vitest'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { type LimitedServer, startLimitedServer } from './limited-server.js'
import { type TestServer, type TestServerOptions, startTestServer } from './test-server.js'

/** Each server that it starts has a new log. */
export interface TestStore {
  readonly isPostgres: boolean
  startTestServer(options?: TestServerOptions): Promise<TestServer>
  startLimitedServer(options?: TestServerOptions): Promise<LimitedServer>
}

export function onEachStore(declareTests: (store: TestStore) => void): void {
  describe('on a directory', () => {
    declareTests({ isPostgres: false, startTestServer, startLimitedServer })
  })

  describe.skipIf(!hasPostgres)('on PostgreSQL', () => {
    const database = useDatabase()
    const inDatabase = async (options: TestServerOptions = {}): Promise<TestServerOptions> => ({
      ...options,
      flags: {
        data: undefined,
        durability: undefined,
        postgres: database.server.address,
        postgresSchema: await database.unusedSchema(),
        ...options.flags,
      },
    })
    declareTests({
      isPostgres: true,
      startTestServer: async (options) => startTestServer(await inDatabase(options)),
      startLimitedServer: async (options) => startLimitedServer(await inDatabase(options)),
    })
  })
}
