/** How a handler learns that its attempt is over, and how a worker closes within a timeout. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi, Delivery, RunOptions } from '../src/contract/api/consumer-api.js'
import { assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import {
  abortController,
  appendTexts,
  eventsOf,
  iterate,
  nextOf,
  takeFrom,
  texts,
} from './support.js'

const oneAttempt = { maxAttempts: 1, deadLetter: 'dead' }

export function consumerStopTests({ group, test }: Suite): void {
  group('consumer: signal', () => {
    test(
      'aborts when the handler times out, and a return is no ack then',
      { needs: ['clock', 'inProcess'] },
      async ({ log, clock }) => {
        await appendTexts(log, 'jobs', 'slow')
        const worker = log.consumer('jobs', 'worker', oneAttempt)
        const job = await startJob(worker, abortCodeOf, { handlerTimeoutMs: 900 })
        clock.advance(900)
        assertEqual(await abortCodeOf(job.delivery), 'GOETHE_DELIVERY_EXPIRED')
        await worker.close()
        await job.ended
        assertEqual((await eventsOf(log, 'dead')).length, 1)
      },
    )

    test(
      'a handler that has timed out learns that its ack is too late',
      { needs: ['clock', 'inProcess'] },
      async ({ log, clock }) => {
        await appendTexts(log, 'jobs', 'slow')
        const worker = log.consumer('jobs', 'worker', oneAttempt)
        const job = await startJob(worker, abortCodeOf, { handlerTimeoutMs: 900 })
        clock.advance(900)
        await worker.idle()
        await assertRejects('GOETHE_DELIVERY_EXPIRED', job.delivery.ack())
        await worker.close()
        assertEqual((await eventsOf(log, 'dead')).length, 1)
      },
    )

    test(
      'aborts when the ack times out',
      { needs: ['clock', 'inProcess'] },
      async ({ log, clock }) => {
        await appendTexts(log, 'jobs', 'slow')
        const delivery = await nextOf(
          iterate(log.consumer('jobs', 'worker', { ackTimeoutMs: 60_000 })),
        )
        const code = abortCodeOf(delivery)
        clock.advance(60_000)
        assertEqual(await code, 'GOETHE_DELIVERY_EXPIRED')
      },
    )

    test('aborts when the cursor moves, and reports the loss once', async ({ log }) => {
      await appendTexts(log, 'jobs', 'slow')
      const worker = log.consumer('jobs', 'worker')
      const job = await startJob(worker, async (delivery) => {
        throw new Error(await abortCodeOf(delivery))
      })
      await log.cursor('jobs', 'worker').seek('end')
      await worker.close()
      await job.ended
      assertEqual(job.errors, ['Error: GOETHE_DELIVERY_EXPIRED'])
    })

    test('aborts for a handler that first reads it after the cursor has moved', async ({ log }) => {
      await appendTexts(log, 'jobs', 'slow')
      const worker = log.consumer('jobs', 'worker')
      const moved = abortController()
      const job = await startJob(worker, async (delivery) => {
        await new Promise<void>((go) => moved.signal.addEventListener('abort', () => go()))
        throw new Error(await abortCodeOf(delivery))
      })
      await log.cursor('jobs', 'worker').seek('end')
      moved.abort()
      await worker.close()
      await job.ended
      assertEqual(job.errors, ['Error: GOETHE_DELIVERY_EXPIRED'])
    })

    test('aborts for a loop that first reads it after the cursor has moved', async ({ log }) => {
      await appendTexts(log, 'jobs', 'slow')
      const delivery = await nextOf(iterate(log.consumer('jobs', 'worker')))
      await log.cursor('jobs', 'worker').seek('end')
      assertEqual(await abortCodeOf(delivery), 'GOETHE_DELIVERY_EXPIRED')
    })

    test('has aborted for a loop that first reads it after the log has closed', async ({ log }) => {
      await appendTexts(log, 'jobs', 'slow')
      const delivery = await nextOf(iterate(log.consumer('jobs', 'worker')))
      await log.close()
      assertEqual(delivery.signal.aborted, true)
    })

    test('aborts when the log closes', async ({ log }) => {
      await appendTexts(log, 'jobs', 'slow')
      const job = await startJob(log.consumer('jobs', 'worker'), abortCodeOf)
      const ended = assertRejects('GOETHE_CLOSED', job.ended)
      await log.close()
      assertEqual(await abortCodeOf(job.delivery), 'GOETHE_CLOSED')
      await ended
    })

    test("follows the consumer's signal, unless the program has settled the delivery", async ({
      log,
    }) => {
      await appendTexts(log, 'jobs', 'done', 'running')
      const stop = abortController()
      const worker = log.consumer('jobs', 'worker', { signal: stop.signal })
      const [done, running] = await takeFrom(iterate(worker), 2)
      await done!.ack()
      stop.abort()
      await worker.close()
      assertEqual([done!.signal.aborted, running!.signal.aborted], [false, true])
      assertEqual(await abortCodeOf(running!), 'GOETHE_ABORTED')
    })
  })

  group('consumer: close with a timeout', () => {
    test('waits for a handler that ends in time, and stores its ack', async ({ log }) => {
      await appendTexts(log, 'jobs', 'first', 'second')
      const worker = log.consumer('jobs', 'worker')
      const job = await startJob(worker, () => log.append('results', 'done'))
      await worker.close({ timeoutMs: 600_000 })
      assertEqual(
        [job.delivery.signal.aborted, await log.cursor('jobs', 'worker').lag()],
        [false, 1],
      )
      await job.ended
    })

    test('waits for the handler that has called it', async ({ log }) => {
      await appendTexts(log, 'jobs', 'first', 'second')
      const worker = log.consumer('jobs', 'worker')
      await worker.run(async () => {
        void worker.close({ timeoutMs: 600_000 })
        await log.append('results', 'done')
      })
      assertEqual(await nextJob(log), ['second', 1])
    })

    for (const [kind, handle] of [
      ['returns at its signal', abortCodeOf],
      ['never ends', () => new Promise(() => undefined)],
    ] as const) {
      test(`uses no attempt for a handler that ${kind}`, async ({ log, clock }) => {
        await appendTexts(log, 'jobs', 'slow')
        const worker = log.consumer('jobs', 'worker', { maxAttempts: 2, deadLetter: 'dead' })
        const job = await startJob(worker, handle)
        const closed = worker.close({ timeoutMs: 1 })
        clock.advance(1)
        await Promise.all([closed, job.ended])
        assertEqual([await abortCodeOf(job.delivery), job.errors], ['GOETHE_CLOSED', []])
        assertEqual(await nextJob(log), ['slow', 1])
      })
    }

    test("waits for the ack of a program's own loop, which gets no further event", async ({
      log,
    }) => {
      await appendTexts(log, 'jobs', 'first', 'second')
      const worker = log.consumer('jobs', 'worker')
      let closed: Promise<void> | undefined
      for await (const { ack } of worker) {
        closed = worker.close({ timeoutMs: 600_000 })
        await log.topics()
        await ack()
      }
      await closed
      assertEqual(await nextJob(log), ['second', 1])
    })

    test("takes a late event from a program's own loop", async ({ log, clock }) => {
      await appendTexts(log, 'jobs', 'slow')
      const worker = log.consumer('jobs', 'worker')
      const delivery = await nextOf(iterate(worker))
      const closed = worker.close({ timeoutMs: 1 })
      clock.advance(1)
      await closed
      assertEqual(await abortCodeOf(delivery), 'GOETHE_CLOSED')
      await assertRejects('GOETHE_DELIVERY_EXPIRED', delivery.ack())
      assertEqual(await nextJob(log), ['slow', 1])
    })

    for (const usesRun of [true, false]) {
      const kind = usesRun ? '`run`' : 'a loop'
      test(`makes a dead letter of a last attempt of ${kind}`, async ({ log, clock }) => {
        await appendTexts(log, 'jobs', 'slow')
        const worker = log.consumer('jobs', 'worker', oneAttempt)
        const job = usesRun ? await startJob(worker, abortCodeOf) : undefined
        if (!usesRun) await nextOf(iterate(worker))
        const closed = worker.close({ timeoutMs: 1 })
        clock.advance(1)
        await Promise.all([closed, job?.ended])
        await log.consumer('jobs', 'worker', oneAttempt).idle()
        assertEqual(texts(await eventsOf(log, 'dead')), ['slow'])
      })
    }

    test('a narrower query makes a dead letter of the interrupted job', async ({ log, clock }) => {
      const types = ['Old', 'Kept']
      await log.append(
        'jobs',
        types.map((type) => ({ type, payload: type })),
      )
      const worker = log.consumer('jobs', 'worker', { maxInFlight: 1 })
      const job = await startJob(worker, abortCodeOf)
      const closed = worker.close({ timeoutMs: 1 })
      clock.advance(1)
      await Promise.all([closed, job.ended])
      const narrower = log.consumer('jobs', 'worker', { match: { types: ['Kept'] }, ...oneAttempt })
      await (await nextOf(iterate(narrower))).ack()
      await narrower.idle()
      assertEqual(texts(await eventsOf(log, 'dead')), ['Old'])
    })

    test('refuses invalid options', async ({ log }) => {
      const worker = log.consumer('jobs', 'worker')
      for (const options of [{ timeoutMs: -1 }, { timeout: 5 }, 5000]) {
        await assertRejectsWithArgumentError(() => worker.close(options as never))
      }
    })
  })
}

interface Job {
  readonly delivery: Delivery
  /** The promise of `run`. */
  readonly ended: Promise<void>
  readonly errors: string[]
}

/** Resolves when the first handler has started. */
function startJob(
  worker: ConsumerApi,
  handle: (delivery: Delivery) => unknown,
  options?: RunOptions,
): Promise<Job> {
  return new Promise((resolve) => {
    const errors: string[] = []
    const ended: Promise<void> = worker.run(
      (_, delivery) => {
        resolve({ delivery, ended, errors })
        return handle(delivery)
      },
      { onError: (error) => void errors.push(String(error)), ...options },
    )
  })
}

/** Waits until the signal aborts, and returns the code of its reason. */
async function abortCodeOf({ signal }: Delivery): Promise<string> {
  if (!signal.aborted) await new Promise<void>((go) => signal.addEventListener('abort', () => go()))
  return (signal.reason as { code: string }).code
}

/** The text and the attempt that a new worker gets. */
async function nextJob(log: EventLogApi): Promise<[string, number]> {
  const { event, attempt } = await nextOf(iterate(log.consumer('jobs', 'worker')))
  return [event.text(), attempt]
}
