import type { RedactOptions } from '../src/contract/api/upkeep-api.js'
import { assertArgumentError, assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, iterate, nextOf, texts } from './support.js'
import type { GoetheError } from '../src/contract/errors.js'

const ofAlice = { tags: ['person:alice'] }
const reason = 'She asked for it'

export function redactTests({ group, test }: Suite): void {
  group('redact', () => {
    test('replaces the content of the matching events, and says why', async ({ log }) => {
      const event = { type: 'Registered', payload: 'Alice', metadata: { ip: '::1' } }
      await log.append('users', ['plain', { ...event, ...ofAlice }, event])
      await log.append('mails', { ...event, tags: ['person:alice', 'mail:1'] })
      const before = await log.read('*').toArray()
      assertEqual(await log.redact('*', { match: ofAlice, reason, keepTags: [] }), { count: 2 })
      const after = await log.read('*').toArray()
      assertEqual(
        after.map(({ id, sequence, type }) => [id, sequence, type]),
        before.map(({ id, sequence, type }) => [id, sequence, type]),
      )
      assertEqual(texts(after), ['plain', '', 'Alice', ''])
      const { tags, metadata } = after[1]!
      const { redacted } = metadata as { redacted: { at: string; reason: string } }
      assertEqual([tags, redacted.reason], [[], reason])
      assertEqual(new Date(redacted.at).toISOString(), redacted.at)
      assertEqual(await log.redact('*', { match: ofAlice, reason }), { count: 0 })
      await assertSound(log)
    })

    test('without keepTags, refuses to remove tags that the query does not name', async ({
      log,
    }) => {
      await log.append('bookings', [
        { tags: ['student:1', 'course:faust'], payload: 'a' },
        { tags: ['student:2', 'lotte'], payload: 'b' },
        { tags: ['student:3', 'student:4'], payload: 'c' },
      ])
      await log.schedule('bookings', { tags: ['student:1'] }, { key: 'later', delayMs: 60_000 })
      const redact = (student: number, options?: Partial<RedactOptions>) =>
        log.redact('*', { match: { tags: [`student:${student}`] }, reason, ...options })
      for (const dryRun of [true, false]) await assertArgumentError(() => redact(1, { dryRun }))
      const text = `${await redact(1).then(() => '', String)} ${await redact(2).then(() => '', String)}`
      assertEqual([/'course'.*without a colon/.test(text), /faust|lotte/.test(text)], [true, false])
      assertEqual(texts(await eventsOf(log, 'bookings')), ['a', 'b', 'c'])
      assertEqual(await redact(1, { keepTags: ['course'] }), { count: 2 })
      assertEqual(await redact(2, { keepTags: [] }), { count: 1 })
      await assertArgumentError(() => redact(3))
      const both = { tags: ['student:3', 'student:4'] }
      assertEqual(await redact(3, { match: both }), { count: 1 })
    })

    test('refuses a query with a key that has no value, and takes one without that key', async ({
      log,
    }) => {
      await log.append('a', { type: 'Registered', payload: 'Alice' })
      const types = ['Registered']
      for (const item of [
        { types, tags: undefined },
        { types: undefined, ...ofAlice },
      ])
        for (const match of [item, [ofAlice, item]])
          await assertArgumentError(() => log.redact('a', { match, reason }))
      assertEqual(await log.redact('a', { match: { types }, reason }), { count: 1 })
    })

    test('is no new event for live readers, and the topic goes on', async ({ log }) => {
      await log.append('a', [{ ...ofAlice, payload: 'Alice' }, 'b'])
      const live = iterate(log.read('a', { follow: true }))
      await nextOf(live)
      await nextOf(live)
      const next = nextOf(live)
      await log.redact('a', { match: ofAlice, reason })
      await log.append('a', 'c')
      assertEqual((await next).text(), 'c')
      await live.return?.()
      const { count, bytes } = await log.describe('a')
      assertEqual([count, bytes], [3, 2])
      assertEqual(texts(await eventsOf(log, 'a')), ['', 'b', 'c'])
    })

    test('keeps the tags that it is told, also for conditions', async ({ log }) => {
      const tags = ['course:1', 'person:alice', 'courses:2', 'course']
      const unless = { match: { tags: ['course:1'] } }
      await log.append('a', { tags, payload: 'Alice' }, { unless })
      const options = { ...unless, reason, keepTags: ['course'] }
      assertEqual(await log.redact('a', options), { count: 1 })
      assertEqual(await log.redact('a', options), { count: 0 })
      const [event] = await eventsOf(log, 'a')
      assertEqual([event!.text(), event!.tags], ['', ['course:1', 'course']])
      const refusal = await log.append('a', 'b', { unless }).catch(({ code }: GoetheError) => code)
      assertEqual(refusal, 'GOETHE_CONFLICT')
    })

    test('counts and reaches dead letters, and can be waited for', async ({ log }) => {
      for (const topic of ['a', 'b']) {
        await log.append(topic, { ...ofAlice, payload: topic })
        for await (const { nack } of log.consumer(topic, 'c', {
          maxAttempts: 1,
          deadLetter: 'dead',
        })) {
          await nack()
          break
        }
      }
      assertEqual(await log.redact('a', { match: ofAlice, reason, dryRun: true }), { count: 2 })
      assertEqual(await log.redact('a', { match: ofAlice, reason }), { count: 2 })
      assertEqual(texts(await eventsOf(log, 'dead')), ['', 'b'])
      await log.deleteTopic('b')
      await log.waitForErasure()
      assertEqual(texts(await eventsOf(log, 'dead')), ['', ''])
    })

    test('needs to know which events, and why', async ({ log }) => {
      const wrong = [{}, { match: {}, reason }, { match: ofAlice }, { match: ofAlice, reason: '' }]
      for (const options of [...wrong, { match: ofAlice, reason, keepTags: ['course:*'] }]) {
        await assertArgumentError(() => log.redact('*', options as RedactOptions))
      }
    })
  })
}
