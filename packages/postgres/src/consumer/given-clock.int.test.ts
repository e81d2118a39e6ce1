/** A clock for tests sends its time with each call, so a slow call brings an outdated time to the database. */
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf, numbers } from '../../tests-support/workers.js'

const hourMs = 3_600_000
const timeoutMs = 100 * hourMs

describe.skipIf(!hasPostgres)('a call that a later one overtakes', () => {
  const database = useDatabase()
  checkQueues(database)

  /** The ack of one worker is on its way while the clock changes, and until another worker has acknowledged. */
  async function overtake(changeClock: (clock: ReturnType<typeof manualClock>) => void) {
    const clock = manualClock()
    const pool = faultyPool(database.pool)
    const log = await database.open({ clock })
    const slowLog = await database.open({ schema: log.schema, clock }, pool)
    await log.append('jobs', numbers(3))
    const limit = { name: 'api', count: 3, perMs: 10 * hourMs }
    const options = { limit, ackTimeoutMs: timeoutMs }
    const [worker, slowWorker] = [log, slowLog].map((one) => one.consumer('jobs', 'w', options))
    await (await nextOf(worker!)).postpone({ delayMs: 10 * hourMs })
    const [fast, slow] = [await nextOf(worker!), await nextOf(slowWorker!)]
    const isHeld = new Promise<() => void>((resolve) => {
      pool.intercept = async (text, run) => {
        if (text.startsWith('call')) await new Promise<void>(resolve)
        return run()
      }
    })
    const slowAck = slow.ack()
    const release = await isHeld
    pool.intercept = (_text, run) => run()
    changeClock(clock)
    await fast.ack()
    release()
    await slowAck
    const [delayed] = (await log.describeConsumer('jobs', 'w')).delayed
    const { rows } = await database.pool.query(
      `select ((kept_until - ${log.schema}.limit_time(l, $1)) / 1e6)::int as ms from ${log.schema}.limits l`,
      [String(clock.now())],
    )
    const nowMs = Number(clock.now() / 1_000_000n)
    return { retryInMs: delayed!.nextAttemptAt.getTime() - nowMs, periodEndsInMs: rows[0].ms }
  }

  test('does not let the same time pass twice', async () => {
    const left = await overtake((clock) => clock.advance(hourMs))
    expect(left).toEqual({ retryInMs: 9 * hourMs, periodEndsInMs: 9 * hourMs })
  })

  test('lets no time pass if the clock was set back meanwhile', async () => {
    const left = await overtake((clock) => clock.set(clock.now() - BigInt(hourMs) * 1_000_000n))
    expect(left).toEqual({ retryInMs: 10 * hourMs, periodEndsInMs: 10 * hourMs })
  })
})
