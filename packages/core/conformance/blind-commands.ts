/** Commands whose state would lack events, each beside the nearest correct program. */
import type { LogEvent } from '../src/contract/api/log-event.js'
import { decide } from '../src/contract/decide/decide.js'
import { fold } from '../src/contract/decide/fold.js'
import { assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { eventsOf } from './support.js'

const tags = ['course:1']
const booked = { type: 'Booked', tags }
const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }
const seats = { match: { tags }, ...count }
const trimmed = 'GOETHE_EVENT_NOT_FOUND'

export function blindCommandTests({ group, test }: Suite): void {
  group('a command that would miss events', () => {
    for (const before of [2, 3]) {
      const part = before === 2 ? 'its first event' : 'all events'
      test(`rejects if its topic has lost ${part}`, async ({ log }) => {
        await log.append('a', [booked, booked])
        const snapshot = await fold(log, 'a', { cache: 'count', ...count })
        await log.trim('a', { before })
        const skipping = await fold(log, 'a', { cache: 'count', skipTrimmed: true, ...count })
        const queries = [{}, { match: {} }, { in: ['a', 'b'] }, { cache: 'count' }, { snapshot }]
        for (const query of [...queries, { snapshot: skipping }]) {
          const options = { ...query, ...count }
          await assertRejects(trimmed, fold(log, 'a', options))
          for (const events of [[booked], []])
            await assertRejects(trimmed, () => decide(log, 'a', options, () => events))
        }
        const all = decide(log, 'a', { in: '*', ...count }, () => booked)
        assertEqual((await assertRejects(trimmed, all)).details.topic, 'a')
        assertEqual((await log.describe('a')).last.sequence, 2)
      })
    }

    test("a command rejects if another topic of 'in' was emptied", async ({ log }) => {
      const pay = (topics: string | string[]) =>
        decide(log, 'in', { in: topics, ...count }, () => 'x')
      await pay(['in', 'out'])
      await log.append('out', 'x')
      await log.trim('out', { before: 'end' })
      for (const topics of [['in', 'out'], 'out'])
        await assertRejects('GOETHE_EVENT_NOT_FOUND', pay(topics))
      assertEqual((await log.describe('in')).count, 1)
    })

    test('rejects if another of its topics was trimmed', async ({ log }) => {
      for (const topic of ['a/1', 'a/2', 'a/2']) await log.append(topic, booked)
      await log.trim('a/2', { before: 2 })
      for (const topics of ['a/2', ['a/1', 'a/2'], { prefix: 'a/' }]) {
        const refused = decide(log, 'a/1', { in: topics, ...count }, () => booked)
        assertEqual((await assertRejects(trimmed, refused)).details.topic, 'a/2')
      }
      assertEqual((await decide(log, 'a/1', count, () => booked)).state, 1)
    })

    test('goes on with closed books', async ({ log }) => {
      const account = {
        skipTrimmed: true,
        initial: () => 0,
        evolve: (sum: number, { type, data }: LogEvent) =>
          (type === 'Closed' ? 0 : sum) + Number(data),
      }
      await log.append('a', [{ data: 100 }, { data: -30 }])
      const { receipt } = await decide(log, 'a', account, (data) => ({ type: 'Closed', data }))
      await log.trim('a', { before: receipt!.firstId })
      assertEqual((await decide(log, 'a', account, () => ({ data: 5 }))).state, 70)
      assertEqual((await fold(log, 'a', account)).state, 75)
    })

    test('begins anew in a topic that was trimmed and deleted', async ({ log }) => {
      await log.append('a', [booked, booked])
      await log.setRetention('a', { count: 5 })
      await log.trim('a', { before: 2 })
      await log.deleteTopic('a')
      assertEqual((await fold(log, 'a', count)).state, 0)
      assertEqual((await decide(log, 'a', count, () => booked)).receipt?.lastSequence, 1)
    })

    test('rejects under its own retention, unless recent events are enough', async ({ log }) => {
      const book = (options = {}) => decide(log, 'a', { ...seats, ...options }, () => booked)
      for (const topic of ['a', 'mails']) await log.setRetention(topic, { count: 100 })
      for (const topics of ['a', ['a', 'b'], '*'])
        await assertRejectsWithArgumentError(() => book({ in: topics }))
      assertEqual((await book({ skipTrimmed: true })).state, 0)
      await log.setRetention('a', null)
      assertEqual((await book({ in: '*' })).state, 1)
    })

    test('rejects an event that fits its query in a topic that it does not read', async ({
      log,
    }) => {
      const book = (options: object) => decide(log, 'a', { ...seats, ...options }, () => booked)
      await assertRejectsWithArgumentError(() => book({ in: ['courses'] }))
      await book({ in: ['courses', 'a'] })
      await book({ in: 'courses', match: { types: ['Opened'], tags } })
      await book({ in: 'courses', match: undefined })
      assertEqual((await eventsOf(log, 'a')).length, 3)
    })

    test('rejects such an event in others, unless it reads one in its place', async ({ log }) => {
      const book = (own: { type: string; tags?: string[] }, options = {}) =>
        decide(log, 'a', { ...seats, ...options }, () => ({
          events: [own],
          others: [{ topic: 'b', events: [booked] }],
        }))
      const match = { types: ['Asked', 'Booked'], tags }
      await assertRejectsWithArgumentError(() => book({ type: 'Asked' }))
      await assertRejectsWithArgumentError(() => book({ type: 'Asked', tags }, { match }))
      await book({ type: 'Asked' }, { in: ['a', 'b'] })
      await book({ type: 'Asked', tags })
      await book(booked, { match })
      assertEqual((await eventsOf(log, 'b')).length, 3)
    })

    test('allows a transfer to a topic that it does not read', async ({ log }) => {
      await decide(log, 'a', { ...seats, match: { types: ['Deposited', 'Withdrawn'] } }, () => ({
        events: [{ type: 'Withdrawn' }],
        others: [{ topic: 'b', events: [{ type: 'Deposited' }] }],
      }))
      assertEqual((await eventsOf(log, 'b')).length, 1)
    })
  })
}
