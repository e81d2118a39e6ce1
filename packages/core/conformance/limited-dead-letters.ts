/** A default dead letter does not outlive a limit on the age of its topic's events. */
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { expireTopics } from '../src/contract/expiry/expire-topics.js'
import { assertEqual } from './assert.js'
import { giveUp } from './give-up.js'
import type { Suite } from './suite.js'
import { eventsOf, texts } from './support.js'

const dayMs = 86_400_000
const letters = 's/1/dead-letters'

export function letterLimitTests({ test }: Suite): void {
  const consumers: [string, ReadTopics][] = [
    ['one topic', 's/1'],
    ['a prefix', { prefix: 's' }],
    ['all topics', '*'],
  ]
  for (const [name, topics] of consumers) {
    for (const limit of ['a later retention', 'an expiry'] as const) {
      const title = `of a consumer of ${name} go with ${limit}`
      test(title, { needs: ['clock', 'inProcess'] }, async ({ log, clock, inProcess }) => {
        for (const payload of ['old', 'young']) {
          await log.append('s/1', payload)
          await giveUp(log, topics, 1)
          clock.advance(20 * dayMs)
        }
        await inProcess.enforceRetention()
        if (limit === 'an expiry') await expireTopics(log, 's/', { ageMs: 30 * dayMs, clock })
        else await log.setRetention('s/1', { ageMs: 30 * dayMs })
        await inProcess.enforceRetention()
        assertEqual(texts(await log.read('*').toArray()), ['young', 'young'])
        assertEqual(texts(await eventsOf(log, letters)), ['young'])
      })
    }
  }
}
