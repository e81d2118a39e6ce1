/** How long default dead letters stay: finished ones as long as their events, and open ones as long as unfinished work. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { DeadLetterAction } from '../src/contract/api/dead-letter-api.js'
import { dateOf } from '../src/contract/clock.js'
import { decide } from '../src/contract/decide/decide.js'
import { expireTopics } from '../src/contract/expiry/expire-topics.js'
import { assertEqual, assertRejects } from './assert.js'
import { giveUp } from './give-up.js'
import { work } from './mailer-releases.js'
import type { Subject, Suite } from './suite.js'
import { eventsOf, iterate, nextOf, numbered, texts } from './support.js'

const dayMs = 86_400_000
const letters = 's/1/dead-letters'
const needs = ['clock', 'inProcess'] as const

/** The ways to remove the events of 's/1' that are older than an age. */
const limits: Record<string, (subject: Subject, ageMs: number) => Promise<unknown>> = {
  'a retention': async ({ log, inProcess }, ageMs) => {
    await log.setRetention('s/1', { ageMs })
    await inProcess.enforceRetention()
  },
  'a trim by time': ({ log, clock }, ageMs) =>
    log.trim('s/1', { before: new Date(dateOf(clock.now()).getTime() - ageMs) }),
  'an expiry': ({ log, clock }, ageMs) =>
    expireTopics(log, 's/', { ageMs, clock, deleteEmpty: true }),
}

export function letterLimitTests(suite: Suite): void {
  openTests(suite)
  finishedTests(suite)
  otherEventTests(suite)
  deletionTests(suite)
}

function openTests({ test }: Suite): void {
  for (const [name, limit] of Object.entries(limits)) {
    test(`outlast ${name} for as long as their hold`, { needs }, async (subject) => {
      const { log, clock } = subject
      await failJobs(log, ['bounded'])
      await log.append('s/1', 'held')
      await giveUp(log, 's/1', 1, 'payouts', { from: 2, hold: true })
      await log.cursor('s/1', 'mailer').seek('end')
      clock.advance(3 * dayMs)
      await limit(subject, dayMs)
      assertEqual(
        [await textsIn(log, 's/1'), await textsIn(log, letters)],
        [[], ['bounded', 'held']],
      )
      clock.advance(12 * dayMs)
      await limit(subject, dayMs)
      assertEqual((await textsIn(log, letters)).at(-1), 'held')
      await log.setHold('s/1', 'payouts', false)
      await limit(subject, dayMs)
      assertEqual((await log.read('*', { deadLetters: true }).toArray()).length, 0)
    })

    test(`count as lost if ${name} removes them after their hold`, { needs }, async (subject) => {
      const { log, clock } = subject
      await log.append('s/1', ['discarded', 'lost'])
      clock.advance(2 * dayMs)
      await giveUp(log, { prefix: 's/' }, 2)
      await settle(log, 0, 'discard')
      for (const days of [2, 11]) {
        clock.advance(days * dayMs)
        await limit(subject, dayMs)
      }
      const [{ failed = 0, lost } = {}] = await log.cursors({ topic: '*:s/' })
      assertEqual({ failed, lost }, { failed: 0, lost: 1 })
    })

    if (name === 'an expiry') continue
    test(
      `have the age of their event in ${name}, and count as lost`,
      { needs },
      async (subject) => {
        const { log, clock } = subject
        await log.append('s/1', ['discarded', 'lost'])
        clock.advance(20 * dayMs)
        await giveUp(log, 's/1', 2)
        await settle(log, 0, 'discard')
        await failJobs(log, ['young'])
        clock.advance(20 * dayMs)
        await limit(subject, 30 * dayMs)
        assertEqual(await textsIn(log, letters), ['young'])
        const [{ failed, lost } = {}] = await log.cursors({ topic: 's/1' })
        assertEqual({ failed, lost }, { failed: 1, lost: 1 })
      },
    )

    test(`outlast ${name} with a retention of their own`, { needs }, async (subject) => {
      const { log, clock } = subject
      await failJobs(log, ['kept'])
      for (const retention of [null, { ageMs: 365 * dayMs }]) {
        await log.setRetention(letters, retention)
        clock.advance(40 * dayMs)
        await limit(subject, dayMs)
        assertEqual([await textsIn(log, 's/1'), await textsIn(log, letters)], [[], ['kept']])
      }
    })
  }

  test(
    'count as lost in an expiry despite a retention of their own',
    { needs: ['clock'] },
    async (subject) => {
      const { log, clock } = subject
      await failJobs(log, ['lost'])
      await log.setRetention(letters, null)
      clock.advance(15 * dayMs)
      await expireTopics(log, 's/', { ageMs: dayMs, clock })
      assertEqual((await log.cursors({ topic: 's/1' }))[0]!.lost, 1)
    },
  )

  test(
    'yield to the limit of bytes, unless their hold has no bounds',
    { needs },
    async (subject) => {
      const { log, inProcess } = subject
      await failJobs(log, ['a', 'b', 'c'], { hold: true })
      await log.trim('s/1', { before: 'end' })
      await log.setRetention('s/1', { bytes: 1 })
      await inProcess.enforceRetention()
      assertEqual(await textsIn(log, letters), ['a', 'b', 'c'])
      await log.setHold('s/1', 'mailer', false)
      await inProcess.enforceRetention()
      assertEqual(await textsIn(log, letters), ['c'])
    },
  )

  test('of dead letters follow the same topic', { needs }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, ['old'])
    await giveUp(log, letters, 1, 'alerts')
    clock.advance(40 * dayMs)
    await limits['a retention']!(subject, dayMs)
    assertEqual(texts(await log.read('*', { deadLetters: true }).toArray()), [])
  })
}

