/** Reads, seeks and histograms of a prefix leave out the letters of default dead-letter topics. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ReadOptions } from '../src/contract/api/read-api.js'
import { expireTopics } from '../src/contract/expiry/expire-topics.js'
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
      await log.append(letters, 'd')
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

  test("reach a read of '*', of their topic, or with 'deadLetters'", async ({ log }) => {
    await fill(log)
    assertEqual((await log.read('*').toArray()).length, 4)
    assertEqual((await log.read({ prefix: letters }).toArray()).length, 2)
    assertEqual((await log.read(prefix, { deadLetters: true }).toArray()).length, 4)
  })

  test('expire with a prefix that has no other event', async ({ log, clock }) => {
    await fill(log)
    await log.trim('order-1', { before: 'end' })
    const { last } = await log.describe(letters)
    const later = Object.assign(Object.create(clock) as typeof clock, {
      now: () => last.id + 10_000_000_000n,
    })
    await expireTopics(log, 'order-', { ageMs: 9990, clock: later })
    assertEqual((await log.describe(letters)).count, 0)
  })
}

async function fill(log: EventLogApi): Promise<void> {
  await log.append('order-1', ['a', 'b'])
  await giveUp(log, prefix, 2)
}
