import { runBatches } from '@goethe/core'
import { nextTurn } from '@goethe/core/internal/support'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { numbers } from '../../tests-support/workers.js'
import { WorkerCalls } from './worker-calls.js'

describe.skipIf(!hasPostgres)('a worker of batches whose program waits for a call', () => {
  const database = useDatabase()
  afterEach(() => void vi.restoreAllMocks())
  const options = { maxAttempts: 2, deadLetter: 'dead' }

  /** The second batch ends during the second call, whose reply then fills the third batch. */
  async function start(onThirdCall?: (stop: AbortController) => void) {
    const log = await database.open()
    await log.append('jobs', numbers(20))
    const steps: string[] = []
    const stop = new AbortController()
    let [callCount, endedCount] = [0, 0]
    const { call } = WorkerCalls.prototype
    vi.spyOn(WorkerCalls.prototype, 'call').mockImplementation(async function (
      this: WorkerCalls,
      ...given
    ) {
      const number = ++callCount
      steps.push(`call ${number}`)
      if (number === 3) onThirdCall?.(stop)
      const reply = await call.apply(this, given)
      if (number === 2)
        do await nextTurn().then(nextTurn)
        while (endedCount < 2)
      return reply
    })
    const worker = log.consumer('jobs', 'worker', { signal: stop.signal, ...options })
    const handle = async ([first]: { sequence: number }[]): Promise<void> => {
      steps.push(`batch from ${first!.sequence}`)
      if (first!.sequence === 6)
        do await nextTurn()
        while (callCount < 2)
      endedCount++
    }
    return { log, worker, steps, running: runBatches(worker, handle, { size: 5 }) }
  }

  test('sends the next call before the next batch begins', async () => {
    const { worker, steps, running } = await start()
    await worker.idle()
    await Promise.all([worker.close(), running])
    expect(steps.slice(3, 6)).toEqual(['call 2', 'call 3', 'batch from 11'])
    expect(steps.filter((step) => step.startsWith('batch'))).toHaveLength(4)
  })

  test('costs that batch no attempt if it ends in between', async () => {
    const { log, steps, running } = await start((stop) => stop.abort())
    await expect(running).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
    expect(steps).not.toContain('batch from 11')
    const attempts: number[] = []
    const next = log.consumer('jobs', 'worker', options)
    const ended = next.run((_, { attempt }) => void attempts.push(attempt))
    await next.idle()
    await Promise.all([next.close(), ended])
    expect(attempts).toEqual(Array<number>(10).fill(1))
  })
})
