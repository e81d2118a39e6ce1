/** Mistakes that every log warns of, each beside a correct program that gets no warning. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions, RunOptions } from '../src/contract/api/consumer-api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { fold } from '../src/contract/decide/fold.js'
import { assert, assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { codeOf, printedBy } from './printed-warnings.js'
import { iterate, takeFrom } from './support.js'

export function warningTests(suite: Suite): void {
  suite.group('warnings of mistakes', () => {
    workerTests(suite)
    holdTests(suite)
    commandTests(suite)
  })
}

function workerTests({ test }: Suite): void {
  test('a limit of several jobs needs the concurrency of run', async ({ log }) => {
    const limit = { name: 'api', concurrency: 4 }
    assertEqual(await work(log, 'a', { limit }), ['GOETHE_ONE_AT_A_TIME'])
    assertEqual(await work(log, 'a', { limit }, { concurrency: 1 }), [])
    assertEqual(await work(log, 'b', { limit: { name: 'rate', count: 5, perMs: 1 } }), [])
  })

  test('some event must have the tag of orderBy or limitEach', async ({ log }) => {
    const events = Array.from({ length: 100 }, (_, at) => ({ tags: at < 99 ? [] : ['customer:4'] }))
    for (const topic of ['a', 'b', 'c']) await log.append(topic, events)
    const run = { concurrency: 50 }
    const limitEach = { by: 'tenant', concurrency: 50 }
    assertEqual(await work(log, 'a', { orderBy: 'customerId' }, run), ['GOETHE_MISSING_TAG'])
    assertEqual(await work(log, 'b', { limitEach }, run), ['GOETHE_MISSING_TAG'])
    assertEqual(await work(log, 'c', { orderBy: 'customer' }, run), [])
    await log.append('d', events)
    const both = { orderBy: 'customer', limitEach }
    assertEqual(await work(log, 'd', both, run), ['GOETHE_MISSING_TAG'])
  })

  test('an optional tag may be missing after a restart, and after a trim', async ({ log }) => {
    const untagged = Array<string>(100).fill('job')
    const restart = (): Promise<string[]> =>
      work(log, 'a', { orderBy: 'customer' }, { concurrency: 50 })
    await log.append('a', { tags: ['customer:4'] })
    await restart()
    const { firstId } = await log.append('a', untagged)
    assertEqual(await restart(), [])
    await log.trim('a', { before: firstId })
    await log.append('a', untagged)
    assertEqual(await restart(), [])
  })

  test('a handler must expect redacted events', async ({ log }) => {
    for (const topic of ['a', 'b', 'c']) await log.append(topic, { tags: ['job:1'] })
    for (const topic of ['b', 'c'])
      await log.redact(topic, { match: { tags: ['job:1'] }, reason: 'removed', keepTags: ['job'] })
    const fail = (topic: string): Promise<string[]> =>
      work(log, topic, { maxAttempts: 2, deadLetter: 'failed' }, { onError() {} }, () =>
        Promise.reject(new TypeError('No data')),
      )
    assertEqual([await fail('a'), await work(log, 'b')], [[], []])
    assertEqual(await fail('c'), ['GOETHE_FAILS_ON_REDACTED'])
  })

  test('a change of the topics must leave no hold behind', async ({ log }) => {
    const start = async (topics: ReadTopics): Promise<string[]> => {
      await log.append('a', 'job')
      const codes: string[] = []
      const onWarning = (text: string): void => void codes.push(codeOf(text))
      const worker = log.consumer(topics, 'worker', {
        hold: true,
        inheritProgress: true,
        onWarning,
      })
      await worker.run(() => void worker.close())
      // A server may hear only later that the previous worker has left.
      return codes.filter((code) => code !== 'GOETHE_WAITS_FOR_WORKERS')
    }
    await log.setHold('unrelated', 'worker', true)
    await log.setHold('a', 'other', true)
    assertEqual([await start('a'), await start(['a', 'b'])], [[], []])
    assertEqual(await start('a'), ['GOETHE_OLD_HOLD'])
    await log.cursor(['a', 'b'], 'worker').delete()
    assertEqual(await start(['a', 'c']), [])
    // A producer still names the first topics.
    await log.setHold('a', 'worker', true)
    assertEqual(await start(['a', 'c', 'd']), ['GOETHE_OLD_HOLD'])
  })

  test('a list of topics must not have their dead-letter topic', async ({ log }) => {
    for (const topic of ['a', 'b']) await log.append(topic, 'job')
    await log.consumer('a', 'payer', { maxAttempts: 1, deadLetter: 'failed' }).close()
    assertEqual(await work(log, ['a', 'failed']), ['GOETHE_SKIPS_DEAD_LETTERS'])
    await log.cursor(['a', 'failed'], 'worker').delete()
    assertEqual(await work(log, ['b', 'failed']), [])
    await log.append('c', 'job')
    assertEqual(await work(log, ['c', 'c/dead-letters']), ['GOETHE_SKIPS_DEAD_LETTERS'])
  })
}

function holdTests({ test }: Suite): void {
  const dayMs = 86_400_000
  const setUp = {
    needs: ['clock', 'inProcess'],
    options: { retentionIntervalMs: 100 * dayMs },
  } as const
  const holders: Record<string, [isNamed: boolean, make: (log: EventLogApi) => Promise<unknown>]> =
    {
      'without a worker': [true, (log) => log.setHold('a', 'old', true)],
      'on all topics': [true, (log) => log.setHold('*', 'old', true)],
      'with an open job': [
        true,
        async (log) => {
          const worker = log.consumer('a', 'old', { hold: true })
          await takeFrom(iterate(worker), 1)
          await worker.close()
        },
      ],
      'of a paused consumer': [
        false,
        (log) => log.setHold('a', 'old', true).then(() => log.pauseConsumer('a', 'old')),
      ],
      'on a topic without a retention': [false, (log) => log.setHold('b', 'old', true)],
    }
  for (const [kind, [isNamed, make]] of Object.entries(holders)) {
    test(
      `retention ${isNamed ? 'names' : 'accepts'} an unmoved hold ${kind}`,
      setUp,
      async (subject) => {
        const { log, clock } = subject
        for (const topic of ['a', 'b']) await log.append(topic, ['1', '2', '3'])
        await log.setRetention('a', { count: 1 })
        await make(log)
        const after = (days: number): Promise<string[]> =>
          printedBy(async () => {
            clock.advance(days * dayMs)
            await subject.inProcess.enforceRetention()
          })
        assertEqual(
          [await after(7), await after(2), await after(2)],
          [[], isNamed ? ['GOETHE_OLD_HOLD'] : [], []],
        )
      },
    )
  }

  test('retention accepts a new hold of old events for eight days', setUp, async (subject) => {
    const { log, clock } = subject
    await log.append('a', ['1', '2'])
    await log.setRetention('a', { count: 1 })
    clock.advance(30 * dayMs)
    const warningsAfter = async (days: number): Promise<string> => {
      // Only the first of these calls sets the hold.
      await log.setHold('a', 'siem', true)
      clock.advance(days * dayMs)
      let text = ''
      await printedBy(async (printed) => {
        void printed.then((first) => (text = first))
        await subject.inProcess.enforceRetention()
      })
      return text
    }
    assertEqual([await warningsAfter(0), await warningsAfter(7)], ['', ''])
    assert((await warningsAfter(2)).includes('no worker has ever moved it'), 'no warning came')
  })

  for (const [kind, topics, isRunning, codes] of [
    ['that runs', ['b', 'a'], true, []],
    ['that has stopped', ['b', 'a'], false, ['GOETHE_OLD_HOLD']],
    ['that runs with other topics', 'a', true, ['GOETHE_OLD_HOLD']],
  ] as const) {
    const verb = codes.length > 0 ? 'names' : 'accepts'
    test(`retention ${verb} an unmoved hold of a projection ${kind}`, setUp, async (subject) => {
      const { log, clock } = subject
      await log.append('a', ['1', '2'])
      await log.setRetention('a', { count: 1 })
      await log.setHold(['a', 'b'], 'projection-sums', true)
      clock.advance(9 * dayMs)
      const instance = { id: '1', isRunning, isHeartbeat: false }
      await log.reportProjection(topics, 'sums', { version: 1, state: 'ok', instance })
      assertEqual(await printedBy(() => subject.inProcess.enforceRetention()), [...codes])
    })
  }
}

function commandTests({ test }: Suite): void {
  test('functions that capture different values get their own states', async ({ log }) => {
    await log.append('visits', ['home', 'shop', 'home'])
    const states: number[] = []
    const visit = (...pages: string[]): Promise<string[]> =>
      printedBy(async () => {
        for (const page of pages) {
          const evolve = (sum: number, event: LogEvent): number =>
            sum + Number(event.text() === page)
          states.push(
            (await fold(log, 'visits', { cache: 'page', initial: () => 0, evolve })).state,
          )
        }
      })
    assertEqual(await visit('home', 'home'), [])
    assertEqual(await visit('shop', 'home', 'cart'), ['GOETHE_SHARED_CACHE'])
    assertEqual(states, [2, 2, 1, 2, 0])
  })
}

/** Handles all events, and returns the codes of the warnings. */
async function work(
  log: EventLogApi,
  topics: ReadTopics,
  options?: ConsumerOptions,
  run?: RunOptions,
  handler: () => unknown = () => undefined,
): Promise<string[]> {
  const codes: string[] = []
  const onWarning = (text: string): void => void codes.push(codeOf(text))
  const worker = log.consumer(topics, 'worker', { onWarning, ...options })
  const running = worker.run(handler, run)
  await worker.idle()
  await worker.close()
  await running
  return codes
}
