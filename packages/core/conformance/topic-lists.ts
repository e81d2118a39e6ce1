import { assertEqual, assertRejects, assertThrowsArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { appendTexts, iterate, range, takeFrom, texts } from './support.js'

export function topicListTests({ group, test }: Suite): void {
  group('a list of topics', () => {
    test('is read in the order of the log, each event once', async ({ log }) => {
      for (const topic of ['b', 'ab', 'a', 'c', 'b']) await appendTexts(log, topic, topic)
      const topics = ['a', 'b', 'a', 'none']
      const reader = log.read(topics)
      const reverse = await log.read(topics, { reverse: true, limit: 2 }).toArray()
      topics.push('c')
      assertEqual(texts(await reader.toArray()), ['b', 'a', 'b'])
      assertEqual(texts(reverse), ['b', 'a'])
      assertEqual(texts(await log.read(['a']).toArray()), ['a'])
    })

    test('is followed with a query, also into a new topic', async ({ log }) => {
      const tags = ['order:1']
      await log.append('orders', { payload: 'placed', tags })
      const events = iterate(log.read(['orders', 'payments'], { match: { tags }, follow: true }))
      await log.append('mails', { payload: 'sent', tags })
      await log.append('payments', [{ payload: 'other' }, { payload: 'paid', tags }])
      assertEqual(texts(await takeFrom(events, 2)), ['placed', 'paid'])
      await events.return?.()
    })

    test('is where a condition looks, and nowhere else', async ({ log }) => {
      const tags = ['order:1']
      const unless = { match: { tags }, in: ['orders', 'payments'] }
      await log.append('mails', { payload: 'first', tags })
      await log.append('mails', { payload: 'second', tags }, { unless })
      const { lastId } = await log.append('payments', { payload: 'paid', tags })
      await assertRejects('GOETHE_CONFLICT', log.append('mails', 'third', { unless }))
      await log.append('mails', 'third', { unless: { ...unless, after: lastId } })
    })

    test('has at most 100 names and 4,000 bytes', async ({ log }) => {
      const longest = range(100, 199).map((number) => `${number}${'ü'.repeat(18)}x`)
      await appendTexts(log, longest[99]!, 'last')
      assertEqual(texts(await log.read(longest).toArray()), ['last'])
      assertThrowsArgumentError(() => log.read(range(0, 100).map(String)))
      assertThrowsArgumentError(() => log.read(longest.map((name) => `${name}x`)))
    })
  })
}
