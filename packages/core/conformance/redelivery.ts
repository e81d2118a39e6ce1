/** The cases of events that a consumer does not acknowledge. They come again, until they become dead letters. */
import { assert, assertEqual, assertRejects } from './assert.js'
import {
  dead,
  hasCome,
  seenBy,
  sequencesOf,
  start,
  topic,
  untilRunning,
} from './consumer-instances.js'
import type { Suite } from './suite.js'
import {
  abortController,
  assertSound,
  eventsOf,
  nextOf,
  numbered,
  payload,
  range,
  takeFrom,
  texts,
} from './support.js'

export function redeliveryTests({ group, test }: Suite): void {
  group('consumer: redelivery', () => {
    test('a nack delivers again, with the next attempt', async ({ log }) => {
      await log.append(topic, numbered('o', 2))
      const { deliveries } = start(log)
      await (await nextOf(deliveries)).nack()
      const again = await nextOf(deliveries)
      assertEqual([again.event.sequence, again.attempt], [1, 2])
      assertEqual((await nextOf(deliveries)).event.sequence, 2)
    })

    test(
      'a nack with a delay lets others go first',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await log.append(topic, numbered('o', 3))
        const { deliveries } = start(log)
        await (await nextOf(deliveries)).nack({ delayMs: 5000 })
        assertEqual(await sequencesOf(deliveries, 2), [2, 3])
        const next = nextOf(deliveries)
        clock.advance(4998)
        await log.append(topic, payload('o4'))
        assertEqual((await next).event.sequence, 4)
        const late = nextOf(deliveries)
        clock.advance(10)
        const again = await late
        assertEqual([again.event.sequence, again.attempt], [1, 2])
      },
    )

    test('an event that went back cannot be acknowledged, but an ack can be repeated', async (s) => {
      const { log } = s
      await log.append(topic, numbered('o', 3))
      const { deliveries } = start(log, {})
      const [failed, postponed, handled] = await takeFrom(deliveries, 3)
      const later = { delayMs: 3_600_000 }
      await Promise.all([failed!.nack(later), postponed!.postpone(later), handled!.ack()])
      await assertRejects('GOETHE_DELIVERY_EXPIRED', failed!.ack())
      await assertRejects('GOETHE_DELIVERY_EXPIRED', postponed!.ack())
      await handled!.ack()
      assertEqual(await log.cursor(topic, 'mailer').lag(), 2)
    })

    test("'onError' can postpone the event of a failed handler", async ({ log }) => {
      await log.append(topic, numbered('o', 1))
      const worker = log.consumer(topic, 'mailer', { maxAttempts: 1, deadLetter: 'dead' })
      const postponed: Promise<void>[] = []
      const running = worker.run(() => Promise.reject(new Error('too many requests')), {
        onError: (_, delivery) => void postponed.push(delivery.postpone({ delayMs: 3_600_000 })),
      })
      await worker.idle()
      await worker.close()
      await Promise.all([running, ...postponed])
      const [cursor] = await log.cursors({ topic })
      assertEqual([postponed.length, cursor!.retrying, cursor!.failed], [1, 1, undefined])
    })

    test("'onError' hears once of a lost event that it settles without waiting", async (s) => {
      const { log } = s
      for (const action of ['ack', 'nack'] as const) {
        await log.append(topic, numbered('o', 1))
        const worker = log.consumer(topic, 'mailer')
        const errors: string[] = []
        const loseAndFail = async (): Promise<void> => {
          await log.cursor(topic, 'mailer').seek('end')
          void worker.close()
          throw new Error('failed')
        }
        await worker.run(loseAndFail, {
          onError: (error, delivery) => {
            errors.push(String(error))
            void delivery[action]()
          },
        })
        assertEqual(errors, ['Error: failed'])
      }
    })

    test('what is not acknowledged in time is delivered again', { needs: ['clock'] }, async (s) => {
      const { log, clock } = s
      await log.append(topic, numbered('o', 1))
      const { deliveries } = start(log, { ackTimeoutMs: 1000 })
      const first = await nextOf(deliveries)
      await untilRunning(log)
      const next = nextOf(deliveries)
      clock.advance(1001)
      const second = await next
      assertEqual([second.event.sequence, second.attempt], [1, 2])
      await assertRejects('GOETHE_DELIVERY_EXPIRED', first.ack())
      await assertRejects('GOETHE_DELIVERY_EXPIRED', first.nack())
      await second.ack()
      assertEqual(await log.cursor(topic, 'mailer').lag(), 0)
    })

    test(
      'a nack without a delay is delivered again at once, and later each time after that',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await log.append(topic, numbered('o', 1))
        const { deliveries } = start(log, { retryDelayMs: 1000, retryDelayMsMax: 3000 })
        await (await nextOf(deliveries)).nack()
        await (await nextOf(deliveries)).nack()
        // Each waits for half of its delay at least, and for all of it at most.
        for (const [attempt, delayMs] of [
          [3, 1000],
          [4, 2000],
          [5, 3000],
          [6, 3000],
        ] as const) {
          const next = nextOf(deliveries)
          clock.advance(delayMs / 2 - 1)
          assertEqual(await hasCome(log, next), false, `that attempt ${attempt} came early`)
          clock.advance(delayMs / 2 + 1)
          const again = await next
          assertEqual(again.attempt, attempt)
          await again.nack()
        }
      },
    )

    test('with a retryDelayMs of 0 all retries come at once', async ({ log }) => {
      await log.append(topic, numbered('o', 1))
      const { deliveries } = start(log, { retryDelayMs: 0 })
      for (const attempt of range(1, 5)) {
        const delivery = await nextOf(deliveries)
        assertEqual(delivery.attempt, attempt)
        await delivery.nack()
      }
    })

    test('a nack with a delay of 0 comes at once, whatever the attempt', async ({ log }) => {
      await log.append(topic, numbered('o', 1))
      const { deliveries } = start(log)
      for (const attempt of range(1, 5)) {
        const delivery = await nextOf(deliveries)
        assertEqual(delivery.attempt, attempt)
        await delivery.nack({ delayMs: 0 })
      }
    })

    test(
      'the delay of a nack outlives a restart, which costs no attempt',
      { needs: ['clock', 'reopen'] },
      async (subject) => {
        await subject.log.append(topic, numbered('o', 3))
        const [first] = await takeFrom(start(subject.log).deliveries, 1)
        await first!.nack({ delayMs: 3_600_000 })
        await subject.reopen()
        subject.clock.advance(1_800_000)
        await subject.reopen()
        const { deliveries } = start(subject.log)
        const others = await takeFrom(deliveries, 2)
        assertEqual(
          others.map(({ event }) => event.sequence),
          [2, 3],
        )
        for (const other of others) await other.ack()
        const next = nextOf(deliveries)
        subject.clock.advance(1_799_999)
        assertEqual(await hasCome(subject.log, next), false, 'that it came early')
        subject.clock.advance(1)
        const again = await next
        assertEqual([again.event.sequence, again.attempt], [1, 2])
      },
    )

    test(
      'a clock that was a year ahead when an event was postponed does not keep it back for a year',
      { needs: ['clock', 'reopen'] },
      async (subject) => {
        const { clock } = subject
        const right = clock.now()
        clock.set(right + 31_536_000_000_000_000n)
        await subject.log.append(topic, numbered('o', 2))
        await (await nextOf(start(subject.log).deliveries)).nack({ delayMs: 5000 })
        clock.set(right)
        await subject.reopen()
        const { deliveries } = start(subject.log)
        // The consumer has begun once it delivers the event behind the postponed one.
        await (await nextOf(deliveries)).ack()
        const next = nextOf(deliveries)
        assertEqual(await hasCome(subject.log, next), false, 'that it came early')
        clock.advance(5001)
        const again = await next
        assertEqual([again.event.sequence, again.attempt], [1, 2])
      },
    )

    test(
      'a clock that is set back delays no redelivery',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await log.append(topic, numbered('o', 2))
        const { deliveries } = start(log, { ackTimeoutMs: 1000 })
        await nextOf(deliveries)
        await (await nextOf(deliveries)).nack({ delayMs: 500 })
        clock.set(clock.now() - 3_600_000_000_000n)
        const postponed = nextOf(deliveries)
        clock.advance(501)
        assertEqual((await postponed).event.sequence, 2)
        const forgotten = nextOf(deliveries)
        clock.advance(500)
        assertEqual((await forgotten).event.sequence, 1)
      },
    )

    test(
      'postponed events take no room from new ones',
      { needs: ['clock'], cost: 'heavy' },
      async ({ log, clock }) => {
        const count = 10_200
        await log.append(topic, numbered('o', count))
        const { deliveries } = start(log, { maxInFlight: 10_000 })
        const nacks: Promise<void>[] = []
        while (nacks.length < count) {
          nacks.push((await nextOf(deliveries)).nack({ delayMs: 60_000 }))
        }
        await Promise.all(nacks)
        const next = nextOf(deliveries)
        clock.advance(60_000)
        const again = await next
        assertEqual([again.event.sequence, again.attempt], [1, 2])
      },
    )

    test(
      'the timeout of an event runs from when the program gets it',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await log.append(topic, numbered('o', 40))
        const { deliveries } = start(log, { ...dead, ackTimeoutMs: 1000 })
        // Some of them are fetched ahead while others are under way.
        const attempts: number[] = []
        for (const round of range(1, 8)) {
          const held = await takeFrom(deliveries, 5)
          attempts.push(...held.map(({ attempt }) => attempt))
          assertEqual(held[0]!.event.sequence, (round - 1) * 5 + 1)
          clock.advance(600)
          await Promise.all(held.map((delivery) => delivery.ack()))
        }
        assertEqual([...new Set(attempts)], [1], 'the attempts')
        assertEqual(await log.cursor(topic, 'mailer').lag(), 0)
        assertEqual(await log.topics(), [topic])
      },
    )

    test(
      'extend starts the time-out anew',
      { needs: ['clock', 'inProcess'] },
      async ({ log, clock }) => {
        await log.append(topic, numbered('o', 1))
        const { deliveries } = start(log, { ackTimeoutMs: 1000 })
        const first = await nextOf(deliveries)
        for (let turn = 0; turn < 5; turn++) {
          clock.advance(900)
          first.extend()
        }
        await first.ack()
        assertEqual(await log.cursor(topic, 'mailer').lag(), 0)
      },
    )

    test('an instance that hangs stops nobody', { needs: ['clock'] }, async ({ log, clock }) => {
      await log.append(topic, numbered('o', 6))
      const hanging = start(log, { maxInFlight: 1, ackTimeoutMs: 1000 })
      const held = await nextOf(hanging.deliveries)
      assertEqual(held.event.sequence, 1)
      const { deliveries } = start(log)
      for (const delivery of await takeFrom(deliveries, 5)) await delivery.ack()
      const next = nextOf(deliveries)
      clock.advance(1001)
      const again = await next
      assertEqual([again.event.sequence, again.attempt], [1, 2])
      await again.ack()
      assertEqual(await log.cursor(topic, 'mailer').lag(), 0)
    })

    test('an instance that stops asking stops nobody', async ({ log }) => {
      await log.append(topic, numbered('o', 4))
      const slow = start(log, { maxInFlight: 1 })
      await nextOf(slow.deliveries)
      // It asks for one more, which it may not hold.
      void slow.deliveries.next().catch(() => undefined)
      const { deliveries } = start(log)
      assertEqual(await sequencesOf(deliveries, 3), [2, 3, 4])
    })

    test('breaking the loop gives back what is held', async ({ log }) => {
      await log.append(topic, numbered('o', 3))
      for await (const delivery of log.consumer(topic, 'mailer')) {
        assertEqual(delivery.event.sequence, 1)
        break
      }
      const again = await nextOf(start(log).deliveries)
      assertEqual(again.event.sequence, 1)
    })

    test('closing gives what is held to other instances', async ({ log }) => {
      await log.append(topic, numbered('o', 3))
      const first = start(log)
      const held = await takeFrom(first.deliveries, 3)
      const second = start(log)
      const next = nextOf(second.deliveries)
      await first.consumer.close()
      assertEqual((await next).event.sequence, 1)
      assertEqual(await sequencesOf(second.deliveries, 2), [2, 3])
      await assertRejects('GOETHE_DELIVERY_EXPIRED', held[0]!.ack())
    })

    test('a closed consumer ends its loop', async ({ log }) => {
      const { consumer, deliveries } = start(log)
      const next = deliveries.next()
      await log.append('other', payload('x'))
      await consumer.close()
      await consumer.close()
      assertEqual((await next).done, true)
      assertEqual((await deliveries.next()).done, true)
    })

    test('its signal ends it with GOETHE_ABORTED and gives back', async ({ log }) => {
      await log.append(topic, numbered('o', 1))
      const controller = abortController()
      const { deliveries } = start(log, { signal: controller.signal })
      await nextOf(deliveries)
      const next = assertRejects('GOETHE_ABORTED', deliveries.next())
      controller.abort()
      await next
      assertEqual(await seenBy(start(log), 1), [1])
    })

    test('closing the log ends it with GOETHE_CLOSED', async ({ log }) => {
      const { deliveries } = start(log)
      const next = assertRejects('GOETHE_CLOSED', deliveries.next())
      await log.append('other', payload('x'))
      await log.close()
      await next
    })

    test(
      'what was held when the log closed is delivered again',
      { needs: ['reopen'] },
      async (s) => {
        await s.log.append(topic, numbered('o', 4))
        const [one, two] = await takeFrom(start(s.log).deliveries, 3)
        await one!.ack()
        await two!.nack()
        await s.reopen()
        const again = await takeFrom(start(s.log).deliveries, 3)
        assertEqual(
          again.map(({ event }) => event.sequence),
          [2, 3, 4],
        )
        assert(again[0]!.attempt >= 2, 'the attempts of a nacked event are forgotten')
      },
    )
  })

  group('consumer: dead letters', () => {
    test('an event whose attempts are used up goes to the dead letters', async ({ log }) => {
      await log.append(topic, [payload('bad'), payload('good')])
      const { deliveries } = start(log, dead)
      await (await nextOf(deliveries)).nack()
      const second = await nextOf(deliveries)
      assertEqual([second.event.text(), second.attempt], ['bad', 2])
      await second.nack()
      const good = await nextOf(deliveries)
      assertEqual(good.event.text(), 'good')
      await good.ack()
      assertEqual(texts(await eventsOf(log, 'dead')), ['bad'])
      assertEqual(await log.cursor(topic, 'mailer').lag(), 0)
      await assertSound(log)
    })

    test('time-outs use up attempts too', { needs: ['clock'] }, async ({ log, clock }) => {
      await log.append(topic, [payload('bad'), payload('good')])
      const { deliveries } = start(log, { ...dead, ackTimeoutMs: 1000, maxInFlight: 1 })
      await nextOf(deliveries)
      await untilRunning(log)
      for (const expected of ['bad', 'good']) {
        const next = nextOf(deliveries)
        clock.advance(1001)
        assertEqual((await next).event.text(), expected)
      }
      const buried = log.read('dead', { follow: true, limit: 1 })
      assertEqual(texts(await buried.toArray()), ['bad'])
    })

    test('attempts are counted across reopening', { needs: ['reopen'] }, async (subject) => {
      await subject.log.append(topic, payload('bad'))
      await (await nextOf(start(subject.log, dead).deliveries)).nack()
      await subject.reopen()
      const second = await nextOf(start(subject.log, dead).deliveries)
      assertEqual(second.attempt, 2)
      await second.nack()
      assertEqual(texts(await eventsOf(subject.log, 'dead')), ['bad'])
      await subject.reopen()
      assertEqual(await subject.log.cursor(topic, 'mailer').lag(), 0)
      assertEqual(texts(await eventsOf(subject.log, 'dead')), ['bad'])
    })

    test('the last attempt may end with the log', { needs: ['reopen'] }, async (subject) => {
      await subject.log.append(topic, [payload('bad'), payload('good')])
      const { deliveries } = start(subject.log, { ...dead, maxInFlight: 1 })
      await (await nextOf(deliveries)).nack()
      assertEqual((await nextOf(deliveries)).attempt, 2)
      await subject.reopen()
      const good = await nextOf(start(subject.log, dead).deliveries)
      assertEqual([good.event.text(), good.attempt], ['good', 1])
      await good.ack()
      assertEqual(texts(await eventsOf(subject.log, 'dead')), ['bad'])
      assertEqual(await subject.log.cursor(topic, 'mailer').lag(), 0)
      await assertSound(subject.log)
    })

    test("the log emits 'deadLetter'", { needs: ['inProcess'] }, async ({ log, inProcess }) => {
      await log.append(topic, payload('bad'))
      const emitted: unknown[] = []
      inProcess.on('deadLetter', ({ event, consumer, deadLetter, attempts }) => {
        emitted.push([event.text(), consumer, deadLetter, attempts])
      })
      const { deliveries } = start(log, dead)
      await (await nextOf(deliveries)).nack()
      await (await nextOf(deliveries)).nack()
      assertEqual(emitted, [['bad', 'mailer', 'dead', 2]])
    })
  })
}
