import type { NewEvent } from '../src/contract/api/append-api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import { decide } from '../src/contract/decide/decide.js'
import { manualClock } from '../src/testing.js'
import { assert, assertEqual, assertRejects } from './assert.js'
import { overtakenReadTests } from './overtaken-reads.js'
import { wholeReaderTests } from './whole-readers.js'
import { blindCommandTests } from './blind-commands.js'
import { foldTests } from './fold.js'
import type { Suite } from './suite.js'
import { eventsOf, iterate, nextOf, range } from './support.js'

const match = { tags: ['course:1'] }
const booked = { type: 'Booked', ...match }
// With a clock that stands still, no callback is too slow.
const count = { initial: () => 0, evolve: (seats: number) => seats + 1, clock: manualClock() }

/** A callback that books, and lets something happen between its first read and its append. */
function overtakenBy(
  change: () => Promise<unknown>,
  event: NewEvent = booked,
): () => Promise<NewEvent> {
  let isFirst = true
  return async () => {
    if (isFirst) await change()
    isFirst = false
    return event
  }
}

export function decideTests(suite: Suite): void {
  const { group, test } = suite
  foldTests(suite)
  blindCommandTests(suite)
  wholeReaderTests(suite)
  overtakenReadTests(suite)
  group('decide', () => {
    test('it folds the events that match, and appends what the callback returns', async ({
      log,
    }) => {
      await log.append('courses', [booked, { type: 'Booked', tags: ['course:2'] }, booked])
      await log.append('other', booked)
      const decided = await decide(log, 'courses', { match, ...count }, () => [booked, 'plain'])
      const { state, events, receipt, attempts } = decided
      assertEqual([state, events, attempts], [2, [booked, 'plain'], 1])
      assertEqual([receipt?.firstSequence, receipt?.count], [4, 2])
    })

    test('contending commands keep the rule, with one attempt each', async ({ log }) => {
      const book = () =>
        decide(log, 'courses', { match, ...count }, (seats) => (seats < 5 ? booked : []))
      const all = await Promise.all(range(1, 8).map(book))
      assertEqual(
        all.map(({ state, receipt, attempts }) => [state, receipt?.lastSequence, attempts]),
        range(0, 7).map((at) => (at < 5 ? [at, at + 1, 1] : [5, undefined, 1])),
      )
      assertEqual((await eventsOf(log, 'courses')).length, 5)
    })

    test('a retry folds only the new events, with any query and topics', async ({ log }) => {
      const cases = [
        { match },
        {},
        { match, in: '*' },
        { in: { prefix: 'b' } },
        { match, in: ['b', 'c'] },
      ]
      for (const [at, options] of cases.entries()) {
        const topic = `a${at}`
        const source = options.in === undefined ? topic : 'b'
        await log.append(source, booked)
        // A command must read the topic of an event that fits its query.
        const own = Array.isArray(options.in) ? { type: 'Noted' } : booked
        const folded: bigint[] = []
        const evolve = (_: undefined, { id }: LogEvent): undefined => void folded.push(id)
        const { attempts, receipt } = await decide(
          log,
          topic,
          { ...options, clock: count.clock, initial: () => undefined, evolve },
          overtakenBy(() => log.append(source, [booked, booked]), own),
        )
        const all = await log.read(options.in ?? topic, { to: receipt!.firstId }).toArray()
        assertEqual([attempts, folded], [2, all.map(({ id }) => id)], `case ${at}`)
      }
    })

    test('other events cause no retry', async ({ log }) => {
      const others = overtakenBy(() =>
        log.appendAll([
          { topic: 'courses', payloads: { tags: ['course:2'] } },
          { topic: 'other', payloads: booked },
        ]),
      )
      assertEqual((await decide(log, 'courses', { match, ...count }, others)).attempts, 1)
    })

    test('the first event of a topic causes a retry', async ({ log }) => {
      const first = overtakenBy(() => log.append('courses', 'plain'))
      const { state, attempts } = await decide(log, 'courses', count, first)
      assertEqual([state, attempts], [1, 2])
    })

    test('attempts are bounded, and the last one appends nothing', async ({ log }) => {
      const decided = decide(log, 'courses', { match, ...count, attemptsMax: 3 }, async () => {
        await log.append('courses', booked)
        return 'never'
      })
      await assertRejects('GOETHE_CONFLICT', decided)
      assertEqual(
        (await eventsOf(log, 'courses')).map(({ type }) => type),
        ['Booked', 'Booked', 'Booked'],
      )
    })

    test('an error of the callback passes through, and the next decision goes on', async ({
      log,
    }) => {
      const refusal = new Error('The course is full')
      const refused = decide(log, 'courses', count, () => {
        throw refusal
      })
      const next = decide(log, 'courses', count, () => booked)
      assert((await refused.catch((error: unknown) => error)) === refusal, 'it has another error')
      assertEqual((await next).receipt?.lastSequence, 1)
    })

    test('only the attempt that is stored schedules and unschedules', async ({ log }) => {
      const later = (key: string) => ({ key, event: 'later', delayMs: 86_400_000 })
      for (const [topic, events] of [
        ['with', [booked]],
        ['without', []],
      ] as const) {
        await log.append(topic, [], { schedule: [later('old0'), later('old1')] })
        const { receipt } = await decide(log, topic, { match, ...count }, async (seats) => {
          if (seats === 0) await log.append(topic, booked)
          return { events, schedule: [later(`new${seats}`)], unschedule: [{ key: `old${seats}` }] }
        })
        const keys = (await log.scheduled(topic)).map(({ key }) => key).toSorted()
        assertEqual([receipt?.count, keys], [events.length, ['new1', 'old0']], topic)
      }
      const nothing = await decide(log, 'with', count, () => ({ events: [], schedule: [] }))
      assertEqual([nothing.state, nothing.receipt], [2, undefined])
    })

    test('with skipTrimmed or a query, trimmed events do not count', async ({ log }) => {
      for (const [topic, options] of [
        ['a', { skipTrimmed: true }],
        ['b', { match }],
      ] as const) {
        await log.append(topic, [booked, booked])
        await log.trim(topic, { before: 3 })
        const { state, attempts } = await decide(log, topic, { ...options, ...count }, () => booked)
        assertEqual([state, attempts], [0, 1], topic)
      }
    })

    test('it begins again if its topic is deleted before its append', async ({ log }) => {
      for (const options of [{}, { match }, { match, in: '*' }]) {
        await log.append('courses', [booked, booked])
        const inOthers = options.in === undefined ? 0 : (await log.append('other', booked)).count
        const deleting = overtakenBy(() => log.deleteTopic('courses'))
        const { state, receipt } = await decide(log, 'courses', { ...options, ...count }, deleting)
        assertEqual([state, receipt?.firstSequence], [inOthers, 1])
      }
    })

    test('it begins again if its topic is deleted and made anew', async ({ log }) => {
      for (const [at, options] of [{}, { match }, { match, in: '*' }].entries()) {
        const topic = `courses${at}`
        const before = options.in === undefined ? 0 : 1
        await log.append(topic, [booked, booked])
        const renewing = overtakenBy(async () => {
          await log.deleteTopic(topic)
          await log.append(topic, { tags: ['course:2'] })
        })
        if (before === 1) await log.append('other', booked)
        const { state } = await decide(log, topic, { ...options, ...count }, renewing)
        assertEqual(state, options.match === undefined ? 1 : before, topic)
        await log.deleteTopic(topic)
      }
    })

    test('a later event of another topic does not hide that its topic was deleted', async ({
      log,
    }) => {
      await log.append('courses', [booked, booked])
      await log.append('other', booked)
      const renewing = overtakenBy(async () => {
        await log.deleteTopic('courses')
        await log.append('courses', 'plain')
        await log.append('other', booked)
      })
      const { state } = await decide(log, 'courses', { match, in: '*', ...count }, renewing)
      assertEqual(state, 2)
    })

    test('a condition may name an event that is older than its topic', async ({ log }) => {
      const { lastId: after } = await log.append('other', booked)
      await log.append('courses', 'plain')
      await log.append('courses', booked, { expect: 'exists', unless: { match, in: '*', after } })
    })

    test('it counts an event once, whatever dead letters it has', async ({ log }) => {
      await log.append('bank-in', booked)
      for (const [topic, deadLetter] of [
        ['bank-in', 'bank-failed'],
        ['bank-in', 'outside'],
        ['outside', 'bank-failed-twice'],
      ] as const) {
        const consumer = log.consumer(topic, deadLetter, { maxAttempts: 1, deadLetter })
        await (await nextOf(iterate(consumer))).nack()
        await consumer.close()
      }
      for (const topics of [{ prefix: 'bank-' }, ['bank-in', 'bank-failed'], '*', 'outside']) {
        for (const options of [{}, { match }]) {
          const { state } = await decide(log, 'a', { in: topics, ...options, ...count }, () => [])
          assertEqual(state, 1, JSON.stringify([topics, options]))
        }
        assertEqual((await log.read(topics, { match }).toArray()).length, 1)
      }
      const paid = await decide(log, 'a', { in: { prefix: 'bank-' }, ...count }, () => 'paid')
      assertEqual([paid.state, paid.attempts], [1, 1])
    })

    test('a retry begins again if its last event was redacted', async ({ log }) => {
      await log.append('courses', [booked, booked])
      const redacting = overtakenBy(async () => {
        await log.redact('courses', { match, reason: 'asked', keepTags: [] })
        await log.append('courses', booked)
      })
      assertEqual((await decide(log, 'courses', { match, ...count }, redacting)).state, 1)
    })

    test('it goes on with a restored log', { needs: ['transfer'] }, async (subject) => {
      await decide(subject.log, 'courses', { match, ...count }, () => [booked, booked])
      const chunks: Uint8Array[] = []
      await subject.log.exportTo((chunk) => chunks.push(chunk))
      const { log } = await subject.another()
      await log.importFrom(
        (async function* () {
          yield* chunks
        })(),
      )
      const { state, receipt } = await decide(log, 'courses', { match, ...count }, () => booked)
      assertEqual([state, receipt?.firstSequence], [2, 3])
    })
  })
}