function finishedTests({ test }: Suite): void {
  test('go with a count once they are finished, and no sooner', { needs }, async (subject) => {
    const { log, clock, inProcess } = subject
    await failJobs(log, ['discarded', 'retried', 'open', 'last'])
    await log.setRetention('s/1', { count: 1 })
    await settle(log, 3, 'discard')
    await settle(log, 1, 'retry')
    await settle(log, 0, 'discard')
    clock.advance(40 * dayMs)
    await inProcess.enforceRetention()
    assertEqual(await textsIn(log, letters), ['retried', 'open', 'last'])
    await work(log, 's/1')
    await inProcess.enforceRetention()
    assertEqual(await textsIn(log, letters), ['open', 'last'])
    await settle(log, 0, 'discard')
    await inProcess.enforceRetention()
    assertEqual(await textsIn(log, letters), ['last'])
  })

  test('go with a trim by position once they are finished', async ({ log }) => {
    await failJobs(log, ['discarded', 'open'], { hold: false })
    await settle(log, 0, 'discard')
    await log.trim('s/1', { before: 'end' })
    assertEqual(await textsIn(log, letters), ['open'])
  })

  test('go in many steps', { needs, cost: 'heavy' }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, numbered('job', 1002))
    clock.advance(40 * dayMs)
    await limits['a trim by time']!(subject, dayMs)
    assertEqual(await textsIn(log, letters), [])
  })
}

