import { manualClock } from '@goethe/core/testing'
import { describe, test } from 'vitest'
import {
  assertCopyIsNotApplied,
  assertEarlierLettersStay,
  assertLettersFollowAfterRollback,
  restored,
} from '../../../core/tests-support/earlier-letters.js'
import { hasReleasedEngine, released } from '../../tests-support/released-engine.js'
import { releasedSchemaSql } from '../../tests-support/released-schema.js'
import { useBareDatabase } from '../../tests-support/test-database.js'
import { openPostgresLog, upgradeSchema } from '../index.js'

describe.skipIf(!hasReleasedEngine)('the dead letters of the last release', () => {
  const database = useBareDatabase()

  test('go no sooner', async () => {
    const [schema, clock] = [database.newSchema(), manualClock()]
    await database.pool.query(releasedSchemaSql(schema))
    const options = { schema, clock, createSchema: false, retentionIntervalMs: 1e12 }
    await using old = await released.openPostgresLog(database.pool, options)
    await assertEarlierLettersStay(old, clock, async () => {
      await upgradeSchema(database.pool, { schema })
      return openPostgresLog(database.pool, options)
    })
  })

  test('are held despite a copied retention', async () => {
    const [schema, clock] = [database.newSchema(), manualClock()]
    await database.pool.query(releasedSchemaSql(schema))
    const options = { schema, clock, createSchema: false, retentionIntervalMs: 1e12 }
    await using old = await released.openPostgresLog(database.pool, options)
    await assertCopyIsNotApplied(old, clock, async () => {
      await upgradeSchema(database.pool, { schema })
      return openPostgresLog(database.pool, options)
    })
  })

  test('follow their topic after a rollback', async () => {
    const options = {
      schema: database.newSchema(),
      clock: manualClock(),
      retentionIntervalMs: 1e12,
    }
    await assertLettersFollowAfterRollback(
      () => released.openPostgresLog(database.pool, { createSchema: false, ...options }),
      options.clock,
      () => openPostgresLog(database.pool, options),
    )
  })

  test('go no sooner after a restore', async () => {
    const [schema, clock] = [database.newSchema(), manualClock()]
    await database.pool.query(releasedSchemaSql(schema))
    const options = { clock, retentionIntervalMs: 1e12 }
    await using old = await released.openPostgresLog(database.pool, {
      schema,
      createSchema: false,
      ...options,
    })
    await assertEarlierLettersStay(old, clock, async () =>
      restored(
        old,
        await openPostgresLog(database.pool, { schema: database.newSchema(), ...options }),
      ),
    )
  })
})
