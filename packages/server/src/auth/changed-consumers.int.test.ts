import { expect, test } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import type { Grant } from '../identity.js'
import { authorized } from './authorized-log.js'

const grants: Grant[] = ['a', 'b'].map((topics) => ({ topics, rights: ['consume', 'admin'] }))

onEachStore(({ startTestServer }) => {
  test('the cursors of a topic leave out those with a topic that the caller may not see', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    for (const topics of ['a', ['a', 'b'], ['a', 'secret'], { prefix: 'a' }, '*'])
      await log.cursor(topics, 'mailer').seek('end')
    const restricted = authorized(log, { name: 'operator', grants })
    for (const options of [{ topic: 'a' }, {}])
      expect((await restricted.cursors(options)).map(({ topic }) => topic)).toEqual(['*::a:b', 'a'])
  })

  test('a warning names no topic of the other cursor', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    await log.cursor(['a', 'secret'], 'mailer').seek('end')
    const warnings: string[] = []
    const restricted = authorized(log, { name: 'worker', grants })
    await restricted
      .consumer('a', 'mailer', {
        from: 'end',
        match: { types: ['Mail'] },
        onWarning: (text) => warnings.push(text),
      })
      .idle()
    expect(warnings).toEqual([expect.not.stringContaining('secret')])
  })

  test('a dead letter goes to a later cursor only if the caller may administer that', async () => {
    await using server = await startTestServer()
    const { log } = server.server
    const deadLetter = { topic: 'a', id: '1', sequence: 1, attempts: 1, consumer: 'mailer' }
    await log.append('b', { metadata: { deadLetter }, payload: 'x' }, { keepRecords: true })
    await log.cursor(['a', 'secret'], 'mailer').seek('end')
    const restricted = authorized(log, { name: 'operator', grants })
    expect(await restricted.replayDeadLetters('b')).toEqual({ count: 0, unknown: 1 })
    expect(await log.replayDeadLetters('b')).toEqual({ count: 1, unknown: 0 })
  })
})
