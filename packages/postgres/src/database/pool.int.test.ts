import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { createPool } from './pool.js'

describe.skipIf(!hasPostgres)("the log's own pool", () => {
  const database = useDatabase()

  test('keeps a connection from one upkeep to the next, but not for ever', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const pool = await createPool(database.server.address)
    onTestFinished(() => pool.end().finally(vi.useRealTimers))
    const connection = await pool.connect()
    connection.release()
    vi.advanceTimersByTime(2 * 60_000)
    expect(pool.idleCount).toBe(1)
    vi.advanceTimersByTime(10 * 60_000)
    expect(pool.idleCount).toBe(0)
  })
})
