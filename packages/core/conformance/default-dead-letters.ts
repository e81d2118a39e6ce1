/** What becomes of a failing job if its consumer leaves out `maxAttempts` or `deadLetter`. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { fold } from '../src/contract/decide/fold.js'
import { assertArgumentError, assertEqual, assertRejects } from './assert.js'
import { giveUp } from './give-up.js'
import { letterLimitTests } from './limited-dead-letters.js'
import { prefixReadTests } from './prefix-dead-letters.js'
import type { Suite } from './suite.js'
import { eventsOf, iterate, nextOf, texts } from './support.js'

export function defaultLetterTests(suite: Suite): void {
  suite.group('default dead letters', () => {
    attemptTests(suite)
    topicTests(suite)
    lossTests(suite)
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
      const added = (await log.topics({ deadLetters: true })).filter(
        (one) => !sources.includes(one),
      )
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

function lossTests({ test }: Suite): void {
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

  test('are all that may create their topic', async ({ log }) => {
    await assertRejects('GOETHE_TOPIC_NOT_FOUND', log.append('mails/dead-letters', 'note'))
    await assertArgumentError(() => log.append('mails/dead-letters', 'note', { expect: 'empty' }))
    await fill(log)
    assertEqual((await log.append('mails/dead-letters', 'note')).count, 1)
  })

  test('go back by the name of their topic', async ({ log }) => {
    await fill(log)
    const [first] = await eventsOf(log, 'mails/dead-letters')
    assertEqual(await log.settleDeadLetter('mails', first!.id, 'discard'), true)
    assertEqual((await log.replayDeadLetters('mails')).count, 1)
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
