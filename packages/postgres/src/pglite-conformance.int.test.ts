import { PGlite } from '@electric-sql/pglite'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { shortSampleOf } from '../../core/tests-support/samples.js'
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
  const sample = shortSampleOf('PGlite', { describe, it })
  postgresConformance('with one connection', () => pool, {
    ...sample,
    it: (title, body) => title === needsTwoConnections || sample.it(title, body),
  })
})
