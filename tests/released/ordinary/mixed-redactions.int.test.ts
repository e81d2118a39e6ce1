/** The last release cannot redact a period, and must not redact more instead. */
import type { EventLogApi } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, expect, onTestFinished, test } from 'vitest'
import { hasReleasedEngine } from '../../../packages/postgres/tests-support/released-engine.js'
import { releasedSchemaSql } from '../../../packages/postgres/tests-support/released-schema.js'
import { useBareDatabase } from '../../../packages/postgres/tests-support/test-database.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { Logs } from './logs.js'
import { loadLastRelease, today } from './versions.js'

async function assertRefusals(log: Pick<EventLogApi, 'append' | 'redact' | 'seek'>): Promise<void> {
  const match = { tags: ['device:1'] }
  await log.append('readings', { payload: 'kept', ...match })
  for (const options of [{ match, until: '2020-01-01' }, { since: '2020-01-01' }]) {
    const call = log.redact('readings', { reason: 'faulty', keepTags: [], ...options })
    await expect(call).rejects.toMatchObject({ code: 'GOETHE_FORMAT' })
  }
  expect((await log.seek('readings', 1))?.text()).toBe('kept')
}

test.skipIf(!hasLastRelease()).each(['grpc', 'http'] as const)(
  'a server of the last release refuses the redaction of a period over %s',
  async (way) => {
    const { EventLog, serve } = await loadLastRelease()
    await using logs = new Logs({ ...today, EventLog, serve }, way)
    await assertRefusals(await logs.open(new MemoryLevel()))
  },
)

describe.skipIf(!hasReleasedEngine)("the last release's schema", () => {
  const database = useBareDatabase()

  test('refuses the redaction of a period', async () => {
    onTestFinished(today.silenceWarnings('GOETHE_OLD_SCHEMA'))
    const schema = database.newSchema()
    await database.pool.query(releasedSchemaSql(schema))
    await assertRefusals(await database.open({ schema, createSchema: false }))
  })
})
