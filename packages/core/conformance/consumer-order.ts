/** Consumers that keep events with the same topic or tag in order. */
import type { NewEvent } from '../src/contract/api/append-api.js'
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import { assertArgumentError, assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, iterate, nextOf, range, takeFrom, texts } from './support.js'

export function consumerOrderTests({ group, test }: Suite): void {
  group('consumer: orderBy', () => {
    test('events with the same tag come one after the other', async ({ log }) => {
      await log.append('orders', [
        of(4, 'a'),
        of(4, 'b'),
        of(5, 'c'),
        'plain',
        of(5, 'd'),
        of(4, 'e'),
      ])
      const deliveries = start(log)
      const [a, c, plain] = await takeFrom(deliveries, 3)
      assertEqual(texts([a!.event, c!.event, plain!.event]), ['a', 'c', 'plain'])
      const next = nextOf(deliveries)
      await plain!.ack()
      assertEqual(await hasCome(log, next), false, 'that an event came before its turn')
      await a!.ack()
      const b = await next
      assertEqual(b.event.text(), 'b')
      await c!.ack()
      assertEqual((await nextOf(deliveries)).event.text(), 'd')
      await b.ack()
      assertEqual((await nextOf(deliveries)).event.text(), 'e')
      await assertSound(log)
    })

    test('a retry keeps back only what comes after it', { needs: ['clock'] }, async (s) => {
      const { log, clock } = s
      await log.append('orders', [of(4, 'a'), of(4, 'b'), of(5, 'c'), of(5, 'd')])
      const deliveries = start(log)
      await (await nextOf(deliveries)).nack({ delayMs: 60_000 })
      for (const expected of ['c', 'd']) {
        const delivery = await nextOf(deliveries)
        assertEqual(delivery.event.text(), expected)
        await delivery.ack()
      }
      const next = nextOf(deliveries)
      assertEqual(await hasCome(log, next), false, 'that an event overtook the one before it')
      clock.advance(60_000)
      const again = await next
      assertEqual([again.event.text(), again.attempt], ['a', 2])
      await again.ack()
      assertEqual((await nextOf(deliveries)).event.text(), 'b')
    })

    test('an event that is set aside lets the next one go', async ({ log }) => {
      await log.append('orders', [of(4, 'bad'), of(4, 'good')])
      const deliveries = start(log, { maxAttempts: 2, deadLetter: 'dead' })
      await (await nextOf(deliveries)).nack()
      await (await nextOf(deliveries)).nack()
      const good = await nextOf(deliveries)
      assertEqual([good.event.text(), good.attempt], ['good', 1])
      assertEqual(texts(await eventsOf(log, 'dead')), ['bad'])
    })

    test('an event with two of the tags waits for both', async ({ log }) => {
      const transfer = { tags: ['customer:4', 'customer:5'], payload: 'transfer' }
      await log.append('orders', [of(4, 'a'), of(5, 'b'), transfer, of(4, 'c'), of(6, 'd')])
      const deliveries = start(log)
      const [a, b, d] = await takeFrom(deliveries, 3)
      assertEqual(texts([a!.event, b!.event, d!.event]), ['a', 'b', 'd'])
      const next = nextOf(deliveries)
      await b!.ack()
      assertEqual(await hasCome(log, next), false, 'that an event came before its turn')
      await a!.ack()
      assertEqual((await next).event.text(), 'transfer')
      await (await next).ack()
      assertEqual((await nextOf(deliveries)).event.text(), 'c')
    })

    test(
      'the order outlives a restart and holds for all instances',
      { needs: ['reopen'] },
      async (subject) => {
        for (const text of ['a', 'b', 'c']) {
          for (const customer of [4, 5]) await subject.log.append(`order-${customer}`, text)
        }
        const options = { orderBy: 'topic', maxInFlight: 1 }
        const first = start(subject.log, options, '*')
        await (await nextOf(first)).nack({ delayMs: 0 })
        await (await nextOf(first)).ack()
        await subject.reopen()
        const workers = [start(subject.log, options, '*'), start(subject.log, options, '*')]
        const seen: string[] = []
        let acknowledged = 0
        const rounds = workers.map(async (deliveries) => {
          for await (const { event, ack } of { [Symbol.asyncIterator]: () => deliveries }) {
            seen.push(`${event.topic} ${event.text()}`)
            // The other instance gets its turn before this event is acknowledged.
            await subject.log.read('*').toArray()
            await ack()
            if (++acknowledged === 5) for (const worker of workers) void worker.return?.()
          }
        })
        await Promise.all(rounds)
        for (const customer of [4, 5]) {
          const own = seen.filter((text) => text.startsWith(`order-${customer}`))
          assertEqual(
            own,
            ['a', 'b', 'c'].slice(3 - own.length).map((text) => `order-${customer} ${text}`),
          )
        }
        await assertSound(subject.log)
      },
    )

    test('many events may wait for one', { cost: 'heavy' }, async ({ log }) => {
      const count = 500
      await log.append(
        'orders',
        range(1, count).map((number) => of(4, `${number}`)),
      )
      await log.append('orders', of(5, 'other'))
      // The other event stays in flight, however long a slow machine needs for the rest.
      const deliveries = start(log, { ackTimeoutMs: 3_600_000 })
      const first = await nextOf(deliveries)
      assertEqual((await nextOf(deliveries)).event.text(), 'other')
      const acks = [first.ack()]
      for (const number of range(2, count)) {
        const delivery = await nextOf(deliveries)
        assertEqual(delivery.event.text(), `${number}`)
        acks.push(delivery.ack())
      }
      await Promise.all(acks)
      assertEqual(await log.cursor('orders', 'worker').lag(), 1)
    })

    test('an instance that asks for an order gets it', async ({ log }) => {
      await log.append('orders', [of(4, 'a'), of(4, 'b'), of(4, 'c')])
      const unordered = start(log, { orderBy: undefined })
      const held = await takeFrom(unordered, 3)
      await held[1]!.ack()
      const ordered = start(log)
      const next = nextOf(ordered)
      assertEqual((await next).event.text(), 'a')
      const last = nextOf(ordered)
      assertEqual(await hasCome(log, last), false, 'that an event came before its turn')
      await (await next).ack()
      assertEqual((await last).event.text(), 'c')
    })

    test('a wrong name is refused', async ({ log }) => {
      for (const orderBy of [
        'account:',
        'account: ',
        'account:*',
        '',
        5,
        null,
        'a\n',
      ] as string[]) {
        await assertArgumentError(() => log.consumer('orders', 'worker', { orderBy }))
      }
    })
  })
}

function of(customer: number, payload: string): NewEvent {
  return { tags: [`customer:${customer}`], payload }
}

function start(
  log: EventLogApi,
  options: ConsumerOptions = {},
  topics = 'orders',
): AsyncIterator<Delivery, undefined> {
  return iterate(log.consumer(topics, 'worker', { orderBy: 'customer', ...options }))
}

/** Whether a delivery has come, by the time that the log has answered some calls. */
async function hasCome(log: EventLogApi, next: Promise<unknown>): Promise<boolean> {
  let came = false
  void next.then(() => (came = true))
  await log.append('other', 'x')
  await eventsOf(log, 'orders')
  return came
}
