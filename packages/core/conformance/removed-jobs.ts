/** A trimmed, deleted or redacted event keeps no other event waiting. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import { assertEqual } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { assertSound } from './support.js'

const topics = ['first', 'later']
const ordered: ConsumerOptions = { hold: false, orderBy: 'customer', onWarning: () => undefined }
const limited = { ...ordered, limitEach: { by: 'customer', concurrency: 1 } }
const fail = ({ nack }: Delivery): Promise<void> => nack({ delayMs: 3_600_000 })
const redaction = { match: { tags: ['job:1'] }, reason: 'asked', keepTags: [] }

type Removal = (log: EventLogApi) => Promise<unknown>

const trim: Removal = (log) => log.trim('first', { before: 2 })
const deletion: Removal = (log) => log.deleteTopic('first')
const redact: Removal = (log) => log.redact('first', { ...redaction, keepTags: [] })

export function removedJobTests(suite: Suite): void {
  for (const [name, remove] of Object.entries({ trim, deletion, redaction: redact }))
    suite.group(`consumer: an order after a ${name}`, () => orderTests(suite, remove))
  suite.group('consumer: removed jobs', () => otherTests(suite))
}

/** Appends 'stuck' to the first topic, and two more events of the same customer to another one, or to the same. */
async function appendJobs(log: EventLogApi, laterTopic = 'later'): Promise<void> {
  await log.append('first', { payload: 'stuck', tags: ['customer:4', 'job:1'] })
  await log.append(
    laterTopic,
    ['second', 'third'].map((payload) => ({ payload, tags: ['customer:4'] })),
  )
}

function orderTests({ test }: Suite, remove: Removal): void {
  for (const [kind, options] of [
    ['', ordered],
    [' under limitEach', limited],
  ] as const) {
    test(`the events behind a delayed job go on${kind}`, async ({ log }) => {
      await appendJobs(log)
      const jobs = new HeldJobs(log)
      jobs.start(topics, options, 3)
      await (await jobs.next()).end(fail)
      await jobs.assertNone()
      await remove(log)
      const second = await jobs.next()
      await jobs.assertNone()
      await second.end()
      assertEqual([second.text, ...(await jobs.finish(1))], ['second', 'third'])
      await assertSound(log)
    })
  }

  test('a running job keeps its order until it fails', async ({ log }) => {
    await appendJobs(log)
    const jobs = new HeldJobs(log)
    jobs.start(topics, ordered, 3)
    const stuck = await jobs.next()
    await jobs.assertNone()
    await remove(log)
    await jobs.assertNone()
    await stuck.end(fail)
    assertEqual(await jobs.finish(2), ['second', 'third'])
  })

  test('the events go on after a restart', { needs: ['reopen'] }, async (s) => {
    await appendJobs(s.log)
    const before = new HeldJobs(s.log)
    const worker = before.start(topics, ordered)
    await (await before.next()).end(fail)
    await worker.close({ timeoutMs: 1000 })
    await remove(s.log)
    await s.reopen()
    const jobs = new HeldJobs(s.log)
    jobs.start(topics, ordered)
    assertEqual(await jobs.finish(2), ['second', 'third'])
  })
}

function otherTests({ test }: Suite): void {
  test('retention frees the order of one topic', { needs: ['inProcess'] }, async (s) => {
    await appendJobs(s.log, 'first')
    const jobs = new HeldJobs(s.log)
    jobs.start('first', ordered)
    await (await jobs.next()).end(fail)
    await s.log.setRetention('first', { count: 2 })
    await s.inProcess.enforceRetention()
    assertEqual(await jobs.finish(2), ['second', 'third'])
  })

  test(
    'an export keeps an order under limitEach, and a trim frees it',
    { needs: ['transfer'] },
    async (s) => {
      await appendJobs(s.log, 'first')
      const before = new HeldJobs(s.log)
      const worker = before.start('first', limited)
      await (await before.next()).end(fail)
      await worker.close({ timeoutMs: 1000 })
      const { log } = await s.another()
      const chunks: Uint8Array[] = []
      await s.log.exportTo((chunk) => void chunks.push(chunk.slice()))
      await log.importFrom(
        (async function* () {
          yield* chunks
        })(),
      )
      const jobs = new HeldJobs(log)
      jobs.start('first', limited, 3)
      await jobs.assertWaits('first')
      await trim(log)
      assertEqual(await jobs.finish(2), ['second', 'third'])
      await assertSound(log)
    },
  )

  test('a long trim starts none of the jobs that it removes', { cost: 'long' }, async ({ log }) => {
    // Each engine needs several steps for so many events in so many blocks.
    const stale = { payload: 'stale', tags: ['customer:4'] }
    for (let count = 0; count < 550; count++)
      await log.append('first', [stale, stale, stale, stale])
    await log.append('first', [
      { payload: 'kept', tags: ['customer:4'] },
      { payload: 'other', tags: ['customer:5'] },
    ])
    const jobs = new HeldJobs(log)
    jobs.start('first', ordered)
    await (await jobs.next()).end(fail)
    assertEqual(await jobs.finish(1), ['other'])
    await log.trim('first', { before: 2201 })
    assertEqual(await jobs.finish(1), ['kept'])
    await assertSound(log)
  })

  test('a blocked job frees its other order', async ({ log }) => {
    await log.append('later', { payload: 'head', tags: ['customer:1'] })
    await log.append('first', { payload: 'both', tags: ['customer:1', 'customer:2'] })
    await log.append('later', { payload: 'behind', tags: ['customer:2'] })
    const jobs = new HeldJobs(log)
    jobs.start(topics, ordered, 3)
    await (await jobs.next()).end(fail)
    await jobs.assertNone()
    await trim(log)
    assertEqual(await jobs.finish(1), ['behind'])
  })

  test('a redacted job keeps its delay, and the order of a tag that it keeps', async ({ log }) => {
    await appendJobs(log, 'first')
    const jobs = new HeldJobs(log)
    jobs.start('first', ordered, 3)
    await (await jobs.next()).end(fail)
    await log.redact('first', { ...redaction, keepTags: ['customer'] })
    await jobs.assertNone()
    assertEqual((await log.describeConsumer('first', 'worker')).delayed.length, 1)
    await log.retryNow('first', 'worker')
    assertEqual(await jobs.finish(3), ['', 'second', 'third'])
  })

  test('a redacted replay frees its order', async ({ log }) => {
    await log.append('first', { payload: 'stuck', tags: ['customer:4', 'job:1'] })
    const jobs = new HeldJobs(log)
    jobs.start('first', { ...ordered, maxAttempts: 3, deadLetter: 'dead' })
    await (await jobs.next()).end(({ nack }) => nack({ permanent: true }))
    await log.replayDeadLetters('dead')
    await (await jobs.next()).end(fail)
    await log.append('first', { payload: 'second', tags: ['customer:4'] })
    await jobs.assertNone()
    await redact(log)
    assertEqual(await jobs.finish(1), ['second'])
  })

  for (const [name, remove] of Object.entries({ trimmed: trim, deleted: deletion })) {
    test(`idle() waits for no ${name} retry`, async ({ log }) => {
      await log.append('first', 'stuck')
      const jobs = new HeldJobs(log)
      const worker = jobs.start(topics, { hold: false, onWarning: () => undefined })
      await (await jobs.next()).end(fail)
      const idle = worker.idle({ waitForRetries: true })
      await jobs.assertNone()
      await remove(log)
      await idle
    })
  }
}
