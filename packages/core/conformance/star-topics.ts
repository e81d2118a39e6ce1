/** A '*' in a name is no wildcard. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ReadTopics, TopicSelector } from '../src/contract/api/read-api.js'
import { decide } from '../src/contract/decide/decide.js'
import { fold } from '../src/contract/decide/fold.js'
import { assert, assertArgumentError, assertEqual, assertRejects } from './assert.js'
import { printedBy } from './printed-warnings.js'
import type { Suite } from './suite.js'
import { texts } from './support.js'

const match = { tags: ['person:4'] }
const counting = { initial: (): number => 0, evolve: (count: number): number => count + 1 }

type Calls<Topics> = Record<string, (log: EventLogApi, topics: Topics) => Promise<unknown>>

const later = { key: 'key', delayMs: 86_400_000 }

const callsWithLists: Calls<ReadTopics> = {
  read: (log, topics) => log.read(topics).toArray(),
  seek: (log, topics) => log.seek(topics, 'end'),
  decide: (log, topics) =>
    decide(log, 'users', { in: topics, ...counting }, () => ({ type: 'Placed' })),
  cursor: (log, topics) => log.cursor(topics, 'a').read().toArray(),
  consumer: (log, topics) => log.consumer(topics, 'a').idle(),
  setHold: (log, topics) => log.setHold(topics, 'a', true),
  describeConsumer: (log, topics) => log.describeConsumer(topics, 'b'),
  append: (log, topics) => log.append('users', 'x', { unless: { in: topics, match } }),
  appendAll: (log, topics) =>
    log.appendAll([{ topic: 'users', payloads: 'x', unless: { in: topics, match } }]),
  schedule: (log, topics) =>
    log.schedule('users', 'x', { ...later, unless: { in: topics, match } }),
}

const callsWithPrefixes: Calls<TopicSelector> = {
  ...callsWithLists,
  histogram: (log, topics) => log.histogram(topics),
  scheduled: (log, topics) => log.scheduled(topics),
  redact: (log, topics) => log.redact(topics, { match, reason: 'asked' }),
}

const callsWithNames: Calls<string> = {
  ...callsWithPrefixes,
  topics: (log, prefix) => log.topics({ prefix }),
  fold: (log, topic) => fold(log, topic, counting),
  describe: (log, topic) => log.describe(topic),
  unschedule: (log, topic) => log.unschedule(topic, 'key'),
  setRetention: (log, topic) => log.setRetention(topic, { count: 1 }),
  replayDeadLetters: (log, topic) => log.replayDeadLetters(topic),
  settleDeadLetter: (log, topic) => log.settleDeadLetter(`${topic}/dead-letters`, 1n, 'discard'),
  trim: (log, topic) => log.trim(topic, { before: 'end' }),
  deleteTopic: (log, topic) => log.deleteTopic(topic),
}

export function starTopicTests({ group, test }: Suite): void {
  group("a name with '*'", () => {
    const refuses = <Topics>(calls: Calls<Topics>, topics: Topics): void =>
      test(`every call refuses ${JSON.stringify(topics)} if a topic fits it`, async ({ log }) => {
        for (const topic of ['shop/1/orders', 'refunds']) await log.append(topic, match)
        const others: string[] = []
        for (const [name, call] of Object.entries(calls)) {
          const code = await call(log, topics).then(
            () => 'no error',
            (error: { code?: string }) => error.code,
          )
          if (code !== 'GOETHE_TOPIC_NOT_FOUND') others.push(`${name}: ${code}`)
        }
        assertEqual(others, [])
        assertEqual(await log.topics(), ['refunds', 'shop/1/orders'])
      })
    for (const name of ['shop/*', 'shop/*/orders', '*/orders']) refuses(callsWithNames, name)
    refuses(callsWithPrefixes, { prefix: 'shop/*/' })
    refuses(callsWithLists, ['refunds', 'shop/*'])

    test('may be missing if no topic fits it, or if others have a star too', async ({ log }) => {
      for (const topic of ['sum/2+3', 'term/2x3', 'term/2*5']) await log.append(topic, 'x')
      for (const topic of ['sum/2*4', 'term/2*3']) {
        assertEqual(await log.read(topic).toArray(), [])
        assertEqual(await log.seek(topic, 'end'), undefined)
        await log.append('users', 'x', { unless: { in: topic, match } })
      }
    })

    test(
      'lets closing finish the appends that wait for its check',
      { needs: ['inProcess'] },
      async ({ log }) => {
        await log.append('five*', 'x')
        const earlier = [
          log.append('users', 'x', { unless: { in: 'five*', match } }),
          log.append('users', 'x'),
          log.append('users', 'x', { unless: { in: ['five*', 'hotels'], match } }),
        ]
        const closing = log.close()
        await assertRejects('GOETHE_CLOSED', log.append('users', 'late'))
        assertEqual(
          (await Promise.all(earlier)).map(({ firstSequence }) => firstSequence),
          [1, 2, 3],
        )
        await closing
      },
    )

    test('may be missing in the condition of a topic that has a star too', async ({ log }) => {
      await log.append('state/fives', 'x')
      await log.append('five*', 'x', { unless: { in: 'state/five*', match } })
      assertEqual((await log.describe('five*')).count, 1)
    })

    test('may be missing in a list of one name', async ({ log }) => {
      await log.append('term/2x3', 'x')
      assertEqual(await log.read(['term/2*3']).toArray(), [])
      assertEqual(await log.seek(['term/2*3'], 'end'), undefined)
    })

    test('in a condition keeps the order of appends', { needs: ['inProcess'] }, async ({ log }) => {
      await log.append('five*', 'hotel')
      const unless = { in: 'five*', match }
      await Promise.all([log.append('users', 'first', { unless }), log.append('users', 'second')])
      assertEqual(texts(await log.read('users').toArray()), ['first', 'second'])
    })
  })

  group("a name that ends with '*'", () => {
    test('is refused before any write if there is no such topic', async ({ log }) => {
      await log.append('order-1', match)
      const topic = 'order-*'
      for (const call of [
        () => log.read(topic).toArray(),
        () => log.read(topic, { follow: true }).batches().next(),
        () => log.read(topic, { follow: true })[Symbol.asyncIterator]().next(),
        () => log.read({ prefix: topic }).toArray(),
        () => log.read([topic, 'refund-*']).toArray(),
        () => log.setHold([topic, 'refund-*'], 'a', true),
        () => log.redact({ prefix: topic }, { match, reason: 'asked', keepTags: [] }),
        () => fold(log, topic, counting),
        () => decide(log, 'order-1', { in: topic, ...counting }, () => ({ type: 'Placed' })),
        () => log.cursor(topic, 'a', { from: 'end' }).read().toArray(),
        () => log.cursor(topic, 'a', { from: 'end' }).lag(),
        () => log.cursor(topic, 'a').seek('end'),
        () => log.consumer(topic, 'a').run(() => undefined),
        () => log.consumer(topic, 'a').idle(),
        () => log.consumer(topic, 'a')[Symbol.asyncIterator]().next(),
        () => log.setHold(topic, 'a', true),
        () => log.setRetention(topic, { count: 1 }),
        () => log.unschedule(topic, 'key'),
        () => log.redact(topic, { match, reason: 'asked', keepTags: [] }),
      ]) {
        const { message } = await assertRejects('GOETHE_TOPIC_NOT_FOUND', call)
        assert(message.includes("{ prefix: 'order-' }"), `the error is '${message}'`)
      }
      await assertRejects('GOETHE_TOPIC_NOT_FOUND', log.trim(topic, { before: 1 }))
      await assertRejects('GOETHE_TOPIC_NOT_FOUND', log.deleteTopic(topic))
      assertEqual(await log.cursors(), [])
    })

    test('is refused in a condition, unless that names the own topic', async ({ log }) => {
      for (const topics of ['order-*', { prefix: 'order-*' }, ['order-*', 'refund-*']]) {
        const unless = { match, in: topics }
        await assertArgumentError(() => log.append('order-1', match, { unless }))
        await assertArgumentError(() =>
          log.schedule('order-1', match, { key: 'a', delayMs: 9, unless }),
        )
      }
      await log.append('five*', match, { unless: { match, in: 'five*' } })
      const unless = { match, in: ['five*', 'hotels'] }
      await assertRejects('GOETHE_CONFLICT', log.append('hotels', match, { unless }))
    })

    test('gets no hold from the option of a cursor', async ({ log }) => {
      const codes = await printedBy(async () => {
        log.cursor('order-*', 'archive', { hold: true })
        assertEqual(await log.cursors(), [])
      })
      assertEqual(codes, ['GOETHE_HOLD_NOT_STORED'])
    })

    test('works if the topic exists', async ({ log }) => {
      const topic = 'five*'
      await log.append(topic, [{ payload: 'hotel', ...match }, 'inn'])
      assertEqual(texts(await log.read(topic).toArray()), ['hotel', 'inn'])
      for (const topics of [{ prefix: topic }, [topic, 'six*']])
        assertEqual(texts(await log.read(topics).toArray()), ['hotel', 'inn'])
      for await (const event of log.read(topic, { from: 2 })) assertEqual(event.text(), 'inn')
      assertEqual((await log.cursor(topic, 'reader').read().toArray()).length, 2)
      const worker = log.consumer(topic, 'worker')
      const running = worker.run(() => undefined)
      await worker.idle()
      await worker.close()
      await running
      assertEqual(await log.cursor(topic, 'worker').lag(), 0)
      assertEqual(await log.setHold(topic, 'archive', true), true)
      await log.setRetention(topic, { count: 5 })
      await log.unschedule(topic, 'key')
      assertEqual(await log.redact(topic, { match, reason: 'asked', keepTags: [] }), { count: 1 })
    })

    test('can be awaited in a list', async ({ log }) => {
      const topics: ReadTopics = ['five*']
      assertEqual(await log.read(topics, { from: 2 }).toArray(), [])
      const cursor = log.cursor(topics, 'reader', { from: 'end', hold: true })
      assertEqual([await cursor.lag(), await cursor.read().toArray()], [0, []])
      await log.setHold(topics, 'archive', true)
      const worker = log.consumer(topics, 'worker', { hold: true })
      await worker.idle()
      const next = worker[Symbol.asyncIterator]().next()
      await log.append('five*', 'hotel')
      assertEqual((await next).value?.event.text(), 'hotel')
      await worker.close()
      assertEqual(texts(await cursor.read().toArray()), ['hotel'])
      assertEqual(
        (await log.cursors()).map(({ hold }) => hold),
        [true, true, true],
      )
    })

    test('can be created by a command or a scheduled event', async ({ log }) => {
      await decide(log, 'five*', counting, () => ({ type: 'Rated' }))
      assertEqual((await fold(log, 'five*', counting)).state, 1)
      await log.schedule('six*', 'later', { key: 'key', delayMs: 86_400_000 })
      await log.unschedule('six*', 'key')
      assertEqual(await log.scheduled('six*'), [])
    })

    test('can lose its cursor, its hold and its retention without the topic', async ({ log }) => {
      await log.setHold(['five*'], 'archive', true)
      await log.setHold('five*', 'archive', false)
      await log.setRetention('five*', null)
      await log.cursor('five*', 'archive').delete()
      assertEqual(await log.cursors(), [])
    })
  })
}
