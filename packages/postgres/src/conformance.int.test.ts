import { describe } from 'vitest'
import { postgresConformance } from '../tests-support/conformance.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { useDatabase } from '../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('PostgreSQL', () => {
  const database = useDatabase()
  postgresConformance('directly', () => database.pool)
})
