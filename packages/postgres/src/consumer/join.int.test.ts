import { describe, expect, test } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf } from '../../tests-support/workers.js'

describe.skipIf(!hasPostgres)("a consumer from 'end' whose start is slow", () => {
  const database = useDatabase()

  test('delays no append, and gets the event of that append', async () => {
    const pool = faultyPool(database.pool)
    const log = await database.open({ holdScheduled: true }, pool)
    await log.append('mails', 'before')
    pool.intercept = async (text, run) => {
      if (text.includes('.change(')) await appended
      return run()
    }
    await using consumer = log.consumer('mails', 'mailer', { from: 'end' })
    const first = nextOf(consumer)
    const appended = log.append('mails', 'during')
    await expect.poll(() => log.cursors()).toHaveLength(1)
    await log.append('mails', 'after')
    expect((await first).event.text()).toBe('during')
  })
})