function otherEventTests({ test }: Suite): void {
  test('go behind the other events, which have their own age', { needs }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, ['first'])
    await log.append(letters, 'note')
    await log.append('other', 'named')
    await giveUp(log, 'other', 1, 'mailer', { deadLetter: letters })
    await failJobs(log, ['behind'])
    clock.advance(40 * dayMs)
    await failJobs(log, ['young'])
    await limits['a trim by time']!(subject, dayMs)
    assertEqual(await textsIn(log, letters), ['note', 'named', 'behind', 'young'])
    await limits['a retention']!(subject, dayMs)
    assertEqual(await textsIn(log, letters), ['young'])
  })

  test('take no event along from a topic that does not follow', { needs }, async (subject) => {
    const { log, clock } = subject
    await log.setRetention('s/1', { ageMs: dayMs })
    await log.append(letters, 'own', { keepRecords: true })
    await failJobs(log, ['behind'], { hold: false })
    clock.advance(40 * dayMs)
    await limits['a retention']!(subject, dayMs)
    assertEqual(await textsIn(log, letters), ['own', 'behind'])
  })

  test("are the same if 'deadLetter' names their topic", { needs }, async (subject) => {
    const { log, inProcess } = subject
    await log.setRetention('s/1', { count: 1 })
    await failJobs(log, ['discarded', 'open'], { deadLetter: letters })
    await settle(log, 0, 'discard')
    await inProcess.enforceRetention()
    assertEqual(await textsIn(log, letters), ['open'])
  })

  test('have a topic whose marks nobody takes for a retention', async ({ log }) => {
    await log.append('s/1', { type: 'Mail', payload: 'bad' })
    await giveUp(log, 's/1', 1)
    assertEqual((await log.describe(letters)).retention, null)
    await log.setRetention('s/1', { ageMs: 2 * dayMs })
    await log.setRetention(letters, (await log.describe(letters)).retention)
    const rule = { match: { types: ['Mail'] }, initial: () => 0, evolve: (sum: number) => sum + 1 }
    await decide(log, letters, rule, () => [{ type: 'Mail', data: 1 }])
    assertEqual((await log.describe(letters)).count, 2)
    await log.setRetention(letters, { ageMs: dayMs })
    assertEqual((await log.describe(letters)).retention, { ageMs: dayMs })
  })

  test(
    'show the limits that they follow, which make them follow again',
    { needs },
    async (subject) => {
      const { log, clock, inProcess } = subject
      await log.setRetention('s/1', { ageMs: dayMs, count: 1 })
      await failJobs(log, ['discarded', 'held'], { hold: true })
      await settle(log, 0, 'discard')
      const { retention } = await log.describe(letters)
      assertEqual(retention, { ageMs: dayMs })
      await log.setRetention(letters, null)
      clock.advance(40 * dayMs)
      await inProcess.enforceRetention()
      assertEqual((await log.previewRemoval(letters, { retention: retention! })).count, 1)
      await log.setRetention(letters, retention)
      await inProcess.enforceRetention()
      assertEqual(await textsIn(log, letters), ['held'])
      await log.setRetention('s/1', { bytes: 100 })
      assertEqual((await log.describe(letters)).retention, { bytes: 100 })
    },
  )

  test('follow a topic that gets their limits before the first of them', async ({ log }) => {
    await log.setRetention(letters, { ageMs: dayMs })
    for (const days of [1, 2]) await log.setRetention('s/1', { ageMs: days * dayMs })
    await failJobs(log, ['bad'])
    assertEqual((await log.describe(letters)).retention, { ageMs: 2 * dayMs })
  })

  test('do not follow in a topic that several topics share', { needs }, async (subject) => {
    const { log, clock, inProcess } = subject
    await log.setRetention('s/1', { ageMs: dayMs })
    for (const topic of ['s/1', 'other']) await log.append(topic, topic)
    await giveUp(log, ['s/1', 'other'], 2, 'mailer', { deadLetter: letters })
    clock.advance(40 * dayMs)
    await inProcess.enforceRetention()
    assertEqual(await textsIn(log, letters), ['s/1', 'other'])
  })

  for (const name of ['a retention', 'an expiry']) {
    test(`of another topic keep their hold in ${name}`, { needs }, async (subject) => {
      const { log, clock } = subject
      await failJobs(log, ['discarded'])
      await settle(log, 0, 'discard')
      await log.append('other', 'held')
      await giveUp(log, 'other', 1, 'payouts', { deadLetter: letters, hold: true })
      clock.advance(40 * dayMs)
      await limits[name]!(subject, dayMs)
      assertEqual(await textsIn(log, letters), ['held'])
      await log.setHold('other', 'payouts', false)
      await limits[name]!(subject, dayMs)
      assertEqual(await textsIn(log, letters), [])
    })
  }

  test('are held from their import, whatever id their origin has', { needs }, async (subject) => {
    const { log, clock } = subject
    const { firstId } = await log.append('s/1', 'unrelated')
    const time = dateOf(firstId)
    await work(log, 's/1')
    clock.advance(20 * dayMs)
    const origin = { topic: 's/1', id: String(firstId), sequence: 1, consumer: 'mailer' }
    const metadata = { deadLetter: { ...origin, attempts: 1, isDefault: true } } as const
    await log.append(letters, { payload: 'imported', metadata }, { keepRecords: true, time })
    for (const left of [['imported'], []]) {
      clock.advance(10 * dayMs)
      await limits['a retention']!(subject, dayMs)
      assertEqual(await textsIn(log, letters), left)
    }
  })

  test(
    'go with their original after an import, and are held while they are open',
    { needs },
    async (subject) => {
      const { log, clock, inProcess } = subject
      const origin = { topic: 's/1', id: '1', sequence: 1, consumer: 'mailer', attempts: 1 }
      const metadata = { deadLetter: { ...origin, isDefault: true } } as const
      const imported = ['discarded', 'open'].map((payload) => ({ payload, metadata }))
      await log.append('s/1', 'original')
      await work(log, 's/1')
      await log.append(letters, imported, { keepRecords: true })
      await settle(log, 0, 'discard')
      await inProcess.enforceRetention()
      assertEqual(await textsIn(log, letters), ['discarded', 'open'])
      await log.append('s/1', 'later')
      await log.trim('s/1', { before: 2 })
      assertEqual(await textsIn(log, letters), ['open'])
      await work(log, 's/1')
      clock.advance(3 * dayMs)
      await limits['a retention']!(subject, dayMs)
      assertEqual(await textsIn(log, letters), ['open'])
    },
  )

  test('expire beside a held letter of another topic', { needs }, async ({ log, clock }) => {
    const prefix = { prefix: 's/' }
    await log.setRetention(letters, null)
    for (const topic of ['s/1', 's/2']) await log.append(topic, 'bad')
    await giveUp(log, prefix, 2, 'mailer', { hold: true })
    await settle(log, 0, 'discard')
    clock.advance(40 * dayMs)
    const result = await expireTopics(log, 's/', { ageMs: dayMs, clock })
    assertEqual(result, { events: 3, topics: 0, held: 1 })
    assertEqual(
      [await textsIn(log, letters), await textsIn(log, 's/2/dead-letters')],
      [[], ['bad']],
    )
  })

  test('expire after an import of their events', { needs }, async (subject) => {
    const { log, clock, inProcess } = subject
    await log.setRetention('s/1', { ageMs: 30 * dayMs })
    const origin = { topic: 's/1', id: '1', sequence: 1, consumer: 'gone', attempts: 1 }
    const metadata = { deadLetter: { ...origin, isDefault: true } } as const
    await log.append('s/1', 'original')
    await log.append(letters, { payload: 'imported', metadata }, { keepRecords: true })
    for (const left of [['imported'], []]) {
      clock.advance(20 * dayMs)
      await inProcess.enforceRetention()
      assertEqual(await textsIn(log, letters), left)
    }
  })

  test("expire with a prefix whose 'deadLetter' has such a name", { needs }, async (subject) => {
    const { log, clock } = subject
    await failJobs(log, ['a'], { deadLetter: 's/dead-letters' })
    clock.advance(3 * dayMs)
    await expireTopics(log, 's/', { ageMs: dayMs, clock })
    assertEqual(await textsIn(log, 's/dead-letters'), ['a'])
    clock.advance(12 * dayMs)
    await limits['an expiry']!(subject, dayMs)
    assertEqual(await log.topics({ deadLetters: true }), [])
  })
}

