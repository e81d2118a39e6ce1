/** Consumers whose events a function handles. */
import type { ConsumerOptions, RunOptions } from '../src/contract/api/consumer-api.js'
import { assert, assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { abortController, appendTexts, eventsOf, numbered, range, texts } from './support.js'

const silent: RunOptions = { onError: () => undefined }

export function consumerRunTests({ group, test }: Suite): void {
  group('consumer: run', () => {
    test('acknowledges what the function has handled, in order', async ({ log }) => {
      await log.append('mails', numbered('m', 20))
      const consumer = log.consumer('mails', 'worker')
      const seen: number[] = []
      await consumer.run(async ({ sequence }, { attempt }) => {
        await log.topics()
        seen.push(sequence * attempt)
        if (sequence === 20) await consumer.close()
      })
      assertEqual(seen, range(1, 20))
      assertEqual(await log.cursor('mails', 'worker').lag(), 0)
    })

    test('delivers again what the function throws for, and says why', async ({ log }) => {
      await appendTexts(log, 'mails', 'bad', 'good')
      const consumer = log.consumer('mails', 'worker', { maxAttempts: 2, deadLetter: 'dead' })
      const errors: unknown[] = []
      const onError: RunOptions['onError'] = (error, { event, attempt }) => {
        errors.push([(error as Error).message, event.text(), attempt])
      }
      await consumer.run(
        (event) => {
          if (event.text() === 'bad') throw new Error('no address')
          void consumer.close()
        },
        { onError },
      )
      assertEqual(errors, [
        ['no address', 'bad', 1],
        ['no address', 'bad', 2],
      ])
      assertEqual(texts(await eventsOf(log, 'dead')), ['bad'])
      assertEqual(await log.cursor('mails', 'worker').lag(), 0)
    })

    test('handles as many events at the same time as it is told', async ({ log }) => {
      await log.append('mails', numbered('m', 9))
      const consumer = log.consumer('mails', 'worker')
      let most = 0
      const waiting: (() => void)[] = []
      const handler = async (): Promise<void> => {
        const turn = new Promise<void>((resolve) => waiting.push(resolve))
        most = Math.max(most, waiting.length)
        if (waiting.length === 3) for (const go of waiting.splice(0)) go()
        await turn
      }
      const run = consumer.run(handler, { concurrency: 3 })
      while ((await log.cursor('mails', 'worker').lag()) > 0);
      await consumer.close()
      await run
      assertEqual(most, 3)
    })

    test('a function may acknowledge or return its event itself', async ({ log }) => {
      await log.append('mails', numbered('m', 2))
      const consumer = log.consumer('mails', 'worker')
      const seen: string[] = []
      await consumer.run(async (event, { attempt, ack, nack }) => {
        seen.push(`${event.text()} ${attempt}`)
        if (attempt === 1 && event.text() === 'm1') await nack({ delayMs: 0 })
        else await ack()
        if (seen.length === 3) void consumer.close()
      })
      assertEqual(seen.toSorted(), ['m1 1', 'm1 2', 'm2 1'])
      assertEqual(await log.cursor('mails', 'worker').lag(), 0)
    })

    test('close lets the function finish its event', async ({ log }) => {
      await log.append('mails', numbered('m', 3))
      const consumer = log.consumer('mails', 'worker')
      let isClosed = false
      await consumer.run(async () => {
        await consumer.close()
        await consumer.close()
        await log.read('mails').toArray()
        isClosed = true
      })
      assert(isClosed, 'run ended before its function')
      assertEqual(await log.cursor('mails', 'worker').lag(), 2)
      await log.consumer('mails', 'worker').close()
    })

    test('a late ack does not end it', async ({ log }) => {
      await log.append('mails', numbered('m', 2))
      const consumer = log.consumer('mails', 'worker', { maxInFlight: 1 })
      const codes: unknown[] = []
      const seen: string[] = []
      const handler = async (event: { text(): string }, { attempt }: { attempt: number }) => {
        seen.push(`${event.text()} ${attempt}`)
        if (seen.length === 1) await log.cursor('mails', 'worker').seek('start')
        await log.topics()
        if (event.text() === 'm2') void consumer.close()
      }
      const onError = (error: unknown): void => void codes.push((error as { code: string }).code)
      await consumer.run(handler, { onError })
      assertEqual(codes, ['GOETHE_DELIVERY_EXPIRED'])
      assertEqual(seen, ['m1 1', 'm1 1', 'm2 1'])
    })

    test('ends with what ends the consumer, or what onError throws', async ({ log }) => {
      await log.append('mails', numbered('m', 2))
      const fail = (): never => {
        throw new Error('no')
      }
      const run = (options: ConsumerOptions, runOptions: RunOptions): Promise<void> =>
        log.consumer('mails', 'worker', options).run(fail, runOptions)
      const stopping = run({}, { onError: fail })
      assertEqual(await stopping.catch(({ message }: Error) => message), 'no')
      const controller = abortController()
      const aborted = assertRejects('GOETHE_ABORTED', run({ signal: controller.signal }, silent))
      controller.abort()
      await aborted
      await appendTexts(log, 'mails', 'm3')
      let onError!: () => void
      // A worker that starts after the reader would take the cursor back, and never end.
      const hasStarted = new Promise<void>((resolve) => (onError = () => resolve()))
      const fenced = assertRejects('GOETHE_FENCED', run({ retryDelayMs: 0 }, { onError }))
      await hasStarted
      await log.cursor('mails', 'worker').read().toArray()
      await fenced
      const closed = assertRejects('GOETHE_CLOSED', run({ retryDelayMs: 0 }, silent))
      await log.close()
      await closed
    })

    test('wrong arguments are refused', async ({ log }) => {
      const consumer = log.consumer('mails', 'worker')
      const handler = (): void => undefined
      await assertRejectsWithArgumentError(() => consumer.run('x' as never))
      for (const wrong of [
        { concurrency: 0 },
        { handlerTimeoutMs: 0 },
        { onError: 5 },
        { signal: 5 },
      ] as object[]) {
        await assertRejectsWithArgumentError(() => consumer.run(handler, wrong))
      }
    })
  })
}
