/**
 * What a run of five steps costs its store while no other run shares its writes. The write of an outcome has the path
 * to the next step, or the run's end. No outcome precedes the first step, so the path to it needs a write of its own.
 */
import { type BasicLogApi, EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test, vi } from 'vitest'
import { NotingLevel } from '../../core/tests-support/noting-level.js'
import { faultyPool } from '../../postgres/tests-support/faulty-pool.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { type Run, workflows } from './index.js'

async function five(run: Run): Promise<void> {
  for (let step = 0; step < 5; step++) await run.step('step', () => step)
}

/** Returns the items that the store adds to `trace` between the start of a run and its result. */
async function traceOfRun<Item>(log: BasicLogApi, trace: readonly Item[]): Promise<Item[]> {
  const flows = workflows(log, { five })
  await using worker = await flows.work()
  await flows.run('five', 'warm-up')
  await worker.idle()
  // On a busy machine, the run would last long enough to open a live reader, or to extend its delivery.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  try {
    const { length } = trace
    await flows.run('five', 'counted')
    return trace.slice(length)
  } finally {
    vi.useRealTimers()
  }
}

test('an embedded log syncs the start, the path and each step of a lone run, but not its delivery', async () => {
  const database = new NotingLevel()
  Object.assign(database.supports, { orderedBatches: true })
  await using log = await EventLog.open(database, { clock: manualClock(), durability: 'fsync' })
  const [start, delivery, path, step] = [true, false, true, true]
  expect(await traceOfRun(log, database.synced)).toEqual([
    start,
    delivery,
    path,
    ...Array<boolean>(5).fill(step),
  ])
})

describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
  const database = useDatabase()

  test('a lone run takes one statement each for its start, its lease, its load, its path and its steps', async () => {
    const pool = faultyPool(database.pool)
    const log = await database.open({ clock: manualClock() }, pool)
    const routines = (await traceOfRun(log, pool.statements))
      .map((text) => /\.(\w+)\(\$1/u.exec(text)?.[1] ?? text)
      // The polls of the process do not belong to a run.
      .filter((routine) => !['news', 'wakes_of'].includes(routine))
    const [start, lease, load, path, step] = ['append', 'change', 'read', 'append', 'append']
    expect(routines).toEqual([start, lease, load, path, ...Array<string>(5).fill(step)])
  })
})
