import { expect, test } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import type { Grant } from '../identity.js'
import { authorized } from './authorized-log.js'

onEachStore(({ isPostgres, startTestServer }) => {
  test('dead letters go back only to consumers that the caller may administer', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const origin = { id: '1', sequence: 1, attempts: 1, consumer: 'worker' }
    const origins = [
      { ...origin, topic: 'mails' },
      { ...origin, topic: 'payments' },
      { ...origin, topic: 'mails', consumerTopics: '*' },
      { ...origin, topic: 'mails', consumerTopics: '*:mails' },
    ]
    for (const topics of ['mails', 'payments', '*', '*:mails'])
      await log.cursor(topics, 'worker').seek('end')
    const letters = origins.map((deadLetter) => ({ metadata: { deadLetter }, payload: 'x' }))
    await log.append('mails-failed', letters, { keepRecords: true })
    const grants: Grant[] = [{ topics: 'mails*', rights: ['admin'] }]
    const restricted = authorized(log, { name: 'operator', grants })
    const { id } = (await log.seek('mails-failed', 2))!
    await expect(restricted.settleDeadLetter('mails-failed', id, 'discard')).rejects.toMatchObject({
      code: 'GOETHE_FORBIDDEN',
    })
    expect(await restricted.replayDeadLetters('mails-failed')).toEqual({ count: 2, unknown: 2 })
    expect(await log.replayDeadLetters('mails-failed')).toEqual({ count: 2, unknown: 0 })
  })

  test('only a named dead-letter topic needs the permission append', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    await log.append('mails', 'bad')
    const grants: Grant[] = [{ topics: 'mails', rights: ['consume'] }]
    const restricted = authorized(log, { name: 'worker', grants })
    expect(() => restricted.consumer('mails', 'mailer', { deadLetter: 'failed' })).toThrow('append')
    for await (const { nack } of restricted.consumer('mails', 'mailer')) {
      await nack({ permanent: true })
      break
    }
    expect(await log.describe('mails/dead-letters')).toMatchObject({ count: 1 })
  })

  test('default dead letters have the permissions of their topic', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const letters = 'users/dead-letters'
    await log.append('users', 'bad')
    await log.append('users/z', 'own')
    for await (const { nack } of log.consumer('users', 'mailer')) {
      await nack({ permanent: true })
      break
    }
    const as = (...patterns: string[]) =>
      authorized(log, {
        name: 'one',
        grants: patterns.map((topics) => ({ topics, rights: ['read', 'admin'] })),
      })
    const below = as('users/*')
    for (const topics of [letters, { prefix: letters }])
      expect(() => below.read(topics)).toThrow('read')
    expect(await below.read({ prefix: 'users/' }, { deadLetters: true }).toArray()).toHaveLength(1)
    expect(await below.topics({ deadLetters: true })).toEqual(['users/z'])
    expect(await below.topics({ prefix: letters })).toEqual([])
    expect(await as('users').topics()).toEqual(['users'])
    expect(await as('users', 'users/*').topics({ deadLetters: true, limit: 2 })).toEqual([
      'users',
      letters,
    ])
    const period = { since: '2020-01-01', deadLetters: true }
    expect(await below.read({ prefix: 'users/' }, period).toArray()).toHaveLength(1)
    expect(await as('users/*', letters).read({ prefix: 'users/' }, period).toArray()).toHaveLength(
      2,
    )
    const writer = (topics: string) =>
      authorized(log, { name: 'one', grants: [{ topics, rights: ['append', 'consume'] }] })
    await expect(writer('users').append(letters, 'note')).rejects.toThrow("'append'")
    await writer('users/*').consumer({ prefix: 'users/' }, 'named', { deadLetter: letters }).close()
    expect(await as('users').replayDeadLetters(letters)).toMatchObject({ count: 1 })
  })

  test('a caller with a prefix changes no dead letters of the topic above it', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const [letters, prefix] = ['users/dead-letters', { prefix: 'users/' }]
    const erasure = { match: { tags: ['ada'] }, reason: 'asked' }
    const fail = async (topic: string, deadLetter?: string, from = 1): Promise<void> => {
      for await (const { nack } of log.consumer(topic, 'mailer', { deadLetter, from })) {
        await nack({ permanent: true })
        break
      }
    }
    const as = (...patterns: string[]) =>
      authorized(log, {
        name: 'one',
        grants: patterns.map((topics) => ({ topics, rights: ['admin'] })),
      })
    const below = as('users/*')
    for (const topic of ['users', 'users/z']) await log.append(topic, { tags: ['ada'] })
    await fail('users/z', letters)
    expect(await below.redact(prefix, erasure)).toEqual({ count: 2 })

    await fail('users')
    await fail(letters, 'users/failed', 2)
    await expect(below.redact(prefix, erasure)).rejects.toThrow(`'admin' on '${letters}'`)
    expect(await below.replayDeadLetters('users/failed')).toEqual({ count: 0, unknown: 1 })
    expect(await as('users', 'users/*').replayDeadLetters('users/failed')).toMatchObject({
      count: 1,
    })
    expect(await below.cursors({ limit: 1 })).toMatchObject([{ topic: 'users/failed' }])
    expect((await log.seek(letters, 2))!.redacted).toBeFalsy()
    expect(await as('users/*', letters).redact(prefix, erasure)).toEqual({ count: 2 })
  })

  test('a caller can narrow a replay to some topics, but not widen it', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const origin = { id: '1', sequence: 1, attempts: 1, consumer: 'worker' }
    for (const topic of ['mails-eu', 'mails-us', 'payments']) {
      await log.cursor(topic, 'worker').seek('end')
      const letter = { metadata: { deadLetter: { ...origin, topic } }, payload: 'x' }
      await log.append('mails-failed', letter, { keepRecords: true })
    }
    const grants: Grant[] = [{ topics: 'mails*', rights: ['admin'] }]
    const restricted = authorized(log, { name: 'operator', grants })
    const replay = (topics: string) =>
      restricted.replayDeadLetters('mails-failed', { within: [topics] })
    for (const topics of ['payments', '*'])
      await expect(replay(topics)).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    expect(await replay('mails-eu')).toEqual({ count: 1, unknown: 2 })
  })

  test('the busiest values of a consumer are only for callers that may read the topics', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    await log.append('mails', { tags: ['tenant:secret'] })
    const worker = log.consumer('mails', 'mailer', { limitEach: { by: 'tenant', concurrency: 1 } })
    await worker[Symbol.asyncIterator]().next()
    const busiestFor = async (...rights: Grant['rights']) => {
      const restricted = authorized(log, {
        name: 'operator',
        grants: [{ topics: 'mails', rights }],
      })
      return (await restricted.describeConsumer('mails', 'mailer', { backlog: true })).backlog!
        .limitEach!.busiest
    }
    expect(await busiestFor('consume', 'read')).toMatchObject([{ value: 'tenant:secret' }])
    expect(await busiestFor('admin')).toEqual([])
  })

  test('the errors of delayed events are only for callers that may read the topics', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    await log.append('mails', 'one')
    const { value: delivery } = await log.consumer('mails', 'mailer')[Symbol.asyncIterator]().next()
    await delivery!.nack({ delayMs: 3_600_000, error: 'no address' })
    const errorFor = async (...rights: Grant['rights']): Promise<string | undefined> => {
      const restricted = authorized(log, {
        name: 'operator',
        grants: [{ topics: 'mails', rights }],
      })
      return (await restricted.describeConsumer('mails', 'mailer')).delayed[0]!.error
    }
    expect(await errorFor('consume', 'read')).toBe('no address')
    expect(await errorFor('admin')).toBeUndefined()
    await expect(errorFor('read')).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  })

  test('a consumer of a list needs the right in each topic', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const grants: Grant[] = ['a', 'c*'].map((topics) => ({ topics, rights: ['consume'] }))
    const restricted = authorized(log, { name: 'worker', grants })
    await log.cursor(['a', 'b'], 'hidden').seek('end')
    await restricted.cursor(['a', 'c1'], 'own').seek('end')
    if (!isPostgres) expect(log.status().features).toContain('lists')
    expect(() => restricted.consumer('*::a:b', 'hidden')).toThrow(
      "Missing permission 'consume' on 'b'",
    )
    expect(await restricted.cursors()).toMatchObject([{ topic: '*::a:c1' }])
  })

  test('either right in each topic of a list shows its consumer', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const grants: Grant[] = [
      { topics: 'a', rights: ['consume'] },
      { topics: 'b', rights: ['admin'] },
      { topics: 'c', rights: ['read'] },
    ]
    const restricted = authorized(log, { name: 'operator', grants })
    expect(await restricted.describeConsumer(['a', 'b'], 'mailer')).toMatchObject({ instances: 0 })
    await expect(restricted.describeConsumer(['a', 'b', 'c'], 'mailer')).rejects.toMatchObject({
      code: 'GOETHE_FORBIDDEN',
    })
  })
})
