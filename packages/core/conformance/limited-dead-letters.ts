/** A default dead letter does not outlive a limit on the age of its topic's events. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import type { Retention } from '../src/contract/api/topic-api.js'
import { dateOf } from '../src/contract/clock.js'
import { expireTopics } from '../src/contract/expiry/expire-topics.js'
import { assertEqual } from './assert.js'
import { giveUp } from './give-up.js'
import type { Subject, Suite } from './suite.js'
import { eventsOf, numbered, texts } from './support.js'

const dayMs = 86_400_000
const ageMs = 30 * dayMs
const letters = 's/1/dead-letters'
const needs = ['clock'] as const

export function letterLimitTests(suite: Suite): void {
  limitTests(suite)
  trimTests(suite)
  sparedTests(suite)
}

function limitTests({ test }: Suite): void {
  const consumers: [string, ReadTopics][] = [
    ['one topic', 's/1'],
    ['a prefix', { prefix: 's' }],
    ['all topics', '*'],
  ]
  const limits: [string, ('clock' | 'inProcess')[], (subject: Subject) => Promise<unknown>][] = [
    [
      'a later retention',
      ['clock', 'inProcess'],
      async ({ log, inProcess }) => {
        await log.setRetention('s/1', { ageMs })
        await inProcess.enforceRetention()
      },
    ],
    ['an expiry', ['clock'], ({ log, clock }) => expireTopics(log, 's/', { ageMs, clock })],
    ['a trim by time', ['clock'], trimOld],
  ]
  for (const [name, topics] of consumers) {
    for (const [limit, traits, apply] of limits) {
      test(`of a consumer of ${name} go with ${limit}`, { needs: traits }, async (subject) => {
        const { log, clock } = subject
        for (const payload of ['old', 'young']) {
          await log.append('s/1', payload)
          await giveUp(log, topics, 1)
          clock.advance(20 * dayMs)
        }
        await apply(subject)
        assertEqual(texts(await log.read('*').toArray()), ['young', 'young'])
        assertEqual(await textsIn(log, letters), ['young'])
      })
    }
  }

  test('of dead letters follow a later retention and a trim too', { needs }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, ['old'])
    await giveUp(log, letters, 1, 'alerts')
    await log.setRetention('s/1', { ageMs: 3 * ageMs })
    assertEqual((await log.describe(`${letters}/dead-letters`)).retention, { ageMs: 3 * ageMs })
    clock.advance(40 * dayMs)
    await trimOld(subject)
    assertEqual(texts(await log.read('*').toArray()), [])
  })
}

function trimTests({ test }: Suite): void {
  test('count as lost if a trim by time removes them unsettled', { needs }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, [{ payload: 'redacted', type: 'Secret' }, 'discarded', 'lost', 'lost'])
    await log.settleDeadLetter(letters, (await eventsOf(log, letters))[1]!.id, 'discard')
    await log.redact('s/1', { match: { types: ['Secret'] }, reason: 'asked' })
    clock.advance(40 * dayMs)
    await failJobs(log, ['young'])
    assertEqual(await trimOld(subject), 4)
    assertEqual(await textsIn(log, letters), ['young'])
    const [{ failed, lost } = {}] = await log.cursors({ topic: 's/1' })
    assertEqual({ failed, lost }, { failed: 1, lost: 2 })
  })

  test('have an age from their failure on', { needs }, async (subject) => {
    const { log, clock } = subject
    await log.append('s/1', 'late')
    clock.advance(20 * dayMs)
    await giveUp(log, 's/1', 1)
    clock.advance(20 * dayMs)
    assertEqual([await trimOld(subject), await textsIn(log, letters)], [1, ['late']])
    clock.advance(20 * dayMs)
    assertEqual([await trimOld(subject), await textsIn(log, letters)], [0, []])
  })

  test('go in a trim of many steps', { needs, cost: 'heavy' }, async (subject) => {
    const { log, clock } = subject
    await log.append('s/1', numbered('job', 1002))
    await giveUp(log, 's/1', 1002)
    await log.append(letters, 'note')
    clock.advance(40 * dayMs)
    await trimOld(subject)
    assertEqual(await textsIn(log, letters), ['note'])
  })
}

function sparedTests({ test }: Suite): void {
  test('outlive a trim by position', async ({ log }) => {
    await failJobs(log, ['a', 'b', 'c'])
    const { last } = await log.describe(letters)
    for (const before of [2, last.id + 1n, 'end'] as const) await log.trim('s/1', { before })
    assertEqual(await textsIn(log, letters), ['a', 'b', 'c'])
  })

  test('outlive a retention by count', { needs: ['inProcess'] }, async ({ log, inProcess }) => {
    await failJobs(log, ['a', 'b'])
    await log.setRetention('s/1', { count: 1 })
    await inProcess.enforceRetention()
    assertEqual([await textsIn(log, 's/1'), await textsIn(log, letters)], [['b'], ['a', 'b']])
  })

  const retentions: [string, Retention | null][] = [
    ['set', { count: Number.MAX_SAFE_INTEGER }],
    ['lifted', null],
  ]
  test(
    'outlive a trim by time after a lift, also if their topic has no retention',
    { needs },
    async (subject) => {
      const { log, clock } = subject
      await failJobs(log, ['kept'])
      await log.setRetention(letters, null)
      clock.advance(40 * dayMs)
      assertEqual([await trimOld(subject), await textsIn(log, letters)], [1, ['kept']])
    },
  )

  for (const [name, retention] of retentions) {
    test(`outlive a trim by time if their retention is ${name}`, { needs }, async (subject) => {
      const { log, clock } = subject
      await log.setRetention('s/1', { ageMs: 3 * ageMs })
      await failJobs(log, ['kept'])
      await log.setRetention(letters, retention)
      clock.advance(40 * dayMs)
      assertEqual([await trimOld(subject), await textsIn(log, letters)], [1, ['kept']])
    })
  }

  test('outlive a trim by time while they are retried', { needs }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, ['gone', 'retried'])
    await log.settleDeadLetter(letters, (await eventsOf(log, letters))[1]!.id, 'retry')
    clock.advance(40 * dayMs)
    await trimOld(subject)
    assertEqual(await textsIn(log, letters), ['retried'])
  })

  const others: Record<string, (log: EventLogApi) => Promise<unknown>> = {
    "a program's own event": (log) => log.append(letters, 'other'),
    'a dead letter of another topic': async (log) => {
      await log.append('t', 'other')
      await giveUp(log, 't', 1, 'mailer', { deadLetter: letters })
    },
  }
  for (const [name, add] of Object.entries(others)) {
    test(`go only up to ${name} in a trim by time`, { needs }, async (subject) => {
      const { log, clock } = subject
      await failJobs(log, ['gone'])
      await add(log)
      await failJobs(log, ['behind'])
      clock.advance(40 * dayMs)
      await trimOld(subject)
      assertEqual(await textsIn(log, letters), ['other', 'behind'])
    })
  }
}

async function failJobs(
  log: EventLogApi,
  payloads: (string | { payload: string; type: string })[],
): Promise<void> {
  await log.append('s/1', payloads)
  await giveUp(log, 's/1', payloads.length)
}

async function trimOld({ log, clock }: Subject): Promise<number> {
  const before = new Date(dateOf(clock.now()).getTime() - ageMs)
  return (await log.trim('s/1', { before })).count
}

async function textsIn(log: EventLogApi, topic: string): Promise<string[]> {
  return texts(await eventsOf(log, topic))
}
