import { describe } from 'vitest'
import { postgresConformance } from '../tests-support/conformance.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { checkQueues } from '../tests-support/queue-invariants.js'
import { useBareDatabase } from '../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('PostgreSQL', () => {
  const database = useBareDatabase()
  checkQueues(database)
  postgresConformance('directly', () => database.pool)
})
