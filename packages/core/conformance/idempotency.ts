import { assertArgumentError, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, iterate, nextOf, noise, range, texts } from './support.js'

const key = { idempotencyKey: 'request:ü' }

export function idempotencyTests({ group, test }: Suite): void {
  group('append: idempotency keys', () => {
    test('a repetition gets the first receipt, whatever its conditions', async ({ log }) => {
      const options = { ...key, expect: 'empty', unless: {} } as const
      const append = () => log.append('a', ['1', '2'], options)
      const [first, twin] = await Promise.all([append(), append()])
      await log.append('a', '3')
      const repeated = { ...first, repeated: true }
      assertEqual([first.repeated, twin, await append()], [false, repeated, repeated])
      assertEqual(texts(await eventsOf(log, 'a')), ['1', '2', '3'])
    })

    test('a key belongs to its topic, and to no append beside it', async ({ log }) => {
      const other = { idempotencyKey: 'other' }
      const appendEach = () =>
        Promise.all([
          log.append('a', 'x', key),
          log.append('a', 'x'),
          log.append('a', 'x', other),
          log.append('b', 'x', key),
        ])
      await appendEach()
      assertEqual(
        (await appendEach()).map(({ lastSequence }) => lastSequence),
        [1, 4, 3, 1],
      )
    })

    test('other content is a conflict that names the key', async ({ log }) => {
      const event = { type: 'Paid', tags: ['x', 'y'], data: 1 }
      const failed = await assertRejects(
        'GOETHE_CONFLICT',
        log.append('a', 'x', { ...key, expect: 1 }),
      )
      assertEqual('idempotencyKey' in failed.details, false)
      await log.append('a', event, key)
      for (const other of [
        { ...event, data: 2 },
        { ...event, type: 'Sent' },
        { ...event, tags: ['x'] },
        [event, event],
      ]) {
        const { details } = await assertRejects('GOETHE_CONFLICT', log.append('a', other, key))
        assertEqual(details, { topic: 'a', ...key })
      }
      const retry = { ...event, tags: ['y', 'x'], metadata: { attempt: 2 } }
      assertEqual((await log.append('a', retry, key)).repeated, true)
    })

    test('a fingerprint stands for the content', async ({ log }) => {
      const first = await log.append('a', ['1', '2'], { ...key, fingerprint: 'f' })
      assertEqual(await log.append('a', '3', { ...key, fingerprint: 'f' }), {
        ...first,
        repeated: true,
      })
      await assertRejects(
        'GOETHE_CONFLICT',
        log.append('a', ['1', '2'], { ...key, fingerprint: 'g' }),
      )
    })

    test('an append without events looks the key up', async ({ log }) => {
      const { count, repeated } = await log.append('a', [], key)
      assertEqual([count, repeated, await log.topics()], [0, false, []])
      const first = await log.append('a', noise(70_000), key)
      assertEqual(await log.append('a', [], key), { ...first, repeated: true })
      assertEqual(await log.appendAll([{ topic: 'a', payloads: [] }], key), [
        { ...first, repeated: true },
      ])
    })

    test('a key lasts as long as one of its events', async ({ log }) => {
      const events = range(1, 3).map((seed) => noise(15_000, seed))
      const first = await log.append('a', events, key)
      await log.trim('a', { before: 3 })
      assertEqual(await log.append('a', events, key), { ...first, repeated: true })
      await log.trim('a', { before: 4 })
      assertEqual((await log.append('a', 'x', key)).repeated, false)
      await log.deleteTopic('a')
      assertEqual((await log.append('a', 'y', key)).repeated, false)
    })

    test('a redaction keeps the key, and confirms no guess of the content', async ({ log }) => {
      const first = await log.append('a', { tags: ['ada'], data: 1 }, key)
      const redact = () =>
        log.redact('a', { match: { tags: ['ada'] }, keepTags: ['ada'], reason: 'asked' })
      assertEqual([(await redact()).count, (await redact()).count], [1, 0])
      assertEqual(await log.append('a', 'guess', key), { ...first, repeated: true })
      await assertRejects('GOETHE_CONFLICT', log.append('a', ['1', '2'], key))
      await assertSound(log)
    })

    test('an appendAll repeats as a whole, also after a part is gone', async ({ log }) => {
      const entries = ['a', 'b', 'b'].map((topic) => ({ topic, payloads: 'x' }))
      const first = await log.appendAll(entries, key)
      assertEqual(
        await log.appendAll(entries, key),
        first.map((one) => ({ ...one, repeated: true })),
      )
      await assertRejects('GOETHE_CONFLICT', log.appendAll(entries.slice(1), key))
      await assertRejects('GOETHE_CONFLICT', log.append('b', 'x', key))
      await log.deleteTopic('a')
      const again = await log.appendAll(entries, key)
      assertEqual([again.map(({ count }) => count), await log.topics()], [[0, 1, 1], ['b']])
    })

    test('a repetition schedules nothing', async ({ log }) => {
      const append = (event: string, delayMs: number) =>
        log.appendAll(
          [
            { topic: 'a', payloads: [], schedule: [{ key: 's', event, delayMs }] },
            { topic: 'b', payloads: 'x' },
          ],
          key,
        )
      await append('later', 1e9)
      await log.unschedule('a', 's')
      await append('later', 2e9)
      await assertRejects('GOETHE_CONFLICT', append('other', 1e9))
      assertEqual(await log.scheduled('*'), [])
    })

    test('readers and dead letters get no key', async ({ log }) => {
      const tags = range(1, 64).map(String)
      await log.append('a', { tags }, key)
      await log.append('a', ['1', '2'], { idempotencyKey: 'other' })
      const delivery = await nextOf(
        iterate(log.consumer('a', 'c', { maxAttempts: 1, deadLetter: 'dead' })),
      )
      await delivery.nack()
      const events = [
        delivery.event,
        ...(await log.read('*', { consistency: 'linearizable' }).toArray()),
      ]
      assertEqual(
        events.map((event) => event.tags),
        [tags, tags, [], [], tags],
      )
      assertEqual((await log.append('dead', [], key)).repeated, false)
    })

    test('wrong keys and forged tags are refused', async ({ log }) => {
      for (const wrong of [
        { idempotencyKey: '' },
        { idempotencyKey: 'ü'.repeat(128) },
        { idempotencyKey: 7 as never },
        { fingerprint: '' },
        { producer: { id: 'p', sequence: 1 } },
      ]) {
        await assertArgumentError(() => log.append('a', 'x', { ...key, ...wrong }))
      }
      await assertArgumentError(() => log.append('a', [], { ...key, unschedule: [{ key: 's' }] }))
      await assertArgumentError(() =>
        log.append('a', { tags: ['\u0001key'] }, { keepRecords: true }),
      )
    })

    test('a key outlasts a restart', { needs: ['reopen'] }, async (subject) => {
      const { lastId } = await subject.log.append('a', 'x', key)
      await subject.reopen()
      assertEqual((await subject.log.append('a', 'x', key)).lastId, lastId)
    })
  })
}
