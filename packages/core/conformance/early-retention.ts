/** A retention that is set before the first event of its topic. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { Retention } from '../src/contract/api/topic-api.js'
import { assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, copyLog, eventsOf, texts } from './support.js'

export function earlyRetentionTests({ group, test }: Suite): void {
  group('retention before the first event', () => {
    test('it creates no topic, and the last call counts', async ({ log }) => {
      for (const topic of ['a', 'b']) await log.setRetention(topic, { count: 1 })
      await log.setRetention('a', { ageMs: 5000 })
      await log.setRetention('b', null)
      assertEqual(await log.topics(), [])
      await assertRejects('GOETHE_TOPIC_NOT_FOUND', log.describe('a'))
      await assertSound(log)
      assertEqual(await afterAppends(log, 'a', 'b'), [{ ageMs: 5000 }, null])
    })

    test('a deletion removes it, before and after that event', async ({ log }) => {
      for (const topic of ['a', 'b']) await log.setRetention(topic, { count: 1 })
      await log.append('a', 'first')
      for (const topic of ['a', 'b']) await log.deleteTopic(topic)
      assertEqual(await afterAppends(log, 'a', 'b'), [null, null])
    })

    test('it is enforced after a restart', { needs: ['reopen', 'inProcess'] }, async (subject) => {
      await subject.log.setRetention('a', { count: 1 })
      await subject.reopen()
      await subject.inProcess.enforceRetention()
      await subject.log.append('a', ['a1', 'a2'])
      await subject.inProcess.enforceRetention()
      assertEqual(texts(await eventsOf(subject.log, 'a')), ['a2'])
    })

    test(
      'each import replaces it with that of the export',
      { needs: ['transfer'] },
      async (subject) => {
        const { log } = subject
        const copy = (await subject.another()).log
        await copy.setRetention('own', { count: 1 })
        for (const topic of ['a', 'b', 'c']) await log.setRetention(topic, { count: 1 })
        await copyLog(log, copy)
        await log.setRetention('b', null)
        await log.append('c', 'first')
        await copyLog(log, copy)
        assertEqual(await afterAppends(copy, 'a', 'b', 'c', 'own'), [
          { count: 1 },
          null,
          { count: 1 },
          null,
        ])
      },
    )
  })
}

/** Appends to the topics, and returns their retentions. */
async function afterAppends(log: EventLogApi, ...topics: string[]): Promise<(Retention | null)[]> {
  for (const topic of topics) await log.append(topic, 'event')
  return Promise.all(topics.map(async (topic) => (await log.describe(topic)).retention))
}
