/** Reads, seeks and histograms of a prefix leave out the letters of default dead-letter topics. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ReadOptions, ReadTopics } from '../src/contract/api/read-api.js'
import { assertEqual } from './assert.js'
import { giveUp } from './give-up.js'
import type { Suite } from './suite.js'
import { texts } from './support.js'

const prefix = { prefix: 'order-' }
const letters = 'order-1/dead-letters'

export function prefixReadTests({ test }: Suite): void {
  for (const isLate of [false, true]) {
    const beside = isLate ? ', beside a late event' : ''
    test(`reach no read, seek or histogram of a prefix${beside}`, async ({ log }) => {
      await fill(log)
      await log.append('order-2', 'c')
      await log.append('order-2', 'd')
      if (isLate) await log.append('order-2', 'e', { time: new Date('2019-05-01') })
      const read = async (options: ReadOptions): Promise<string> =>
        texts(await log.read(prefix, options).toArray()).join('')
      const all = isLate ? 'abcde' : 'abcd'
      assertEqual(await read({}), all)
      for (const options of [{}, { follow: true }, { since: '2020-01-01' }])
        assertEqual(await read({ limit: 3, ...options }), 'abc')
      assertEqual(await read({ reverse: true, limit: all.length - 1 }), isLate ? 'edcb' : 'dcb')
      assertEqual(await read({ since: '2020-01-01', deadLetters: true }), 'ababcd')
      assertEqual((await log.seek(prefix, (await log.seek(letters, 1))!.id))?.text(), 'c')
      for (const options of [{}, { since: '2019-01-01' }]) {
        const buckets = await log.histogram(prefix, options)
        for (const field of ['count', 'bytes'] as const)
          assertEqual(
            buckets.reduce((sum, bucket) => sum + bucket[field], 0),
            all.length,
          )
      }
    })
  }

  test("reach only a read or a list with their name or 'deadLetters'", async ({ log }) => {
    await fill(log)
    await log.append('order-2', 'c')
    const count = async (topics: ReadTopics, deadLetters?: boolean): Promise<number> =>
      (await log.read(topics, { deadLetters }).toArray()).length
    assertEqual([await count('*'), await count('*', true), await count(prefix, true)], [3, 5, 5])
    assertEqual(
      [await count({ prefix: letters }), await count({ prefix: 'order-1/' }, true)],
      [2, 2],
    )
    const buckets = await log.histogram('*')
    assertEqual(
      buckets.reduce((sum, bucket) => sum + bucket.count, 0),
      3,
    )
    assertEqual(await log.topics({ limit: 2 }), ['order-1', 'order-2'])
    assertEqual(await log.topics({ deadLetters: true, limit: 2 }), ['order-1', letters])
  })

  test('belong to each prefix of their name in a list and in a redaction', async ({ log }) => {
    const [own, mark] = ['app/dead-letters', { tags: ['person:ada'] }]
    const erasures = [{}, { since: '2020-01-01', until: 'now' }]
    for (const erasure of erasures) {
      await log.append(own, { payload: 'Ada', ...mark }, { keepRecords: true, time: '2021-01-01' })
      const options = { ...erasure, match: mark, reason: 'asked', keepTags: [] }
      assertEqual(await log.redact({ prefix: 'app/' }, options), { count: 1 })
    }
    assertEqual(await log.topics({ prefix: 'app/' }), [])
    assertEqual(await log.topics({ prefix: 'app/', deadLetters: true }), [own])
  })

  test("are erased by a redaction of '*' or of a prefix", async ({ log }) => {
    for (const topics of ['*', prefix]) {
      await log.append('order-1', { payload: 'Ada', tags: ['person:ada'] })
      await giveUp(log, prefix, 1)
      const erasure = { match: { tags: ['person:ada'] }, reason: 'asked', keepTags: [] }
      assertEqual(await log.redact(topics, erasure), { count: 2 })
    }
  })
}

async function fill(log: EventLogApi): Promise<void> {
  await log.append('order-1', ['a', 'b'])
  await giveUp(log, prefix, 2)
}
