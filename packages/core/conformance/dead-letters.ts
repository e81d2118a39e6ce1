/** What dead letters say about themselves, and how they go back to their consumers. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import type { TopicSelector } from '../src/contract/api/read-api.js'
import { assertArgumentError, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { appendTexts, assertSound, eventsOf, iterate, nextOf, takeFrom, texts } from './support.js'

const dead = { maxAttempts: 1, deadLetter: 'mails-failed' }

export function deadLetterTests({ group, test }: Suite): void {
  group('dead letters', () => {
    test('say where they come from, beside what the event had', async ({ log }) => {
      const metadata = { user: 'ada', deadLetter: 'mine' }
      await log.append('mails', ['plain', { type: 'Sent', tags: ['mail:1'], data: 5, metadata }])
      const deliveries = start(log, 'mails', { ...dead, maxAttempts: 2 })
      const [first, second] = await log.read('mails').toArray()
      await (await nextOf(deliveries)).nack({ error: 'earlier' })
      const stack = 'TypeError: no such address\n    at send (mail.js:1:1)'
      const thrown = Object.assign(new TypeError('no such address'), { stack })
      await (await nextOf(deliveries)).nack({ error: thrown })
      await (await nextOf(deliveries)).nack()
      await (await nextOf(deliveries)).nack()
      const [plain, sent] = await eventsOf(log, 'mails-failed')
      const origin = { topic: 'mails', consumer: 'worker', attempts: 2 }
      const error = 'TypeError: no such address'
      assertEqual(plain!.text(), 'plain')
      assertEqual(plain!.metadata, {
        deadLetter: { ...origin, id: String(first!.id), sequence: 1, error, stack },
      })
      assertEqual([sent!.type, sent!.tags, sent!.data], ['Sent', ['mail:1'], 5])
      assertEqual(sent!.metadata, {
        user: 'ada',
        deadLetter: { ...origin, id: String(second!.id), sequence: 2, before: 'mine' },
      })
    })

    test('are not found beside their events, but redacted with them', async ({ log }) => {
      const ofAda = { tags: ['person:ada'] }
      const { lastId } = await log.append('mails', { ...ofAda, payload: 'Ada' })
      await (await nextOf(start(log, 'mails', dead))).nack()
      assertEqual((await eventsOf(log, 'mails-failed')).length, 1)
      const found = await log.read('*', { match: ofAda }).toArray()
      assertEqual(
        found.map(({ topic }) => topic),
        ['mails'],
      )
      assertEqual((await log.read('mails-failed', { match: ofAda }).toArray()).length, 1)
      // The event behind a decision has not changed.
      await log.append('mails', 'x', { unless: { match: ofAda, in: '*', after: lastId } })
      const redaction = { match: ofAda, reason: 'She asked for it', keepTags: [] }
      assertEqual(await log.redact('*', redaction), { count: 2 })
      assertEqual(texts(await eventsOf(log, 'mails-failed')), [''])
    })

    test('are not made by copying their metadata, except in an import', async ({ log }) => {
      await appendTexts(log, 'mails', 'bad')
      await (await nextOf(start(log, 'mails', dead))).nack()
      const { deadLetter } = (await eventsOf(log, 'mails-failed'))[0]!.metadata!
      const redacted = { at: '2026-01-01T00:00:00.000Z', reason: 'asked' }
      const event = { type: 'Copied', metadata: { redacted, deadLetter, user: 'ada' } }
      await Promise.all([
        log.append('copies', event),
        log.append('copies', event, { keepRecords: true }),
        log.appendAll([{ topic: 'copies', payloads: event }]),
      ])
      const renamed = { copiedRedacted: redacted, copiedDeadLetter: deadLetter, user: 'ada' }
      const found = await log.read('*', { match: { types: ['Copied'] } }).toArray()
      assertEqual(
        found.map(({ metadata }) => metadata),
        [renamed, renamed],
      )
      const stored = await eventsOf(log, 'copies')
      assertEqual(
        stored.flatMap((copy) => copy.redacted ?? []),
        [redacted],
      )
      assertEqual(await log.replayDeadLetters('copies'), { count: 1, unknown: 2 })
    })

    test('say that no ack came in time', { needs: ['clock'] }, async (s) => {
      await appendTexts(s.log, 'mails', 'slow', 'next')
      const deliveries = start(s.log, 'mails', { ...dead, ackTimeoutMs: 1000, maxInFlight: 1 })
      await nextOf(deliveries)
      const next = nextOf(deliveries)
      s.clock.advance(1000)
      await next
      assertEqual(await errorsOf(s.log), ['No ack came within 1000 ms'])
    })

    test('are no new work for a consumer that got their events', async ({ log }) => {
      await appendTexts(log, 'mails', 'bad', 'good')
      const deliveries = start(log, { prefix: 'mails' }, dead)
      const [bad, good] = await takeFrom(deliveries, 2)
      await bad!.nack()
      await good!.ack()
      const next = nextOf(deliveries)
      await appendTexts(log, 'mails', 'next')
      assertEqual((await next).event.text(), 'next')
      await (await next).ack()
      assertEqual(await log.cursor({ prefix: 'mails' }, 'worker').lag(), 0)
      const watcher = start(log, { prefix: 'mails-' }, {}, 'watcher')
      assertEqual((await nextOf(watcher)).event.text(), 'bad')
    })

    test('a wrong option of a nack is refused', async ({ log }) => {
      await appendTexts(log, 'mails', 'one')
      const delivery = await nextOf(start(log, 'mails'))
      await assertArgumentError(() => delivery.nack({ reason: 'x' } as never))
      await delivery.nack({ error: null })
    })
  })

  group('replayDeadLetters', () => {
    test('gives events back to the consumer that gave them up', async (subject) => {
      const { log } = subject
      await log.append('mails', { type: 'Sent', tags: ['mail:1'], metadata: { a: 1 }, data: 'bad' })
      const others = start(log, 'mails', {}, 'archive')
      await (await nextOf(others)).ack()
      const deliveries = start(log, 'mails', dead)
      const first = await nextOf(deliveries)
      await first.nack()
      const again = nextOf(deliveries)
      assertEqual(await log.replayDeadLetters('mails-failed'), { count: 1, unknown: 0 })
      const { event, attempt, ack } = await again
      assertEqual([event.toJSON(), attempt], [first.event.toJSON(), 1])
      assertEqual(await log.replayDeadLetters('mails-failed'), { count: 0, unknown: 0 })
      await ack()
      const next = [nextOf(others), nextOf(deliveries)]
      await appendTexts(log, 'mails', 'next')
      for (const delivery of next) assertEqual((await delivery).event.text(), 'next')
      assertEqual(await log.cursor('mails-failed', 'dead-letter-replay').lag(), 0)
      await assertSound(log)
    })

    test(
      'each goes back once, also across restarts, and may fail again',
      { needs: ['reopen'] },
      async (subject) => {
        await appendTexts(subject.log, 'mails', 'a', 'b', 'c')
        const options = { ...dead, maxAttempts: 2, retryDelayMs: 0 }
        await giveUp(subject.log, 'mails', options, 3)
        // Nobody consumes at the moment.
        assertEqual(await subject.log.replayDeadLetters('mails-failed'), {
          count: 3,
          unknown: 0,
        })
        const match = { types: ['Sent'] }
        assertEqual(await subject.log.cursor('mails', 'worker').lag(), 3)
        assertEqual(await subject.log.cursor('mails', 'worker', { match }).lag(), 0)
        await subject.reopen()
        const deliveries = start(subject.log, 'mails', options)
        const held = await takeFrom(deliveries, 3)
        assertEqual(texts(held.map(({ event }) => event)), ['a', 'b', 'c'])
        await held[0]!.ack()
        await held[1]!.nack()
        assertEqual((await nextOf(deliveries)).attempt, 2)
        await subject.reopen()
        // The two that were held have used up another attempt, and one of them had only one left.
        const last = await nextOf(start(subject.log, 'mails', options))
        assertEqual([last.event.text(), last.attempt], ['c', 2])
        await last.ack()
        assertEqual(texts(await eventsOf(subject.log, 'mails-failed')), ['a', 'b', 'c', 'b'])
        assertEqual(await subject.log.replayDeadLetters('mails-failed'), {
          count: 1,
          unknown: 0,
        })
        const again = await nextOf(start(subject.log, 'mails', options))
        assertEqual([again.event.text(), again.attempt], ['b', 1])
        await assertSound(subject.log)
      },
    )

    test('gives back some of them, and each to its own consumer', async (subject) => {
      const { log } = subject
      await appendTexts(log, 'mails-failed', 'a stranger')
      await log.append('mails', [
        { type: 'Sent', payload: '1' },
        '2',
        { type: 'Sent', payload: '3' },
      ])
      await giveUp(log, 'mails', dead, 3)
      await giveUp(log, '*', dead, 3, 'every')
      const topic = 'mails-failed'
      const match = { types: ['Sent'] }
      const replay = log.replayDeadLetters.bind(log)
      assertEqual(await replay(topic, { match, consumer: 'worker' }), { count: 2, unknown: 0 })
      assertEqual(await replay(topic, { limit: 2 }), { count: 2, unknown: 1 })
      assertEqual(await textsOf(start(log, 'mails'), 3), ['1', '2', '3'])
      assertEqual(await textsOf(start(log, '*', {}, 'every'), 1), ['a stranger'])
      assertEqual(await replay(topic), { count: 2, unknown: 1 })
      assertEqual(await log.cursor(topic, 'dead-letter-replay').lag(), 1)
      for (const wrong of [{ limit: -1 }, { consumer: '' }, { from: 1 }] as object[]) {
        await assertArgumentError(() => replay(topic, wrong))
      }
      await assertArgumentError(() => replay('*'))
      assertEqual(await replay('none'), { count: 0, unknown: 0 })
    })

    test('those that went back stay until they are handled', async ({ log }) => {
      await log.append('mails', ['a', 'b'])
      await giveUp(log, 'mails', dead, 2)
      await log.replayDeadLetters('mails-failed')
      const trim = async (): Promise<unknown> => {
        const { count, heldBy } = await log.trim('mails-failed', { before: 3 })
        return [count, heldBy]
      }
      assertEqual(await trim(), [0, 'worker'])
      await assertRejects('GOETHE_CONFLICT', log.deleteTopic('mails-failed'))
      const [a, b] = await takeFrom(start(log, 'mails'), 2)
      await a!.ack()
      assertEqual(await trim(), [1, 'worker'])
      await b!.ack()
      assertEqual(await trim(), [1, undefined])
      await log.deleteTopic('mails-failed')
    })

    test('an event that went back keeps the order', async ({ log }) => {
      const of = (payload: string): object => ({ tags: ['customer:4'], payload })
      await log.append('mails', [of('a'), of('b')])
      const deliveries = start(log, 'mails', { ...dead, orderBy: 'customer' })
      await (await nextOf(deliveries)).nack()
      const b = await nextOf(deliveries)
      const next = nextOf(deliveries)
      await log.replayDeadLetters('mails-failed')
      await log.append('mails', 'unordered')
      assertEqual((await next).event.text(), 'unordered')
      await b.ack()
      assertEqual((await nextOf(deliveries)).event.text(), 'a')
    })
  })
}

function start(
  log: EventLogApi,
  topics: TopicSelector,
  options: ConsumerOptions = {},
  name = 'worker',
): AsyncIterator<Delivery, undefined> {
  return iterate(log.consumer(topics, name, options))
}

/** Has a consumer fail with its next events until they are dead letters. */
async function giveUp(
  log: EventLogApi,
  topics: TopicSelector,
  options: ConsumerOptions & { maxAttempts: number },
  count: number,
  name = 'worker',
): Promise<void> {
  const deliveries = start(log, topics, options, name)
  for (let left = count * options.maxAttempts; left > 0; left--) {
    await (await nextOf(deliveries)).nack({ delayMs: 0 })
  }
  await deliveries.return?.()
}

async function errorsOf(log: EventLogApi): Promise<unknown[]> {
  const events = await eventsOf(log, 'mails-failed')
  return events.map(({ metadata }) => (metadata!['deadLetter'] as { error: string }).error)
}

async function textsOf(deliveries: AsyncIterator<Delivery>, count: number): Promise<string[]> {
  return (await takeFrom(deliveries, count)).map(({ event }) => event.text())
}
