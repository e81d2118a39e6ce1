import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { problemsOf } from '../../tests-support/exports.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { checkQueues, takeBrokenQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('a job that no worker finds', () => {
  const database = useDatabase()
  checkQueues(database)

  test.each([
    ['delayed', 'due_at = 1'],
    ['leased', `due_at = 1, lease = 'lost'`],
    ['ready', 'due_at = null'],
    ['ready for its retry', 'due_at = null, ready_at = 1'],
    ['under a wrong key', `due_at = null, ready_at = 9223372036854775807, limit_key = 'lost'`],
  ])('runs after the upkeep, which warns, if it is %s', async (_, change) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
    onTestFinished(() => warn.mockRestore())
    const log = await database.open()
    const { schema } = log
    await log.append('jobs', 'x')
    for await (const { nack } of log.consumer('jobs', 'worker')) {
      await nack({ delayMs: 1e6 })
      break
    }
    const consumer = log.consumer('jobs', 'worker')
    const next = consumer[Symbol.asyncIterator]().next()
    await consumer.idle()
    await database.pool.query(`update ${schema}.deliveries set ${change}`)
    await database.pool.query(`update ${schema}.cursors set wakes = wakes`)
    await database.pool.query(`update ${schema}.log set tidied_at = now() - interval '1 hour'`)
    await log.appendDue()
    expect((await next).value.event.text()).toBe('x')
    expect(await problemsOf(log)).toEqual([])
    await expect.poll(() => warn.mock.calls.join()).toMatch(/'worker' of 'jobs'.*QUEUE_REPAIRED/)
    expect(await takeBrokenQueues(database)).not.toEqual([])
    await consumer.close()
  })
})
