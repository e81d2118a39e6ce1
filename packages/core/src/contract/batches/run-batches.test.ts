import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, expectTypeOf, test, vi } from 'vitest'
import { until } from '../../../tests-support/faulty-level.js'
import { EventLog } from '../../level/event-log.js'
import { type ManualClock, manualClock } from '../../testing.js'
import type { BatchHandler, BatchWorker } from '../api/batch-api.js'
import type { Delivery } from '../api/consumer-api.js'
import type { EventOf } from '../api/read-api.js'
import { PermanentError } from '../consumer/permanent-error.js'
import { nextTurn } from '../support/next-turn.js'
import { runBatches } from './run-batches.js'

let clock: ManualClock
let log: EventLog

beforeEach(async () => {
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('a', Array(100).fill('e'))
  return () => log.close()
})

const silent = { onError() {}, onBatchError() {} }
const full = { size: 100, waitMs: 1000, ...silent }
const once = { maxAttempts: 1, deadLetter: 'dead' }
const deadCount = async () => (await log.read('dead').toArray()).length

test('a worker with dead letters asks for a whole batch at once', async () => {
  const worker = log.consumer('a', 'w', once)
  const sizes: number[] = []
  await runBatches(worker, (events) => {
    sizes.push(events.length)
    return worker.close()
  })
  expect(sizes).toEqual([100])
})

test('an outage slows the calls down, until one succeeds', async () => {
  const worker = log.consumer('a', 'w', { onWarning() {} })
  const handler = vi.fn<BatchHandler>().mockRejectedValue(new Error('down'))
  const running = runBatches(worker, handler, full)
  await until(() => handler.mock.calls.length >= 32)
  clock.advance(99)
  await nextTurn()
  expect(handler).toHaveBeenCalledTimes(32)
  clock.advance(1)
  await nextTurn()
  expect(handler).toHaveBeenCalledTimes(33)
  handler.mockResolvedValue(undefined)
  clock.advance(100)
  await worker.idle()
  await worker.close()
  await running
  expect(await log.cursor('a', 'w').lag()).toBe(0)
})

test('close() in an outage gives the remaining events back without an attempt', async () => {
  const worker = log.consumer('a', 'w', { ...once, onWarning() {} })
  const handler = vi.fn<BatchHandler>().mockRejectedValue(new Error('down'))
  const running = runBatches(worker, handler, full)
  await until(() => handler.mock.calls.length >= 32)
  await worker.close()
  await running
  const lone = handler.mock.calls.filter(([events]) => events.length === 1)
  expect([handler.mock.calls.length, await deadCount()]).toEqual([32, lone.length])
  expect(await log.cursor('a', 'w').lag()).toBe(100 - lone.length)
})

test.for([
  ['permanent errors', new PermanentError('bad'), {}],
  ['retryDelayMs: 0', new Error('down'), { retryDelayMs: 0 }],
] as const)('calls do not pause with %s', async ([, error, options]) => {
  const worker = log.consumer('a', 'w', { ...once, ...options })
  const running = runBatches(worker, () => Promise.reject(error), full)
  await worker.idle()
  await worker.close()
  await running
  expect(await deadCount()).toBe(100)
})

test('the retries of a handler that uses nack share the batches of new events, unless they have failed alone', async () => {
  await log.append('a', Array(100).fill('e'))
  const worker = log.consumer('a', 'w', { maxAttempts: 2, deadLetter: 'dead' })
  const calls: string[][] = []
  const handler: BatchHandler = async (events, { deliveries }) => {
    calls.push(deliveries.map(({ event, attempt }) => `${event.sequence}/${attempt}`))
    if (events.some(({ sequence }) => sequence === 70)) throw new Error('bad')
    for (const { event, attempt, nack } of deliveries)
      if (attempt === 1 && [1, 35].includes(event.sequence)) await nack()
  }
  const running = runBatches(worker, handler, { size: 10, ...silent })
  await worker.idle()
  await worker.close()
  await running
  expect(calls.find((call) => call.includes('35/2'))).toHaveLength(10)
  expect(calls.filter((call) => call.includes('70/2'))).toEqual(Array(5).fill(['70/2']))
})

