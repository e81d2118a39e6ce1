/** `runBatches`, above the `run` of each log. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { BatchHandler, BatchOptions, BatchWorker } from '../src/contract/api/batch-api.js'
import type { ConsumerApi, ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import { runBatches } from '../src/contract/batches/run-batches.js'
import { PermanentError } from '../src/contract/consumer/permanent-error.js'
import { assert, assertEqual, assertRejectsWithArgumentError } from './assert.js'
import { batchFaultTests } from './batch-faults.js'
import type { Suite } from './suite.js'
import { eventsOf, iterate, numbered, range, sequences, takeFrom, texts } from './support.js'

const once = { maxAttempts: 1, deadLetter: 'dead' }
const silent = { onError: () => undefined, onBatchError: () => undefined }

/** With this wait, only a full batch begins. */
const waitMs = 3_600_000

export function batchTests(suite: Suite): void {
  const { group, test } = suite
  group('consumer: batches', () => {
    batchFaultTests(suite)

    test('a backlog comes in full batches, in order', async ({ log }) => {
      await log.append('a', numbered('e', 30))
      const calls: number[][] = []
      const handler: BatchHandler = (events) => calls.push(sequences(events))
      await drain(log.consumer('a', 'w', once), handler, { size: 10, waitMs })
      assertEqual(calls, [range(1, 10), range(11, 20), range(21, 30)])
      assertEqual(await log.cursor('a', 'w').lag(), 0)
    })

    test('events that have arrived together do not wait, and share a batch', async ({ log }) => {
      await log.append('a', numbered('e', 60))
      const sizes: number[] = []
      await drain(log.consumer('a', 'w', once), (events) => sizes.push(events.length))
      assert(sizes.length < 60, `the batches have ${sizes.join(', ')} events`)
    })

    test('only an event that fails alone uses an attempt', async ({ log }) => {
      await log.append('a', numbered('e', 8))
      const [calls, errors]: [number[][], unknown[]] = [[], []]
      const handler: BatchHandler = (events) => {
        calls.push(sequences(events))
        if (sequences(events).includes(3)) throw new Error('bad')
      }
      await drain(log.consumer('a', 'w', once), handler, {
        size: 8,
        waitMs,
        onError: (_, { event }) => errors.push(event.sequence),
        onBatchError: (error) => errors.push(error),
      })
      assertEqual(calls, [range(1, 8), range(1, 4), [1, 2], [3, 4], [3], [4], range(5, 8)])
      assertEqual([errors, await deadTexts(log)], [[3], ['e3']])
    })

    test('the retries of a bad event stay out of the batches of new events', async ({ log }) => {
      await log.append('a', numbered('e', 40))
      // The number of calls in an attempt depends on how many new events wait.
      const retries = new Set<string>()
      const handler: BatchHandler = (events, { deliveries }) => {
        const retry = deliveries.find(({ attempt }) => attempt > 1)
        if (retry !== undefined) retries.add(`${sequences(events).join()}/${retry.attempt}`)
        if (sequences(events).includes(1)) throw new Error('bad')
      }
      const worker = log.consumer('a', 'w', { ...once, maxAttempts: 3, retryDelayMs: 0 })
      await drain(worker, handler, { size: 4, ...silent })
      assertEqual([[...retries], await deadTexts(log)], [['1/2', '1/3'], ['e1']])
    })

    // The worker of a client pauses by the client's own clock.
    test(
      'a worker gets past a row of bad events',
      { needs: ['clock', 'inProcess'] },
      async ({ log, clock }) => {
        const [row, size] = [200, 20]
        await log.append('a', numbered('e', row + 4 * size))
        const options = { ...once, maxAttempts: 20, onWarning: () => undefined }
        const { worker, untilHeld } = holding(log.consumer('a', 'w', options))
        const seen = { calls: 0, isPast: false }
        const handler: BatchHandler = (events) => {
          if (!seen.isPast) seen.calls++
          assert(Math.min(...sequences(events)) > row, 'bad')
          seen.isPast = true
        }
        const running = runBatches(worker, handler, { size, waitMs, ...silent })
        // To fail each of these events alone would take about 400 calls.
        while (!seen.isPast && seen.calls < 100) {
          await untilHeld(2 * size)
          clock.advance(100)
          await log.topics()
        }
        await worker.close()
        await running
        assertEqual([seen.isPast, await deadTexts(log)], [true, []])
      },
    )

    test('a PermanentError hits only its own event', async ({ log }) => {
      await log.append('a', numbered('e', 4))
      const handler: BatchHandler = (events) => {
        if (sequences(events).includes(2)) throw new PermanentError('bad')
      }
      await drain(log.consumer('a', 'w', { ...once, maxAttempts: 9 }), handler, silent)
      assertEqual(await deadTexts(log), ['e2'])
    })

    test('an error that no single event causes is reported too', async ({ log }) => {
      await log.append('a', numbered('e', 4))
      const reports: unknown[] = []
      const handler: BatchHandler = (events) => assert(events.length === 1, 'too large')
      await drain(log.consumer('a', 'w', once), handler, {
        size: 4,
        waitMs,
        onBatchError: (error, events) => reports.push([(error as Error).message, events.length]),
      })
      assertEqual([reports, await deadTexts(log)], [[['too large', 4]], []])
    })

    test('events that the handler settles are not repeated with the others', async ({ log }) => {
      await log.append('a', numbered('e', 5))
      const calls: number[][] = []
      const handler: BatchHandler = async (events, { deliveries }) => {
        if (calls.push(sequences(events)) > 1) return
        await deliveries[0]!.ack()
        await deliveries[1]!.nack({ error: 'no address' })
        await deliveries[2]!.postpone({ delayMs: waitMs })
        // This rejects, and settles nothing.
        await deliveries[3]!.nack({ delayMs: -1 })
      }
      await drain(log.consumer('a', 'w', once), handler, { size: 5, waitMs, ...silent })
      assertEqual([calls, await deadTexts(log)], [[range(1, 5), [4], [5]], ['e2']])
      assertEqual(await log.cursor('a', 'w').lag(), 1)
    })

    test('a call that throws is aborted before its events are repeated', async ({ log }) => {
      await log.append('a', numbered('e', 2))
      const steps: unknown[] = []
      const handler: BatchHandler = (events, { signal, deliveries }) => {
        if (steps.push(sequences(events)) > 1) return
        signal.addEventListener('abort', () => {
          steps.push((signal.reason as { code: string }).code)
          for (const { nack } of deliveries) void nack()
        })
        throw new Error('bad')
      }
      await drain(log.consumer('a', 'w', once), handler, { size: 2, waitMs, ...silent })
      assertEqual(
        [steps, await deadTexts(log)],
        [[[1, 2], 'GOETHE_DELIVERY_EXPIRED', [1], [2]], []],
      )
    })

    test('with orderBy, a batch has one event of each value', async ({ log }) => {
      const events = range(0, 8).map((number) => ({ tags: [`customer:${number % 3}`] }))
      await log.append('a', events)
      const calls: number[][] = []
      const handler: BatchHandler = (batch) => calls.push(sequences(batch).sort((a, b) => a - b))
      await drain(log.consumer('a', 'w', { orderBy: 'customer' }), handler, { size: 3, waitMs })
      assertEqual(calls, [range(1, 3), range(4, 6), range(7, 9)])
    })

    test('handles as many batches at the same time as it is told', async ({ log }) => {
      await log.append('a', numbered('e', 8))
      let most = 0
      const waiting: (() => void)[] = []
      const handler = async (): Promise<void> => {
        const turn = new Promise<void>((resolve) => waiting.push(resolve))
        most = Math.max(most, waiting.length)
        if (waiting.length === 2) for (const go of waiting.splice(0)) go()
        await turn
      }
      await drain(log.consumer('a', 'w'), handler, { size: 2, concurrency: 2, waitMs })
      assertEqual(most, 2)
    })

    test('the clock ends the wait for a full batch', { needs: ['clock'] }, async (subject) => {
      const { log, clock } = subject
      await log.append('a', numbered('e', 3))
      const { worker, taken } = watched(log.consumer('a', 'w'), 3)
      const times: number[] = []
      const startMs = clock.elapsedMs()
      const handler = (): unknown => times.push(clock.elapsedMs() - startMs)
      const drained = drain(worker, handler, { waitMs: 50 })
      await taken
      clock.advance(49)
      await log.topics()
      clock.advance(1)
      await drained
      assertEqual(times, [50])
    })

    test('retries do not wait for a full batch', async ({ log }) => {
      await log.append('a', numbered('e', 2))
      const twice = { ...once, maxAttempts: 2 }
      const crashing = log.consumer('a', 'w', twice)
      await takeFrom(iterate(crashing), 2)
      await crashing.close()
      const calls: number[][] = []
      const handler: BatchHandler = (events) => calls.push(sequences(events))
      await drain(log.consumer('a', 'w', twice), handler, { waitMs })
      assertEqual(calls, [[1], [2]])
    })

    test(
      'a hung call is repeated, and cannot blame events',
      { needs: ['clock'] },
      async (subject) => {
        const { log, clock } = subject
        await log.append('a', numbered('e', 2))
        const reasons: unknown[] = []
        const handler: BatchHandler = (events, { signal, deliveries }) => {
          if (!sequences(events).includes(2)) return undefined
          signal.addEventListener('abort', () => {
            reasons.push((signal.reason as { code: string }).code)
            for (const { nack } of deliveries) void nack()
          })
          return log.topics().then(() => {
            clock.advance(20)
            return new Promise(() => undefined)
          })
        }
        const options = { size: 2, waitMs, handlerTimeoutMs: 20, ...silent }
        await drain(log.consumer('a', 'w', once), handler, options)
        assertEqual(reasons, ['GOETHE_DELIVERY_EXPIRED', 'GOETHE_DELIVERY_EXPIRED'])
        assertEqual(await deadTexts(log), ['e2'])
      },
    )

    for (const options of [undefined, { timeoutMs: waitMs }]) {
      const call = options === undefined ? 'close()' : 'close() with a timeout'
      test(`${call} finishes the taken events without waiting for more`, async ({ log }) => {
        await log.append('a', numbered('e', 3))
        const { worker, taken } = watched(log.consumer('a', 'w', once), 3)
        const calls: number[][] = []
        const running = runBatches(worker, (events) => calls.push(sequences(events)), { waitMs })
        await taken
        await worker.close(options)
        await running
        assertEqual([calls, await log.cursor('a', 'w').lag()], [[[1, 2, 3]], 0])
      })
    }

    test('the timeout of close() aborts the call, and uses only its last attempts', async (subject) => {
      const { log, clock } = subject
      await log.append('a', numbered('e', 4))
      const { worker, taken } = watched(log.consumer('a', 'w', once), 4)
      const signals: { reason?: unknown }[] = []
      const hang: BatchHandler = (_, { signal }) => new Promise(() => signals.push(signal))
      const running = runBatches(worker, hang, { size: 2, waitMs })
      await taken
      const closed = worker.close({ timeoutMs: 1 })
      clock.advance(1)
      await Promise.all([closed, running])
      assertEqual(
        signals.map(({ reason }) => (reason as { code: string }).code),
        ['GOETHE_CLOSED'],
      )
      const attempts: number[] = []
      await drain(log.consumer('a', 'w', once), (_, { deliveries }) =>
        attempts.push(...deliveries.map(({ attempt }) => attempt)),
      )
      assertEqual(attempts, [1, 1])
      assertEqual((await eventsOf(log, 'dead')).length, 2)
    })

    const bounds: [string, ConsumerOptions, number][] = [
      ['maxInFlight', { maxInFlight: 2 }, 2],
      ['limit', { limit: { name: 'places', concurrency: 2 } }, 2],
      ['limitEach', { limitEach: { by: 'topic', concurrency: 2 } }, 2],
      ['orderBy', { orderBy: 'topic' }, 1],
    ]
    for (const [name, options, size] of bounds) {
      test(`the size must be within ${name}, and is so by default`, async ({ log }) => {
        await log.append('a', numbered('e', 2 * size))
        const worker = log.consumer('a', 'w', options)
        const sizes: number[] = []
        const handler: BatchHandler = (events) => sizes.push(events.length)
        await assertRejectsWithArgumentError(() => runBatches(worker, handler, { size: size + 1 }))
        await drain(worker, handler, { waitMs })
        assertEqual(sizes, [size, size])
      })
    }
  })
}

