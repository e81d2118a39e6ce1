/** Which trims stop a read that has begun. Each read has got its first event before the removal, and needs further fetches. */
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { EventReader, ReadTopics } from '../src/contract/api/read-api.js'
import { isMissedByRead } from '../src/contract/read/read-gaps.js'
import { Reader } from '../src/contract/read/reader.js'
import { assert, assertEqual } from './assert.js'
import type { Subject, Suite } from './suite.js'

type Log = Subject['log']

const orderCount = 2500
const long = { cost: 'long' } as const
const list = ['shop/orders', 'shop/jobs']
const selections: ReadTopics[] = [list, { prefix: 'shop/' }, '*']

export function overtakenReadTests({ group, test }: Suite): void {
  group('a removal during a read', () => {
    test('does not count beyond the end, the limit or `to`', long, async ({ log }) => {
      await log.append('shop/jobs', 'earlier')
      await emptyJobs(log)
      const to = (await addOrders(log)) + 1n
      const loops = await beginEach(selections.map((topics) => log.read(topics)))
      await log.append('shop/jobs', 'job')
      const bounds = [{ to }, { to, follow: true }, { limit: orderCount }]
      const bounded = selections.flatMap((topics) => bounds.map((one) => log.read(topics, one)))
      loops.push(...(await beginEach(bounded)))
      await emptyJobs(log)
      for (const loop of loops) assertEqual(await countEvents(loop), orderCount)
    })

    test('does not count for a loop that ends before the loss', long, async ({ log }) => {
      await addOrders(log)
      await log.append('shop/orders', 'last')
      await log.append('shop/jobs', 'job')
      const loops = await beginEach(selections.map((topics) => log.read(topics)))
      await emptyJobs(log)
      for (const loop of loops) assertEqual(await countEvents(loop), orderCount)
    })

    test(
      'leaves no loop short if it empties a topic that the loop has not reached',
      long,
      async ({ log }) => {
        await log.append('shop/jobs', Array(100).fill('job'))
        await addOrders(log)
        const loops = await beginEach(selections.map((one) => log.read(one)))
        await log.trim('shop/orders', { before: 'end' })
        for (const loop of loops) {
          const count = await countEvents(loop, 'shop/').catch(unlessMissed)
          assert(count === undefined || count === orderCount + 100, `A loop has ${count} events`)
        }
      },
    )

    test('leaves no loop short if it empties the topic', long, async ({ log }) => {
      await addOrders(log)
      const loops = await beginEach(['shop/orders', ...selections].map((one) => log.read(one)))
      await log.trim('shop/orders', { before: 'end' })
      for (const loop of loops) {
        const count = await countEvents(loop).catch(unlessMissed)
        assert(count === undefined || count === orderCount, `A loop has ${count} orders`)
      }
    })

    test(
      'counts in a topic of which a loop has had only the first event',
      long,
      async ({ log }) => {
        await log.append('shop/jobs', 'first')
        await addOrders(log)
        await log.append('shop/jobs', 'second')
        await log.append('shop/orders', 'one more')
        const loops = await beginEach(selections.map((topics) => log.read(topics)))
        await emptyJobs(log)
        for (const loop of loops) {
          const count = await countEvents(loop, 'shop/').catch(unlessMissed)
          assert(count === undefined || count === orderCount + 3, `A loop has ${count} events`)
        }
      },
    )

    // Between two pages over HTTP, such a trim has the same result as one before the read.
    const inProcess = { needs: ['inProcess'], ...long } as const
    test('counts in a topic that a loop has not reached', inProcess, async ({ log }) => {
      await addOrders(log)
      await log.append('shop/jobs', ['first', 'second'])
      const loops = await beginEach(selections.map((topics) => log.read(topics)))
      await log.trim('shop/jobs', { before: 2 })
      for (const loop of loops) {
        const count = await countEvents(loop, 'shop/').catch(unlessMissed)
        assert(count === undefined || count === orderCount + 2, `A loop has ${count} events`)
      }
    })

    test('lets toArray end beside a queue that is never empty', long, async ({ log }) => {
      await addOrders(log)
      await log.append('shop/jobs', 'job')
      let isReading = true
      const queue = async (): Promise<void> => {
        for (let sequence = 2; isReading; sequence++) {
          await log.append('shop/jobs', 'job')
          await log.trim('shop/jobs', { before: sequence })
        }
      }
      const reading = Promise.all(selections.map((topics) => log.read(topics).toArray()))
      const [results] = await Promise.all([reading.finally(() => (isReading = false)), queue()])
      for (const events of results)
        assertEqual(events.filter(({ topic }) => topic === 'shop/orders').length, orderCount)
    })

    // Only a log in this process lets a test wait between two steps of `toArray`.
    test('does not make toArray repeat for a topic that it lacks', inProcess, async ({ log }) => {
      await addOrders(log)
      for (const topics of selections) {
        await log.append('shop/jobs', 'job')
        const reader = log.read(topics)
        const attempts = afterFirstStep(reader, () => emptyJobs(log))
        assertEqual((await reader.toArray()).length, orderCount, 'the number of events')
        assertEqual(attempts(), 1, 'the number of attempts')
      }
    })

    test(
      'does not count if it deletes a topic that a follower has not reached',
      long,
      async ({ log }) => {
        await addOrders(log)
        await log.append('shop/jobs', ['first', 'second'])
        const loops = await beginEach(
          selections.map((topics) => log.read(topics, { follow: true })),
        )
        await log.deleteTopic('shop/jobs')
        await log.append('shop/orders', 'last')
        for (const loop of loops) assertEqual(await countEvents(loop), orderCount)
      },
    )
  })
}

/** Resolves with the last id. */
async function addOrders(log: Log): Promise<bigint> {
  let lastId = 0n
  for (let count = 0; count < orderCount; count += 100)
    lastId = (await log.append('shop/orders', Array(100).fill('x'.repeat(200)))).lastId
  return lastId
}

function emptyJobs(log: Log): Promise<unknown> {
  return log.trim('shop/jobs', { before: 'end' })
}

/** Makes the reader wait for a removal after its first step. The returned function counts the reader's attempts. */
function afterFirstStep(reader: EventReader, remove: () => Promise<unknown>): () => number {
  assert(reader instanceof Reader, 'The log has a reader of its own')
  let attempts = 0
  reader.replaceRanges = (ranges) => {
    if (++attempts > 1) return ranges
    const next = ranges.next.bind(ranges)
    ranges.next = async () => {
      ranges.next = next
      const first = await next()
      await remove()
      return first
    }
    return ranges
  }
  return () => attempts
}

/** Takes the first event of each reader. */
async function beginEach(readers: AsyncIterable<LogEvent>[]): Promise<AsyncIterable<LogEvent>[]> {
  const loops = readers.map((reader) => reader[Symbol.asyncIterator]())
  for (const loop of loops) await loop.next()
  return loops.map((loop) => ({ [Symbol.asyncIterator]: () => loop }))
}

/** Counts the events of some topics up to the end or the event 'last', with the one that `beginEach` has taken. */
async function countEvents(loop: AsyncIterable<LogEvent>, prefix = 'shop/orders'): Promise<number> {
  let count = 1
  for await (const event of loop) {
    if (event.text() === 'last') break
    if (event.topic.startsWith(prefix)) count++
  }
  return count
}

function unlessMissed(error: unknown): undefined {
  if (!isMissedByRead(error)) throw error
  return undefined
}