test('a retry gets as many calls for its attempt as in a batch of new events', async () => {
  const worker = log.consumer('a', 'w', { maxAttempts: 2, deadLetter: 'dead' })
  let failures = 0
  // The first attempt takes four calls: with eight events, four, two and one.
  const handler: BatchHandler = (events) => {
    if (events.some(({ sequence }) => sequence === 1) && ++failures < 8) throw new Error('busy')
  }
  const running = runBatches(worker, handler, { ...full, size: 8, waitMs: 0 })
  await worker.idle()
  await worker.close()
  await running
  expect([failures, await deadCount()]).toEqual([8, 0])
})

test('extend() restarts the timeout of the call', async () => {
  const worker = log.consumer('a', 'w')
  const handler: BatchHandler = async (_, { signal, deliveries }) => {
    await nextTurn()
    clock.advance(9)
    deliveries[0]!.extend()
    clock.advance(9)
    seen.push(signal.aborted)
    clock.advance(1)
    seen.push(signal.aborted)
    await worker.close()
  }
  const seen: boolean[] = []
  const first = vi.fn<BatchHandler>().mockImplementationOnce(handler)
  await runBatches(worker, first, { ...full, handlerTimeoutMs: 10 })
  expect(seen).toEqual([false, true])
})

test('after the loss of one event, the others are repeated once the handler has ended', async () => {
  const controllers = [1, 2].map(() => new AbortController())
  let outcomes: unknown
  // This worker does not know of batches.
  const worker: BatchWorker<number> = {
    async run(handle) {
      const work = controllers.map(({ signal }, index) => handle(index, { signal } as Delivery))
      outcomes = await Promise.allSettled(work)
    },
    close: async () => undefined,
  }
  const steps: unknown[] = []
  await runBatches(worker, async (events, { signal }) => {
    steps.push(events)
    controllers[0]!.abort('lost')
    await nextTurn()
    steps.push(signal.reason)
  })
  expect(steps).toEqual([[0, 1], 'lost', [1], undefined])
  expect(outcomes).toMatchObject([{ reason: 'lost' }, { status: 'fulfilled' }])
})

test('the warning of a redacted event advises a filter, because a return would skip the others', async () => {
  await log.append('b', { tags: ['person:4', 'order:1'], data: 1 })
  await log.redact('b', { match: { tags: ['person:4'] }, reason: 'asked', keepTags: ['order'] })
  const onWarning = vi.fn<(message: string) => void>()
  const worker = log.consumer('b', 'w', { ...once, onWarning })
  const running = runBatches(worker, (events) => events.map((event) => event.json()), silent)
  await worker.idle()
  await worker.close()
  await running
  expect(onWarning.mock.calls).toEqual([
    [expect.stringContaining("use 'events.filter((event) => !event.redacted)'")],
  ])
})

test('an error of onBatchError ends the run', async () => {
  const handler = vi.fn<BatchHandler>().mockRejectedValueOnce(new Error('too large'))
  const onBatchError = (error: unknown): never => {
    throw error
  }
  const running = runBatches(log.consumer('a', 'w'), handler, { ...full, onBatchError })
  await expect(running).rejects.toThrow('too large')
})

test('a handler may declare the events that it expects', async () => {
  const worker = log.consumer('a', 'w')
  await runBatches(worker, (events: EventOf<{ type: 'Paid'; data: number }>[]) => {
    expectTypeOf(events).items.toHaveProperty('data').toEqualTypeOf<number>()
    return worker.close()
  })
  expect(await log.cursor('a', 'w').lag()).toBe(0)
})

test.for<[object, string]>([
  [{ size: 0 }, "'size' must be a whole number from 1 to 10000"],
  [{ size: 257 }, "'size' must be at most 256"],
  [{ waitMs: -1 }, "'waitMs' must be"],
  [{ concurrency: 0 }, "'concurrency' must be"],
  [{ handlerTimeoutMs: 0 }, "'handlerTimeoutMs' must be"],
  [{ onError: true }, "'onError' must be"],
  [{ onBatchError: true }, "'onBatchError' must be"],
  [{ batchSize: 10 }, "Unknown option 'batchSize'"],
])('the options %j are refused', async ([options, message]) => {
  await expect(runBatches(log.consumer('a', 'w'), () => {}, options)).rejects.toThrow(message)
})
