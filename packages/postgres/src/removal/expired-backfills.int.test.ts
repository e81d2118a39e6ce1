import { silenceWarnings } from '@goethe/core/internal/warnings'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, onTestFinished, test } from 'vitest'
import { printedBy } from '../../../core/conformance/printed-warnings.js'
import { hasReleasedEngine, released } from '../../tests-support/released-engine.js'
import { releasedSchemaSql } from '../../tests-support/released-schema.js'
import { useBareDatabase } from '../../tests-support/test-database.js'
import { type PostgresLog, openPostgresLog, upgradeSchema } from '../index.js'

const dayMs = 86_400_000

describe.skipIf(!hasReleasedEngine)('a backfill that the last release has stored', () => {
  const database = useBareDatabase()

  test('stays for a day from the last run of that release, also after a rollback', async () => {
    onTestFinished(silenceWarnings('GOETHE_OLD_SCHEMA'))
    const [schema, clock] = [database.newSchema(), manualClock()]
    await database.pool.query(releasedSchemaSql(schema))
    const options = { schema, clock, createSchema: false, retentionIntervalMs: 20 * dayMs }
    await using old = await released.openPostgresLog(database.pool, options)
    for (const topic of ['scans', 'behind', 'delayed'])
      await old.setRetention(topic, { ageMs: 30 * dayMs })
    await old.append('behind', 'live')
    for (const time of ['2019-05-03', undefined]) await old.append('scans', 'a', { time })
    const countAfter = async (ms: number, log: PostgresLog): Promise<number> => {
      clock.advance(ms)
      await log.enforceRetention()
      return (await log.describe('scans')).count
    }
    {
      await using early = await openPostgresLog(database.pool, options)
      expect([await countAfter(0, early), await countAfter(2 * dayMs, early)]).toEqual([2, 2])
    }
    await old.append('behind', 'late', { time: '2025-12-25' })
    await old.append('delayed', 'late', { time: '-5s' })
    await upgradeSchema(database.pool, { schema })
    expect([await countAfter(0, old), await countAfter(2 * dayMs, old)]).toEqual([2, 2])
    await using log = await openPostgresLog(database.pool, options)
    const printed = await printedBy(async () => {
      expect([await countAfter(0, log), await countAfter(dayMs - 1, log)]).toEqual([2, 2])
    })
    expect((await log.describe('scans')).earliestTime).toEqual(new Date('2019-05-03'))
    expect(printed).toEqual(['GOETHE_EXPIRED_BACKFILL', 'GOETHE_EXPIRED_BACKFILL'])
    expect([await countAfter(2, old), await countAfter(0, log)]).toEqual([2, 2])
    expect([await countAfter(dayMs - 1, log), await countAfter(2, log)]).toEqual([2, 1])
    expect((await log.describe('scans')).trimmedThrough).toEqual(new Date('2019-05-03'))
  })

  test('is named by a short program, which runs retention only when it closes', async () => {
    const [schema, clock] = [database.newSchema(), manualClock()]
    await database.pool.query(releasedSchemaSql(schema))
    const options = { schema, clock, createSchema: false }
    {
      await using old = await released.openPostgresLog(database.pool, options)
      await old.setRetention('scans', { ageMs: 30 * dayMs })
      await old.append('scans', 'a', { time: '2019-05-03' })
    }
    await upgradeSchema(database.pool, { schema })
    clock.advance(3_600_000)
    const printed = await printedBy(async () => {
      await using log = await openPostgresLog(database.pool, options)
      await log.append('other', 'event')
    })
    expect(printed).toEqual(['GOETHE_EXPIRED_BACKFILL'])
  })
})
