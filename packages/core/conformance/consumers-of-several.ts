/** Consumers of several topics, and of events that match a query. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import type { TopicSelector } from '../src/contract/api/read-api.js'
import { assertArgumentError, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { appendTexts, assertSound, iterate, nextOf, range, takeFrom } from './support.js'
import { anyMatch } from '../src/contract/consumer/open-workers.js'

const orders = { prefix: 'order-' }

export function consumerOfSeveralTests({ group, test }: Suite): void {
  group('consumer of several topics', () => {
    test('delivers in the order of the log, also topics that come later', async (s) => {
      const { log } = s
      await appendOrders(log)
      const deliveries = start(log, orders)
      assertEqual(await textsOf(deliveries, 4), ['a1', 'b1', 'a2', 'c1'])
      const next = nextOf(deliveries)
      await appendTexts(log, 'mails', 'another mail')
      await appendTexts(log, 'order-d', 'd1')
      const { event, attempt } = await next
      assertEqual([event.topic, event.sequence, event.text(), attempt], ['order-d', 1, 'd1', 1])
    })

    test(
      'what was acknowledged out of order is not delivered again',
      { needs: ['reopen'] },
      async (subject) => {
        for (const count of range(1, 8)) {
          await appendTexts(subject.log, `order-${count % 3}`, `${count}`)
          await appendTexts(subject.log, 'mails', 'mail')
        }
        const held = await takeFrom(start(subject.log, orders), 8)
        for (const index of [4, 1, 2, 7]) await held[index]!.ack()
        await assertState(subject.log, { ahead: 4, lag: 4 })
        await assertSound(subject.log)
        await subject.reopen()
        await assertState(subject.log, { ahead: 4, lag: 4 })
        const again = await takeFrom(start(subject.log, orders), 4)
        assertEqual(
          again.map(({ event, attempt }) => [event.text(), attempt]),
          ['1', '4', '6', '7'].map((text) => [text, 2]),
        )
        await again[2]!.ack()
        await assertState(subject.log, { ahead: 5, lag: 3 })
        await again[0]!.ack()
        await assertState(subject.log, { ahead: 3, lag: 2 })
        for (const delivery of again) await delivery.ack()
        await assertState(subject.log, { ahead: 0, lag: 0 })
        await assertSound(subject.log)
      },
    )

    test(
      'attempts and delays outlive a restart',
      { needs: ['reopen', 'clock'] },
      async (subject) => {
        const { clock } = subject
        await appendOrders(subject.log)
        const [first, second] = await takeFrom(start(subject.log, '*'), 2)
        await first!.nack({ delayMs: 60_000 })
        await second!.nack()
        await subject.reopen()
        clock.advance(30_000)
        await subject.reopen()
        const deliveries = start(subject.log, '*')
        const others = await takeFrom(deliveries, 4)
        assertEqual(
          others.map(({ event, attempt }) => [event.text(), attempt]),
          [
            ['b1', 2],
            ['mail', 1],
            ['a2', 1],
            ['c1', 1],
          ],
        )
        for (const delivery of others) await delivery.ack()
        await assertState(subject.log, { ahead: 4, lag: 1 })
        const next = nextOf(deliveries)
        clock.advance(30_000)
        const again = await next
        assertEqual([again.event.text(), again.attempt], ['a1', 2])
        await again.ack()
        await assertState(subject.log, { ahead: 0, lag: 0 })
      },
    )

    test('events that are gone are skipped', async ({ log }) => {
      await appendOrders(log)
      // Otherwise a server may not have heard yet that these attempts have begun, and would take them back.
      const deliveries = start(log, '*', { hold: false, maxAttempts: Infinity })
      const held = await takeFrom(deliveries, 5)
      await log.deleteTopic('order-a')
      await log.trim('order-b', { before: 2 })
      await held[4]!.ack()
      for (const delivery of held.slice(0, 4)) await delivery.nack()
      const mail = await nextOf(deliveries)
      assertEqual(mail.event.text(), 'mail')
      await mail.ack()
      // The retries have their turn between the two new events at the latest.
      for (const sequence of [1, 2]) {
        await appendTexts(log, 'order-a', 'new')
        const next = await nextOf(deliveries)
        assertEqual([next.event.text(), next.event.sequence], ['new', sequence])
        await next.ack()
      }
      await assertState(log, { ahead: 0, lag: 0 })
      await assertSound(log)
    })

    test('a commit of its cursor keeps what was acknowledged ahead', async ({ log }) => {
      await appendOrders(log)
      const held = await takeFrom(start(log, '*'), 5)
      for (const index of [1, 2, 4]) await held[index]!.ack()
      await log.cursor('*', 'worker').commit(held[0]!.event)
      await assertState(log, { ahead: 1, lag: 1 })
      assertEqual(await textsOf(start(log, '*'), 1), ['a2'])
    })

    test('seek while consuming goes on from there', async ({ log }) => {
      await appendOrders(log)
      const deliveries = start(log, '*')
      const held = await takeFrom(deliveries, 5)
      await log.cursor('*', 'worker').seek(held[3]!.event.id)
      await assertRejects('GOETHE_DELIVERY_EXPIRED', held[0]!.ack())
      assertEqual(await textsOf(deliveries, 2), ['a2', 'c1'])
    })

    test('from says where it begins that has no position', async ({ log }) => {
      await appendOrders(log)
      const [, , third] = await log.read('*').toArray()
      assertEqual(await textsOf(start(log, '*', { from: third!.id }), 3), ['mail', 'a2', 'c1'])
      await assertArgumentError(() => log.consumer('*', 'another', { from: 2 }))
    })
  })

  group('consumer: match', () => {
    const match = { types: ['Placed'] }

    for (const topics of ['orders', '*'] as const) {
      test(`delivers what matches and passes the rest, in ${topics}`, async ({ log }) => {
        await log.append('orders', [placed('1'), 'plain', { type: 'Paid' }, placed('2'), 'plain'])
        const deliveries = start(log, topics, { match })
        const held = await takeFrom(deliveries, 2)
        assertEqual(
          held.map(({ event }) => event.text()),
          ['1', '2'],
        )
        const next = nextOf(deliveries)
        await log.append('orders', ['plain', placed('3')])
        assertEqual((await next).event.text(), '3')
        await held[0]!.ack()
        await held[1]!.ack()
        await (await next).ack()
        assertEqual(await log.cursor(topics, 'worker').lag(), 0)
        await assertSound(log)
      })

      test(
        `events that do not match leave no lag, in ${topics}`,
        { needs: ['clock', 'reopen'] },
        async (subject) => {
          const { log, clock } = subject
          await log.append('orders', [placed('1'), 'plain'])
          const deliveries = start(log, topics, { match })
          await (await nextOf(deliveries)).ack()
          const next = nextOf(deliveries)
          await log.append('orders', ['plain', 'plain'])
          while ((await log.cursor(topics, 'worker').lag()) > 0) clock.advance(1000)
          await log.append('orders', 'plain')
          await log.append('orders', placed('2'))
          assertEqual((await next).event.text(), '2')
          await subject.reopen()
          assertEqual(await textsOf(start(subject.log, topics, { match }), 1), ['2'])
        },
      )
    }

    test('an event goes to an instance that wants it', async ({ log }) => {
      const old = start(log, '*', { match, maxInFlight: 1 })
      const first = nextOf(old)
      await log.append('orders', placed('0'))
      await first
      // A new version of the program also handles another type. It has begun once it has what the old
      // one may not hold.
      const fresh = start(log, '*', { match: { types: ['Placed', 'Paid'] }, maxInFlight: 1 })
      const second = nextOf(fresh)
      await log.append('orders', placed('1'))
      for (const delivery of [first, second]) await (await delivery).ack()
      const [ofOld, ofFresh] = [nextOf(old), nextOf(fresh)]
      await log.append('orders', { type: 'Paid', payload: '2' })
      assertEqual((await ofFresh).event.text(), '2')
      await log.append('orders', [{ type: 'Sent' }, { type: 'Paid', payload: '3' }, placed('4')])
      await (await ofFresh).ack()
      const third = await nextOf(fresh)
      assertEqual(third.event.text(), '3')
      assertEqual((await ofOld).event.text(), '4')
      // Nobody is left who wants this one, so it waits.
      const [, fourth] = [await third.nack(), await ofOld]
      await fresh.return?.()
      await fourth.ack()
      const last = nextOf(old)
      await log.append('orders', placed('5'))
      await (await last).ack()
      assertEqual(await log.cursor('*', 'worker').lag(), 1)
      const again = await nextOf(start(log, '*', { match: { types: ['Placed', 'Paid'] } }))
      assertEqual([again.event.text(), again.attempt], ['3', 2])
      await again.ack()
      assertEqual(await log.cursor('*', 'worker').lag(), 0)
    })
  })
}

function placed(payload: string): { type: string; payload: string } {
  return { type: 'Placed', payload }
}

function start(
  log: EventLogApi,
  topics: TopicSelector,
  options: ConsumerOptions = {},
): AsyncIterator<Delivery, undefined> {
  // Each stands for a program of its own.
  return iterate(log.consumer(topics, 'worker', { ...anyMatch, ...options }))
}

async function textsOf(deliveries: AsyncIterator<Delivery>, count: number): Promise<string[]> {
  return (await takeFrom(deliveries, count)).map(({ event }) => event.text())
}

async function assertState(
  log: EventLogApi,
  expected: { ahead: number; lag: number },
): Promise<void> {
  const [cursor] = await log.cursors()
  assertEqual({ ahead: cursor!.acknowledgedAhead, lag: cursor!.lag }, expected)
}

/** Two events of one order, one each of two others, and a mail between them. */
async function appendOrders(log: EventLogApi): Promise<void> {
  await appendTexts(log, 'order-a', 'a1')
  await appendTexts(log, 'order-b', 'b1')
  await appendTexts(log, 'mails', 'mail')
  await appendTexts(log, 'order-a', 'a2')
  await appendTexts(log, 'order-c', 'c1')
}
