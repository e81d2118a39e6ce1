import type { ConsumerApi, ConsumerOptions } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { anyMatch } from '../../../core/src/contract/consumer/open-workers.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf, numbers } from '../../tests-support/workers.js'
import { aheadKeptMs } from '../limits.js'
import { Pace } from './pace.js'
import { WorkerCalls } from './worker-calls.js'
import { Worker } from './worker.js'

describe.skipIf(!hasPostgres)('warm workers in PostgreSQL', () => {
  const database = useDatabase()
  afterEach(() => void vi.restoreAllMocks())

  /** Each worker has just finished a burst of quick jobs, so it would lease many events ahead. */
  async function afterBurst(optionsOfWorkers: ConsumerOptions[]) {
    // The program seems to take no time, however slow the machine is.
    vi.spyOn(performance, 'now').mockReturnValue(0)
    vi.spyOn(Pace.prototype, 'reset').mockReturnValue()
    vi.spyOn(Worker.prototype, 'returnAhead').mockReturnValue()
    const clock = manualClock()
    const log = await database.open({ clock, schema: 'warm' })
    const topic = crypto.randomUUID()
    const add = (count: number) =>
      log.append(
        topic,
        numbers(count).map((payload) => ({ payload, type: 'Job', tags: [`lane:${payload}`] })),
      )
    const workers = optionsOfWorkers.map((options) =>
      log.consumer(topic, 'worker', { ...anyMatch, ...options }),
    )
    for (const worker of workers) {
      await add(14)
      for (let job = 0; job < 14; job++) await (await nextOf(worker)).ack()
    }
    const calls = vi.spyOn(WorkerCalls.prototype, 'call')
    return {
      workers: workers as [ConsumerApi, ...ConsumerApi[]],
      add,
      rest: () => clock.advance(aheadKeptMs + 1),
      /** How many events each call has leased since the burst, if it has leased any. */
      counts: () =>
        calls.mock.settledResults.flatMap(({ value }) => value?.leased.length || []) as number[],
    }
  }

  test.each<[ConsumerOptions, number[]]>([
    [{}, [5, 5]],
    [{}, [4, 4, 2]],
    [{ orderBy: 'lane' }, [5, 5]],
  ])('share ten jobs after a rest, with %j as %j', async (options, shares) => {
    const { workers, add, rest, counts } = await afterBurst(shares.map(() => options))
    rest()
    await add(10)
    for (const [index, worker] of workers.entries()) {
      await nextOf(worker)
      expect(counts()).toEqual(shares.slice(0, index + 1))
    }
  })

  test('take the share of a worker that does not ask, in a few calls', async () => {
    const { workers, add, rest, counts } = await afterBurst([{}, {}])
    rest()
    await add(14)
    for (let job = 0; job < 14; job++) await nextOf(workers[0])
    expect(counts()).toEqual([7, 3, 2, 1, 1])
  })

  test.each<[string, ConsumerOptions[], boolean]>([
    ['while their jobs are quick', [{}, {}], false],
    ['without another worker', [{}], true],
    ['if the other worker has another query', [{}, { match: { types: ['Job'] } }], true],
  ])('lease all in one call %s', async (_, optionsOfWorkers, rests) => {
    const { workers, add, rest, counts } = await afterBurst(optionsOfWorkers)
    if (rests) rest()
    await add(10)
    await nextOf(workers[0])
    expect(counts()).toEqual([10])
  })
})
