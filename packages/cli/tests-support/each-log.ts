import { join } from 'node:path'
// The owner of a shared directory would load this within the deadline of a call.
import '@goethe/server'
import { openSharedLog } from '@goethe/shared'
import { beforeEach, describe, onTestFinished } from 'vitest'
import { TestServer, memoryLog } from '../../client/tests-support/test-server.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'

/** Defines tests for each kind of log. Before each test, `onPlace` gets the options that name a new one. */
export function describeEachLog(
  folderOf: () => string,
  onPlace: (options: string[]) => void,
  defineTests: () => void,
): void {
  describe('in a directory', () => {
    beforeEach(() => onPlace(['--data', join(folderOf(), 'log')]))
    defineTests()
  })

  describe('in a shared directory', () => {
    beforeEach(async () => {
      const directory = join(folderOf(), 'log')
      const log = await openSharedLog(directory, { durability: 'os' })
      onPlace(['--data', directory])
      return () => log.close()
    })
    defineTests()
  })

  describe('on a server', () => {
    beforeEach(async () => {
      const log = await memoryLog()
      const server = await TestServer.start(log)
      onPlace(['--server', server.address])
      onTestFinished(() => server.stop().then(() => log.close()))
    })
    defineTests()
  })

  describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
    const database = useDatabase()
    beforeEach(async () => {
      const schema = await database.unusedSchema()
      onPlace(['--postgres', database.server.address, '--postgres-schema', schema])
    })
    defineTests()
  })
}
