/** Runs the same tests against a server on a directory and a server on PostgreSQL. */
import { describe } from 'vitest'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { type LimitedServer, startLimitedServer } from './limited-server.js'
import { type TestServer, type TestServerOptions, startTestServer } from './test-server.js'

export interface TestStore {
  readonly isPostgres: boolean
  /** These two start a server with a new log. */
  startTestServer(options?: TestServerOptions): Promise<TestServer>
  startLimitedServer(options?: TestServerOptions): Promise<LimitedServer>
  /** Starts a server on the log of one that has stopped. */
  startNextServer(stopped: TestServer): Promise<TestServer>
}

const startNextServer = ({ flags }: TestServer): Promise<TestServer> => startTestServer({ flags })

export function onEachStore(declareTests: (store: TestStore) => void): void {
  describe('on a directory', () => {
    declareTests({ isPostgres: false, startTestServer, startLimitedServer, startNextServer })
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
      startNextServer,
    })
  })
}
