import type { ConsumerApi, Delivery, EventHandler, RunOptions } from '@goethe/core'
import { type Program, allWays, embeddedWays } from '../program.js'
import { dataOf, endOf, gate, hourMs, poll } from './support.js'

/** Runs a worker until it has no work left. Returns the data of the events whose handler has returned. */
async function work(
  worker: ConsumerApi,
  handle?: EventHandler,
  options?: RunOptions,
): Promise<unknown[]> {
  const handled: unknown[] = []
  const running = worker.run(
    async (event, delivery) => {
      await handle?.(event, delivery)
      handled.push(event.data)
    },
    { onError: () => undefined, ...options },
  )
  await Promise.all([running, worker.idle().then(() => worker.close())])
  return handled
}

const deadLetters = { maxAttempts: 3, deadLetter: 'failed', retryDelayMs: 0 }

export const consumers: Program[] = [
  {
    title: 'the workers of a group share the events, and another group gets all',
    async run({ log }) {
      const [one, two, other] = await Promise.all(
        ['billing', 'billing', 'mailing'].map((name) => work(log.consumer('orders', name))),
      )
      return [[...one!, ...two!].map(String).sort().join(), other!.join()]
    },
    gives: ['1,2,3,4,5,6', '1,2,3,4,5,6'],
  },
  {
    title: 'a group for new events gets those that came while it was down',
    async run({ log }) {
      const start = () => work(log.consumer('orders', 'billing', { from: 'end' }))
      const first = await start()
      await log.append('orders', { data: 7 })
      return [first, await start()]
    },
    gives: [[], [7]],
  },
  {
    title: 'a consumer continues where a cursor has stopped',
    async run({ log }) {
      await poll(log.cursor('orders', 'billing'), { limit: 4 })
      return work(log.consumer('orders', 'billing'))
    },
    gives: [5, 6],
    ways: allWays,
  },
  {
    title: 'a worker fetches a batch, and acknowledges it backwards',
    async run({ log }) {
      const batch: Delivery[] = []
      for await (const delivery of log.consumer('orders', 'billing', { maxInFlight: 4 })) {
        if (batch.unshift(delivery) < 4) continue
        await Promise.all(batch.map((one) => one.ack()))
        break
      }
      return work(log.consumer('orders', 'billing'))
    },
    gives: [5, 6],
    ways: allWays,
  },
  {
    title: 'the next worker gets the event that was left pending',
    async run({ log }) {
      for await (const delivery of log.consumer('orders', 'billing')) {
        if (delivery.event.data !== 2) await delivery.ack()
        if (delivery.event.data === 6) break
      }
      return work(log.consumer('orders', 'billing'))
    },
    gives: [2],
  },
  {
    title: 'an event comes again when its ack is overdue',
    async run({ log, clock }) {
      const seen: Delivery[] = []
      for await (const delivery of log.consumer('orders', 'billing', {
        from: 6,
        ackTimeoutMs: 5000,
      })) {
        if (seen.push(delivery) === 2)
          return [delivery.attempt, seen[0]!.signal.aborted, await endOf(delivery.ack())]
        clock.advance(6000)
      }
      return 'The loop has ended'
    },
    gives: [2, true, 'done'],
    ways: embeddedWays,
  },
  {
    title: 'the delay of a nack outlasts its worker',
    async run({ log, clock }) {
      const start = (handle?: EventHandler) => work(log.consumer('orders', 'billing'), handle)
      await start(({ data }, delivery) => data === 2 && delivery.nack({ delayMs: hourMs }))
      const early = await start()
      clock.advance(hourMs)
      return [early, await start()]
    },
    gives: [[], [2]],
    ways: embeddedWays,
  },
  {
    title: 'a poison event is parked, and replayed after a fix',
    async run({ log }) {
      const attempts: number[] = []
      await work(log.consumer('orders', 'billing', deadLetters), ({ data }, { attempt }) => {
        if (data !== 2) return
        attempts.push(attempt)
        throw new Error('Declined')
      })
      const { count } = await log.replayDeadLetters('failed')
      return [attempts, count, await work(log.consumer('orders', 'billing', deadLetters))]
    },
    gives: [[1, 2, 3], 1, [2]],
  },
  {
    title: 'a handler gives up an event at its first attempt',
    async run({ goethe, log }) {
      let calls = 0
      await work(log.consumer('orders', 'billing', deadLetters), ({ data }) => {
        calls++
        if (data === 2) throw new goethe.PermanentError('No such card')
      })
      return [calls, await dataOf(log.read('failed'))]
    },
    gives: [6, [2]],
  },
  {
    title: 'the events of a key keep their order during a retry',
    async run({ log }) {
      const worker = log.consumer('orders', 'billing', { orderBy: 'customer', ...deadLetters })
      const failOnce: EventHandler = ({ data }, { attempt }) => {
        if (data === 1 && attempt === 1) throw new Error('Busy')
      }
      const handled = await work(worker, failOnce, { concurrency: 4 })
      return [1, 0].map((customer) => handled.filter((day) => Number(day) % 2 === customer))
    },
    gives: [
      [1, 3, 5],
      [2, 4, 6],
    ],
  },
  {
    title: 'a processor writes each result once, also after a rewind',
    async run({ log }) {
      const process = () =>
        work(
          log.consumer('orders', 'billing', { match: { tags: ['customer:0'] } }),
          ({ id, data }) => log.append('invoices', { data }, { idempotencyKey: String(id) }),
        )
      await process()
      await log.cursor('orders', 'billing').seek('start')
      return [await process(), await dataOf(log.read('invoices'))]
    },
    gives: [
      [2, 4, 6],
      [2, 4, 6],
    ],
  },
  {
    title: 'a shutdown lets the running handler finish',
    async run({ log }) {
      const worker = log.consumer('orders', 'billing')
      const [begun, finish] = [gate(), gate()]
      const running = worker.run(() => {
        begun.open()
        return finish.opened
      })
      await begun.opened
      const closing = worker.close()
      finish.open()
      await Promise.all([running, closing])
      return work(log.consumer('orders', 'billing'))
    },
    gives: [2, 3, 4, 5, 6],
  },
  {
    title: 'a look at the lag disturbs no worker',
    async run({ log }) {
      let lag = 0
      const handled = await work(log.consumer('orders', 'billing'), async ({ data }) => {
        if (data === 1) lag = await log.cursor('orders', 'billing', { from: 'end' }).lag()
      })
      return [lag, handled]
    },
    gives: [6, [1, 2, 3, 4, 5, 6]],
  },
  {
    title: 'an operator pauses a consumer, looks at its queue, and resumes it',
    async run({ log }) {
      await work(log.consumer('orders', 'billing'))
      await log.pauseConsumer('orders', 'billing')
      await log.append('orders', { data: 7 })
      const { paused, waiting } = (await log.cursors())[0]!
      await log.resumeConsumer('orders', 'billing')
      return [paused, waiting, await work(log.consumer('orders', 'billing'))]
    },
    gives: [true, 1, [7]],
  },
  {
    title: 'a delayed job runs when it is due, unless it was removed',
    async run({ log, clock }) {
      for (const data of [1, 2])
        await log.schedule('reminders', { data }, { key: `order-${data}`, delayMs: hourMs })
      await log.unschedule('reminders', 'order-1')
      const early = await work(log.consumer('reminders', 'mailing'))
      clock.advance(hourMs)
      return [early, await work(log.consumer('reminders', 'mailing'))]
    },
    gives: [[], [2]],
    ways: embeddedWays,
  },
]
