/** What becomes of a failing job if its consumer leaves out `maxAttempts` or `deadLetter`. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import type { DeleteTopicOptions } from '../src/contract/api/topic-api.js'
import { fold } from '../src/contract/decide/fold.js'
import { assertEqual } from './assert.js'
import { giveUp } from './give-up.js'
import { letterLimitTests } from './limited-dead-letters.js'
import { prefixReadTests } from './prefix-dead-letters.js'
import type { Suite } from './suite.js'
import { eventsOf, iterate, nextOf, texts } from './support.js'

const dayMs = 86_400_000

export function defaultLetterTests(suite: Suite): void {
  suite.group('default dead letters', () => {
    attemptTests(suite)
    topicTests(suite)
    ageTests(suite)
    letterLimitTests(suite)
    readerTests(suite)
    prefixReadTests(suite)
  })
}

function attemptTests({ test }: Suite): void {
  const bounds: [string, ConsumerOptions, topic: string][] = [
    ['without options', {}, 'mails/dead-letters'],
    ['with only a topic', { deadLetter: 'failed' }, 'failed'],
  ]
  for (const [name, options, topic] of bounds) {
    test(`come after 100 attempts ${name}`, { cost: 'long' }, async ({ log }) => {
      await log.append('mails', 'bad')
      await fail(log, options, 100)
      assertEqual(await attemptsIn(log, topic), [100])
    })
  }

  const endless: [string, ConsumerOptions][] = [
    ['an order', { orderBy: 'topic' }],
    ['endless attempts', { maxAttempts: Infinity }],
  ]
  for (const [name, options] of endless) {
    test(`come only from a permanent failure with ${name}`, { cost: 'long' }, async ({ log }) => {
      await log.append('mails', 'bad')
      await fail(log, options, 101)
      await giveUp(log, 'mails', 1, 'mailer', options)
      assertEqual(await attemptsIn(log, 'mails/dead-letters'), [102])
    })
  }

  test('come after one more attempt for a job beyond 100', { cost: 'long' }, async ({ log }) => {
    await log.append('mails', 'bad')
    await fail(log, { maxAttempts: Infinity }, 101)
    assertEqual(await fail(log, {}, 1), 100)
    assertEqual(await attemptsIn(log, 'mails/dead-letters'), [100])
  })

  test('return to the same topic if a replay fails again', async ({ log }) => {
    await log.append('mails', 'bad')
    await fail(log, { maxAttempts: 2 }, 2)
    assertEqual((await log.replayDeadLetters('mails/dead-letters')).count, 1)
    await fail(log, { maxAttempts: 1 }, 1)
    assertEqual(await attemptsIn(log, 'mails/dead-letters'), [2, 1])
  })
}

function topicTests({ test }: Suite): void {
  const long = `a/${'ä'.repeat(126)}`
  const cases: [string, ReadTopics, sources: string[], letters: string[]][] = [
    ['a list', ['a/1', 'b/1'], ['a/1', 'b/1'], ['a/1/dead-letters', 'b/1/dead-letters']],
    ['a prefix', { prefix: 'a/' }, ['a/1', 'a/2'], ['a/1/dead-letters', 'a/2/dead-letters']],
    ['all topics', '*', ['a', 'b'], ['a/dead-letters', 'b/dead-letters']],
    ['the longest name', long, [long], [`${long.slice(0, 117)}~HASH/dead-letters`]],
  ]
  for (const [name, topics, sources, letters] of cases) {
    test(`have their topic for ${name}`, async ({ log }) => {
      for (const topic of sources) await log.append(topic, 'bad')
      await giveUp(log, topics, sources.length)
      const added = (await log.topics()).filter((topic) => !sources.includes(topic))
      assertEqual(
        added.map((topic) => topic.replace(/~[\da-f]{8}/, '~HASH')),
        letters,
      )
      assertEqual(await log.cursor(topics, 'mailer').lag(), 0)
    })
  }

  test('of two consumers share a topic, and go back separately', async ({ log }) => {
    await log.append('mails', 'bad')
    for (const name of ['mailer', 'archive']) await giveUp(log, 'mails', 1, name)
    await log.replayDeadLetters('mails/dead-letters', { consumer: 'archive' })
    const lagOf = (name: string): Promise<number> => log.cursor('mails', name).lag()
    assertEqual([await lagOf('mailer'), await lagOf('archive')], [0, 1])
  })

  test('can have a consumer, whose own dead letters an erasure reaches too', async ({ log }) => {
    await log.append('mails', { payload: 'Ada', tags: ['person:ada'] })
    await giveUp(log, 'mails', 1)
    await giveUp(log, 'mails/dead-letters', 1, 'alerts')
    const copies = async (): Promise<string[]> =>
      texts(await eventsOf(log, 'mails/dead-letters/dead-letters'))
    assertEqual(await copies(), ['Ada'])
    const erasure = { match: { tags: ['person:ada'] }, reason: 'asked', keepTags: [] }
    assertEqual(await log.redact('mails', erasure), { count: 3 })
    assertEqual(await copies(), [''])
  })
}

function ageTests({ test }: Suite): void {
  test('take over the limits of age and bytes of their topic, and follow its changes', async ({
    log,
  }) => {
    await log.setRetention('mails', { ageMs: dayMs, bytes: 9000, count: 5 })
    await log.append('mails', 'bad')
    await giveUp(log, 'mails', 1)
    assertEqual(await retentionOf(log, 'mails/dead-letters'), { ageMs: dayMs, bytes: 9000 })
    await log.setRetention('mails', null)
    assertEqual(await retentionOf(log, 'mails/dead-letters'), null)
    await log.setRetention('mails', { ageMs: 2 * dayMs })
    assertEqual(await retentionOf(log, 'mails/dead-letters'), { ageMs: 2 * dayMs })
  })

  test('expire with that limit', { needs: ['clock', 'inProcess'] }, async (subject) => {
    const { log, clock, inProcess } = subject
    await log.setRetention('mails', { ageMs: 60_000 })
    await log.append('mails', 'bad')
    await inProcess.enforceRetention()
    await giveUp(log, 'mails', 1)
    clock.advance(120_000)
    await inProcess.enforceRetention()
    assertEqual((await log.describe('mails/dead-letters')).count, 0)
  })

  test('keep an age limit of their own, and a named topic gets none', async ({ log }) => {
    await log.setRetention('mails', { ageMs: dayMs })
    await log.setRetention('mails/dead-letters', { ageMs: 9 * dayMs })
    await log.append('mails', 'bad')
    await giveUp(log, 'mails', 1)
    await giveUp(log, 'mails', 1, 'other', { deadLetter: 'failed' })
    await log.setRetention('mails', { ageMs: 2 * dayMs })
    assertEqual(await retentionOf(log, 'mails/dead-letters'), { ageMs: 9 * dayMs })
    assertEqual(await retentionOf(log, 'failed'), null)
  })

  test('override no retention that somebody has set or lifted', async ({ log }) => {
    await log.setRetention('mails', { ageMs: dayMs })
    for (const retention of [null, { count: 9 }, null]) {
      await log.setRetention('mails/dead-letters', retention)
      await log.append('mails', 'bad')
      await giveUp(log, 'mails', 1)
      const expected = retention ?? { count: Number.MAX_SAFE_INTEGER }
      assertEqual(await retentionOf(log, 'mails/dead-letters'), expected)
    }
  })

  const deletions: [string, (lastId: bigint) => DeleteTopicOptions][] = [
    ['a deletion', () => ({})],
    ['a deletion with a condition', (lastId) => ({ lastId })],
  ]
  for (const [name, optionsOf] of deletions) {
    test(`keep their limit after ${name}, and follow a new topic with that name`, async ({
      log,
    }) => {
      for (const topic of ['mails', 'texts']) {
        await log.setRetention(topic, { ageMs: 30 * dayMs })
        if (topic === 'texts') await log.setRetention('texts/dead-letters', { ageMs: 9 * dayMs })
        const { lastId } = await log.append(topic, 'bad')
        await giveUp(log, topic, 1)
        await giveUp(log, `${topic}/dead-letters`, 1, 'alerts')
        await log.deleteTopic(topic, optionsOf(lastId))
        const { ageMs } = (await log.describe(`${topic}/dead-letters`)).retention ?? {}
        assertEqual(ageMs, (topic === 'texts' ? 9 : 30) * dayMs)
        await log.setRetention(topic, { ageMs: dayMs })
      }
      assertEqual(await retentionOf(log, 'mails/dead-letters'), { ageMs: dayMs })
      assertEqual(await retentionOf(log, 'mails/dead-letters/dead-letters'), { ageMs: dayMs })
      assertEqual(await retentionOf(log, 'texts/dead-letters'), { ageMs: 9 * dayMs })
    })
  }

  test('of a prefix take over the limits of their own topics', async ({ log }) => {
    await log.setRetention('a/1', { ageMs: dayMs })
    await log.setRetention('a/2', { bytes: 9000 })
    await log.setRetention('a/3', { count: 5 })
    for (const topic of ['a/1', 'a/2', 'a/3']) await log.append(topic, topic)
    await giveUp(log, { prefix: 'a/' }, 3)
    const found: unknown[] = []
    for (const topic of ['a/1/dead-letters', 'a/2/dead-letters', 'a/3/dead-letters'])
      found.push([texts(await eventsOf(log, topic)), await retentionOf(log, topic)])
    assertEqual(found, [
      [['a/1'], { ageMs: dayMs }],
      [['a/2'], { bytes: 9000 }],
      [['a/3'], null],
    ])
  })

  for (const deadLetter of [undefined, 'failed']) {
    const topic = deadLetter ?? 'mails/dead-letters'
    const title = `count as lost if retention removes them from '${topic}' unsettled`
    test(title, { needs: ['inProcess'] }, async ({ log, inProcess }) => {
      await log.append('mails', ['trimmed', 'lost', 'discarded', 'lost', 'kept'])
      await giveUp(log, 'mails', 5, 'mailer', { deadLetter })
      await log.settleDeadLetter(topic, (await eventsOf(log, topic))[2]!.id, 'discard')
      await log.trim(topic, { before: 2 })
      await log.setRetention(topic, { count: 1 })
      await inProcess.enforceRetention()
      const [{ failed, lost } = {}] = await log.cursors({ topic: 'mails' })
      assertEqual({ failed, lost }, { failed: 1, lost: 2 })
    })
  }
}

function readerTests({ test }: Suite): void {
  const prefix = { prefix: 'mails/' }

  async function fill(log: EventLogApi): Promise<void> {
    await log.append('mails', [
      { type: 'Mail', payload: 'bad' },
      { type: 'Mail', payload: 'bad' },
    ])
    await giveUp(log, 'mails', 2)
    await log.append('mails/acme', { type: 'Mail', payload: 'own' })
  }

  test('reach no consumer, query or command of a prefix', async ({ log }) => {
    await fill(log)
    const worker = log.consumer(prefix, 'tenants')
    assertEqual((await nextOf(iterate(worker))).event.text(), 'own')
    await worker.close()
    const match = { types: ['Mail'] }
    assertEqual(texts(await log.read(prefix, { match }).toArray()), ['own'])
    const rule = { in: prefix, initial: () => 0, evolve: (count: number) => count + 1 }
    assertEqual((await fold(log, 'mails/acme', rule)).state, 1)
  })

  test('reach no cursor of a prefix, and are not its lag or its loss', async ({ log }) => {
    await fill(log)
    const cursor = log.cursor(prefix, 'relay')
    const events = await cursor.read({ limit: 1 }).toArray()
    assertEqual(texts(events), ['own'])
    const iterated: string[] = []
    for await (const event of cursor.read({ limit: 1, follow: true })) iterated.push(event.text())
    assertEqual(iterated, ['own'])
    await cursor.commit(events[0]!)
    await log.append('mails', 'bad')
    await giveUp(log, 'mails', 1)
    assertEqual([await cursor.lag(), await cursor.read().toArray()], [0, []])
    await log.trim('mails/dead-letters', { before: 'end' })
    assertEqual(await cursor.read().toArray(), [])
  })

  test('are not held by a cursor of a prefix', async ({ log }) => {
    await log.setHold(prefix, 'relay', true)
    await log.cursor(prefix, 'bounded', { hold: 'bounded' }).seek('start')
    await fill(log)
    assertEqual((await log.trim('mails/dead-letters', { before: 'end' })).count, 2)
    assertEqual((await log.trim('mails/acme', { before: 'end' })).count, 0)
  })

  test('reach the cursors that name their topic', async ({ log }) => {
    await fill(log)
    for (const [at, topics] of [
      ['mails/dead-letters', 'other'],
      { prefix: 'mails/dead-letters' },
    ].entries())
      assertEqual(texts(await log.cursor(topics, `alerts-${at}`).read().toArray()), ['bad', 'bad'])
  })

  test('hide no other event of their topic from a cursor', async ({ log }) => {
    await log.append('mails/dead-letters', 'note')
    assertEqual(texts(await log.cursor(prefix, 'relay').read().toArray()), ['note'])
  })
}

/** Fails so many deliveries of 'mails', and returns the number of the last attempt. */
async function fail(log: EventLogApi, options: ConsumerOptions, count: number): Promise<number> {
  const worker = log.consumer('mails', 'mailer', { retryDelayMs: 0, ...options })
  const deliveries = iterate(worker)
  let attempt = 0
  for (let left = count; left > 0; left--) {
    const delivery = await nextOf(deliveries)
    attempt = delivery.attempt
    await delivery.nack()
  }
  await worker.close()
  return attempt
}

async function attemptsIn(log: EventLogApi, topic: string): Promise<unknown[]> {
  return (await eventsOf(log, topic)).map(({ metadata }) => metadata?.deadLetter?.attempts)
}

async function retentionOf(log: EventLogApi, topic: string): Promise<unknown> {
  return (await log.describe(topic)).retention
}
