import { assert, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import {
  abortController,
  appendTexts,
  assertSound,
  eventsOf,
  payload,
  range,
  sequences,
  texts,
} from './support.js'

export function appendAllTests({ group, test }: Suite): void {
  group('appendAll', () => {
    test('receipts come in the order of the entries', async ({ log }) => {
      await appendTexts(log, 'b', '1')
      const receipts = await log.appendAll([
        { topic: 'b', payloads: payload('2') },
        { topic: 'a', payloads: [payload('1'), payload('2')] },
      ])
      assertEqual(
        receipts.map(({ topic, firstSequence, count }) => ({ topic, firstSequence, count })),
        [
          { topic: 'b', firstSequence: 2, count: 1 },
          { topic: 'a', firstSequence: 1, count: 2 },
        ],
      )
    })

    test('all of its events are there, in the order of the entries', async ({ log }) => {
      await log.appendAll([
        { topic: 'b', payloads: payload('1') },
        { topic: 'a', payloads: payload('2') },
        { topic: 'c', payloads: payload('3') },
      ])
      assertEqual(texts(await log.read('*').toArray()), ['1', '2', '3'])
    })

    test('entries keep their order if a topic comes again', async ({ log }) => {
      const topics = ['a', 'b', 'a', 'a', 'c', 'b', 'a']
      const entries = topics.map((topic, index) => ({ topic, payloads: `${index}` }))
      const receipts = await log.appendAll(entries)
      const events = await log.read('*').toArray()
      assertEqual(texts(events), ['0', '1', '2', '3', '4', '5', '6'])
      assertEqual(
        receipts.map(({ firstId }) => firstId),
        events.map(({ id }) => id),
      )
      await assertSound(log)
    })

    test('entries keep their order beside concurrent appends to their topics', async ({ log }) => {
      const calls = ['c', 'b', 'abc', 'cab', 'a', 'bab', 'ca']
      await Promise.all(
        calls.map((call) =>
          log.appendAll(call.split('').map((topic) => ({ topic, payloads: payload(call) }))),
        ),
      )
      const events = await log.read('*').toArray()
      const topicsOf = (call: string): string[] =>
        events.filter((event) => event.text() === call).map(({ topic }) => topic)
      assertEqual(
        calls.map((call) => topicsOf(call).join('')),
        calls,
      )
    })

    test('payloads may be texts', async ({ log }) => {
      await log.appendAll([
        { topic: 'b', payloads: 'Götz' },
        { topic: 'a', payloads: ['Faust', payload('Egmont')] },
      ])
      assertEqual(texts(await log.read('*').toArray()), ['Götz', 'Faust', 'Egmont'])
    })

    test('one expectation that is not met keeps all of it out', async ({ log }) => {
      await appendTexts(log, 'b', '1')
      const append = log.appendAll([
        { topic: 'a', payloads: payload('1'), expect: 'empty' },
        { topic: 'b', payloads: payload('2'), expect: 'empty' },
      ])
      const { details } = await assertRejects('GOETHE_CONFLICT', append)
      assertEqual([details.topic, details.lastSequence], ['b', 1])
      assertEqual(await log.topics(), ['b'])
      assertEqual(texts(await eventsOf(log, 'b')), ['1'])
    })

    test('one event that is too large keeps all of it out', { cost: 'heavy' }, async ({ log }) => {
      const append = log.appendAll([
        { topic: 'a', payloads: payload('1') },
        { topic: 'b', payloads: new Uint8Array(16 * 1024 * 1024 + 1) },
      ])
      await assertRejects('GOETHE_EVENT_TOO_LARGE', append)
      assertEqual(await log.topics(), [])
    })

    test('a topic may be named more than once', async ({ log }) => {
      const receipts = await log.appendAll([
        { topic: 'a', payloads: payload('1') },
        { topic: 'b', payloads: payload('1') },
        { topic: 'a', payloads: payload('2') },
      ])
      assertEqual(
        receipts.map(({ firstSequence }) => firstSequence),
        [1, 1, 2],
      )
      assertEqual(texts(await eventsOf(log, 'a')), ['1', '2'])
      await assertSound(log)
    })

    test('300 topics in one append', { cost: 'heavy' }, async ({ log }) => {
      const topics = range(1, 300).map((number) => `t${number}`)
      await log.appendAll(topics.map((topic) => ({ topic, payloads: payload(topic) })))
      assertEqual(texts(await log.read('*').toArray()), topics)
      await assertSound(log)
    })

    test('appends of all in flight stay together', async ({ log }) => {
      const calls = range(1, 50).map((number) =>
        log.appendAll(
          ['a', 'b'].map((topic) => ({
            topic,
            payloads: payload(`${number}`),
            expect: number - 1,
          })),
        ),
      )
      const outcomes = await Promise.allSettled(calls)
      assert(
        outcomes.every(({ status }) => status === 'fulfilled'),
        'an append expects the one before and is refused',
      )
      assertEqual(sequences(await eventsOf(log, 'b')), range(1, 50))
      assertEqual(texts(await eventsOf(log, 'a')), texts(await eventsOf(log, 'b')))
    })

    test('a signal that has fired rejects with GOETHE_ABORTED', async ({ log }) => {
      const controller = abortController()
      controller.abort()
      const entries = [{ topic: 'a', payloads: payload('1') }]
      const append = log.appendAll(entries, { signal: controller.signal })
      await assertRejects('GOETHE_ABORTED', append)
      assertEqual(await log.topics(), [])
    })
  })
}
