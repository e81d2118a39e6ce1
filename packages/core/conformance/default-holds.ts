/** The bounded hold that a consumer has without the option `hold`. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assertEqual, assertRejects } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { assertSound, copyLog, eventsOf, texts } from './support.js'

const dayMs = 86_400_000
const inProcess = { needs: ['inProcess', 'clock'] } as const

export function defaultHoldTests({ group, test }: Suite): void {
  group('consumer: default hold', () => {
    for (const [kind, topics] of [
      ['one topic', 'a'],
      ['all topics', '*'],
    ] as const) {
      test(`a trim of ${kind} leaves unfinished jobs, and says so`, async ({ log }) => {
        await runOnce(log, topics)
        await log.append('a', 'waits')
        assertEqual(await log.trim('a', { before: 'end' }), {
          count: 1,
          throughSequence: 1,
          heldBy: 'worker',
        })
        assertEqual(await holdOf(log), [false, true, undefined])
        await assertSound(log)
      })

      test(
        `the topic of a retired consumer of ${kind} shrinks again`,
        inProcess,
        async (subject) => {
          const { log, clock } = subject
          await log.setRetention('a', { count: 1 })
          await runOnce(log, topics)
          await log.append('a', 'old')
          clock.advance(2 * dayMs)
          await log.append('a', ['young', 'last'])
          const leftAfter = async (days: number): Promise<string[]> => {
            clock.advance(days * dayMs)
            await subject.inProcess.enforceRetention()
            return texts(await eventsOf(log, 'a'))
          }
          assertEqual(await leftAfter(11), ['old', 'young', 'last'])
          assertEqual(await leftAfter(2), ['young', 'last'])
          assertEqual(await leftAfter(2), ['last'])
          assertEqual(await holdOf(log), [false, true, 2])
        },
      )
    }

    test('a trim takes an event that is 14 days old', { needs: ['clock'] }, async (subject) => {
      const { log, clock } = subject
      await runOnce(log, 'a')
      await log.append('a', 'old')
      clock.advance(15 * dayMs)
      await log.append('a', 'young')
      assertEqual(await leftByTrim(log), ['young'])
    })

    test(
      'a limit of bytes overrules it, but no hold without bounds',
      inProcess,
      async (subject) => {
        const { log } = subject
        for (const [topic, hold] of [
          ['a', undefined],
          ['b', true],
        ] as const) {
          await log.setRetention(topic, { count: 1, bytes: 200 })
          await runOnce(log, topic, { hold }, topic)
          for (const text of ['1', '2', '3', '4']) await log.append(topic, text.repeat(100))
        }
        await subject.inProcess.enforceRetention()
        assertEqual([(await log.describe('a')).count, (await log.describe('b')).count], [2, 4])
        assertEqual(await holdOf(log), [false, true, 2])
      },
    )

    test('false ends it, and the next worker without the option has it again', async ({ log }) => {
      await runOnce(log, 'a')
      await runOnce(log, 'a', { hold: false })
      assertEqual(await holdOf(log), [false, undefined, undefined])
      await runOnce(log, 'a')
      assertEqual(await holdOf(log), [false, true, undefined])
      await log.append('a', 'waits')
      await log.setHold('a', 'worker', false)
      assertEqual(await leftByTrim(log), [])
    })

    test('a hold without bounds replaces it, and stays', async ({ log }) => {
      for (const hold of [undefined, true, undefined]) await runOnce(log, 'a', { hold })
      await log.cursor('a', 'worker', { hold: 'bounded' }).seek('end')
      assertEqual(await holdOf(log), [true, undefined, undefined])
    })

    test('it keeps no event that the query leaves out', async ({ log }) => {
      await runOnce(log, 'a', { match: { types: ['Job'] } })
      await log.append('a', ['other', { type: 'Job', payload: 'job' }, 'later'])
      assertEqual(await leftByTrim(log), ['job', 'later'])
    })

    test('a wait for a consumer that has never run holds nothing', async ({ log }) => {
      await using watcher = log.consumer('a', 'worker', { from: 'end' })
      await watcher.idle()
      await log.append('a', 'a1')
      assertEqual(await leftByTrim(log), [])
    })

    test('a plain cursor gets it with its first read, commit or seek', async ({ log }) => {
      await log.append('a', ['a1', 'a2', 'a3'])
      const cursor = (name: string) => log.cursor('a', name, { hold: 'bounded' })
      const [first] = await cursor('reads').read({ limit: 1 }).toArray()
      await cursor('commits').commit(first!)
      await cursor('seeks').seek({ after: first!.id })
      cursor('unused')
      assertEqual(
        (await log.cursors()).map(({ boundedHold }) => boundedHold),
        [true, true, true],
      )
      await log.cursor('a', 'reads', { hold: false }).seek('start')
      assertEqual(await leftByTrim(log), ['a2', 'a3'])
    })

    test('deleteTopic with ifUnused refuses only while it keeps an event', async ({ log }) => {
      await runOnce(log, 'a')
      await log.append('a', 'waits')
      await assertRejects('GOETHE_CONFLICT', log.deleteTopic('a', { ifUnused: true }))
      await log.cursor('a', 'worker').seek('end')
      await log.deleteTopic('a', { ifUnused: true })
      assertEqual(await log.topics(), [])
    })

    test('a handler deletes its topic with ifUnused after its own ack', async ({ log }) => {
      const { lastId } = await log.append('cart-1', ['added', 'closed'])
      const remove = (): Promise<void> => log.deleteTopic('cart-1', { lastId, ifUnused: true })
      await using worker = log.consumer({ prefix: 'cart-' }, 'cleaner')
      for await (const { event, ack } of worker) {
        await assertRejects('GOETHE_CONFLICT', remove())
        await ack()
        if (event.id !== lastId) continue
        await remove()
        break
      }
      assertEqual(await log.topics(), [])
    })

    test(
      'that of a projection keeps no backup out of a standby',
      { needs: ['transfer'] },
      async (subject) => {
        const { log } = subject
        const standby = (await subject.another()).log
        await log.append('a', 'a1')
        await copyLog(log, standby)
        await standby.cursor('a', 'projection-sales', { hold: 'bounded' }).seek('end')
        // A version with other topics replaces the cursor.
        await standby.cursor('*', 'projection-sales', { hold: 'bounded' }).seek('end')
        for (const topic of ['a', 'b']) await standby.cursor(topic, 'projection-sales').delete()
        await log.append('a', 'a2')
        await copyLog(log, standby)
        assertEqual(texts(await eventsOf(standby, 'a')), ['a1', 'a2'])
      },
    )

    test(
      'it outlasts a restart and a restore',
      { needs: ['reopen', 'transfer'] },
      async (subject) => {
        await runOnce(subject.log, 'a')
        await subject.log.append('a', 'waits')
        await subject.reopen()
        const copy = (await subject.another()).log
        await copyLog(subject.log, copy)
        assertEqual(await leftByTrim(copy), ['waits'])
      },
    )
  })
}

/** Runs a worker until it has finished one new job. */
async function runOnce(
  log: EventLogApi,
  topics: ReadTopics,
  options: ConsumerOptions = {},
  topic = 'a',
): Promise<void> {
  await log.append(topic, { type: 'Job' })
  const jobs = new HeldJobs(log)
  const worker = jobs.start(topics, options)
  await jobs.finish(1)
  await worker.close({ timeoutMs: 60_000 })
}

async function holdOf(log: EventLogApi): Promise<unknown[]> {
  const { hold, boundedHold, lost } = (await log.cursors())[0]!
  return [hold, boundedHold, lost]
}

async function leftByTrim(log: EventLogApi): Promise<string[]> {
  await log.trim('a', { before: 'end' })
  return texts(await eventsOf(log, 'a'))
}
