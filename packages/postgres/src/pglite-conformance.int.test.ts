import { PGlite } from '@electric-sql/pglite'
import { afterAll, beforeAll, describe } from 'vitest'
import { withoutLongCases } from '../../core/tests-support/heavy-cases.js'
import { postgresConformance } from '../tests-support/conformance.js'
import type { PostgresPool } from './index.js'
import { pglitePool } from './pglite/pglite-pool.js'

/** An export occupies one connection until it ends. */
const needsTwoConnections = 'an export that is written to while it runs is of one moment'

describe('PGlite', () => {
  let database: PGlite
  let pool: PostgresPool
  beforeAll(async () => {
    database = await PGlite.create()
    pool = pglitePool(database)
  })
  afterAll(() => database.close())
  postgresConformance(
    'with one connection',
    () => pool,
    (declare) =>
      withoutLongCases((title, body) => title === needsTwoConnections || declare(title, body)),
  )
})
