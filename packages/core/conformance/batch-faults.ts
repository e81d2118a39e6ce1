/** `runBatches` among bad events, hung calls, an outage and workers that die. */
import type { BatchHandler } from '../src/contract/api/batch-api.js'
import type { ConsumerApi } from '../src/contract/api/consumer-api.js'
import { runBatches } from '../src/contract/batches/run-batches.js'
import { assert, assertEqual } from './assert.js'
import { chance, randomOf } from './random.js'
import type { Suite } from './suite.js'
import { abortController, eventsOf, range } from './support.js'

const count = 120
const handlerTimeoutMs = 20

/** The outage and the deaths use attempts of good events too, but together fewer than these. */
const [outageAttempts, deathsMax, maxAttempts] = [2, 3, 8]

export function batchFaultTests({ test }: Suite): void {
  for (const seed of [1, 2]) {
    const title = `under faults, each good event is handled and only bad ones become dead letters, seed ${seed}`
    test(title, { needs: ['clock'], cost: 'long' }, async ({ log, clock }) => {
      const random = randomOf(seed)
      const all = range(1, count)
      const throwing = all.filter(() => chance(random, 0.03))
      const hanging = [1 + Math.floor(random() * count)]
      const bad = all.filter((number) => throwing.includes(number) || hanging.includes(number))
      const outageStart = 2 + Math.floor(random() * 4)
      const deathCalls = range(1, deathsMax).map((turn) => turn * 12 + Math.floor(random() * 10))
      await log.append(
        'a',
        all.map((data) => ({ data })),
      )

      const handled = new Set<number>()
      const workers: ConsumerApi[] = []
      const runs: Promise<void>[] = []
      let [calls, outageCalls, deaths, hungCalls] = [0, 0, 0, 0]
      const start = (): void => {
        const life = abortController()
        const { signal } = life
        const options = { maxAttempts, deadLetter: 'dead', retryDelayMs: 0, signal }
        const worker = log.consumer('a', 'w', options)
        const handler: BatchHandler = async (events, batch) => {
          const numbers = events.map(({ data }) => data as number)
          if (signal.aborted) return
          if (deathCalls.includes(++calls)) {
            deaths++
            workers.splice(workers.indexOf(worker), 1)
            life.abort()
            return start()
          }
          const isEarly = batch.deliveries.every(({ attempt }) => attempt <= outageAttempts)
          if (calls >= outageStart && outageCalls < 40 && isEarly)
            throw new Error(`down for ${++outageCalls} calls`)
          if (numbers.some((number) => throwing.includes(number))) throw new Error('bad')
          if (numbers.some((number) => hanging.includes(number))) {
            hungCalls++
            // All other calls end at once, so this times out only those that hang.
            await log.topics()
            clock.advance(handlerTimeoutMs)
            await new Promise(() => undefined)
          }
          for (const number of numbers) handled.add(number)
        }
        const silent = { onError: () => undefined, onBatchError: () => undefined }
        const running = runBatches(worker, handler, { size: 10, handlerTimeoutMs, ...silent })
        workers.push(worker)
        runs.push(running.catch((error) => assert(signal.aborted, String(error))))
      }
      start()
      start()
      // This worker takes no events, and does not die.
      const watcher = log.consumer('a', 'w')
      await watcher.idle({ waitForRetries: true })
      await Promise.all([watcher, ...workers].map((worker) => worker.close()))
      await Promise.all(runs)

      const dead = (await eventsOf(log, 'dead')).map(({ data }) => data as number)
      const good = all.filter((number) => !bad.includes(number))
      assertEqual([...handled].sort(ascending), good, 'the handled events')
      assertEqual(dead.sort(ascending), bad, 'the dead letters')
      assertEqual([deaths, outageCalls, hungCalls > 0], [deathsMax, 40, true], 'the faults')
    })
  }
}

function ascending(one: number, other: number): number {
  return one - other
}