async function drain(
  worker: Pick<ConsumerApi, 'run' | 'idle' | 'close'>,
  handler: BatchHandler,
  options?: BatchOptions,
): Promise<void> {
  const running = runBatches(worker, handler, options)
  await Promise.race([worker.idle(), running])
  await worker.close()
  await running
}

/** Wraps a worker. `taken` resolves once `runBatches` has so many events. */
function watched(
  inner: ConsumerApi,
  count: number,
): { worker: Pick<ConsumerApi, 'run' | 'idle' | 'close'>; taken: Promise<void> } {
  const { promise: taken, resolve: onTaken } = Promise.withResolvers<void>()
  let left = count
  const run: ConsumerApi['run'] = (handler, options) =>
    inner.run((event, delivery) => {
      if (--left === 0) onTaken()
      return handler(event, delivery)
    }, options)
  return { worker: { run, idle: () => inner.idle(), close: (own) => inner.close(own) }, taken }
}

/** Wraps a worker. `untilHeld` resolves once `runBatches` has so many events that it has not settled. */
function holding(inner: ConsumerApi): {
  worker: BatchWorker
  untilHeld: (count: number) => Promise<void>
} {
  const held = new Set<Delivery>()
  let onTaken = (): void => undefined
  const run: ConsumerApi['run'] = (handler, options) =>
    inner.run(async (event, delivery) => {
      const { attempt, signal, ack, nack, extend } = delivery
      const postpone: Delivery['postpone'] = (own) => {
        held.delete(delivery)
        return delivery.postpone(own)
      }
      held.add(delivery)
      onTaken()
      try {
        await handler(event, { event, attempt, signal, ack, nack, extend, postpone })
      } finally {
        held.delete(delivery)
      }
    }, options)
  const untilHeld = (count: number): Promise<void> =>
    new Promise((resolve) => {
      onTaken = () => void (held.size >= count && resolve())
      onTaken()
    })
  return { worker: { run, close: (own) => inner.close(own) }, untilHeld }
}

async function deadTexts(log: EventLogApi): Promise<string[]> {
  return texts(await eventsOf(log, 'dead'))
}