function deletionTests({ test }: Suite): void {
  test('are removed with their topic, which is in use until they are finished', async ({ log }) => {
    await failJobs(log, ['a'])
    await giveUp(log, letters, 1, 'alerts', { hold: false })
    await assertRejects('GOETHE_CONFLICT', log.deleteTopic('s/1', { ifUnused: true }))
    await log.deleteTopic('s/1')
    assertEqual(await log.read('*', { deadLetters: true }).toArray(), [])
  })

  test('reach their consumer again after a deletion of their topic', async ({ log }) => {
    await failJobs(log, ['before'])
    const alerts = log.consumer(letters, 'alerts')
    const deliveries = iterate(alerts)
    await (await nextOf(deliveries)).ack()
    await log.deleteTopic('s/1')
    await failJobs(log, ['after'])
    assertEqual((await nextOf(deliveries)).event.text(), 'after')
    await alerts.close()
  })
}

async function failJobs(
  log: EventLogApi,
  jobs: (string | Uint8Array)[],
  options?: ConsumerOptions,
): Promise<void> {
  await log.append('s/1', jobs)
  await giveUp(log, 's/1', jobs.length, 'mailer', options)
}

async function settle(log: EventLogApi, at: number, action: DeadLetterAction): Promise<void> {
  await log.settleDeadLetter(letters, (await eventsOf(log, letters))[at]!.id, action)
}

async function textsIn(log: EventLogApi, topic: string): Promise<string[]> {
  return texts(await eventsOf(log, topic))
}
