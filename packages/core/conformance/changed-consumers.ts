/** What happens to the work of a consumer when a new release changes its topics or its query. */
import { anyMatch } from '../src/contract/consumer/open-workers.js'
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assert, assertEqual, assertThrowsArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { appendTexts, assertSound, iterate, nextOf, range } from './support.js'
import {
  acknowledge,
  anew,
  both,
  giveUp,
  inherits,
  namesOf,
  start,
  work,
} from './mailer-releases.js'

export function changedConsumerTests(suite: Suite): void {
  suite.group('a consumer with other topics', () => {
    defaultTests(suite)
    inheritanceTests(suite)
    rolloutTests(suite)
    returnTests(suite)
  })
  suite.test('the cursors of a topic include lists, prefixes and all topics', async ({ log }) => {
    const others = [['b', 'c'], { prefix: 'b' }, 'ab']
    for (const topic of ['a', '!']) await appendTexts(log, topic, 'one')
    for (const topics of ['a', '!', ['!', 'a'], { prefix: 'a' }, '*', ...others])
      await log.cursor(topics, 'reader').seek('start')
    const pagesOf = async (topic: string): Promise<string[]> => {
      const names: string[] = []
      for (let [last] = await log.cursors({ topic, limit: 1 }); last !== undefined;) {
        names.push(last.topic)
        ;[last] = await log.cursors({ topic, limit: 1, after: last })
      }
      return names
    }
    assertEqual(await pagesOf('a'), ['*::!:a', '*:a', '*', 'a'])
    assertEqual(await pagesOf('!'), ['!', '*::!:a', '*'])
    assertEqual(await pagesOf('*:a'), ['*:a'])
  })
}

function defaultTests({ test }: Suite): void {
  test('repeats nothing without options', async ({ log }) => {
    await appendTexts(log, 'videos', 'v1')
    await work(log, 'videos')
    for (const topics of [['videos', 'vids'], { prefix: 'vid' }, '*']) {
      await appendTexts(log, 'videos', 'next')
      assertEqual((await work(log, topics, { from: 'end' })).handled, ['next'])
    }
    assertEqual(await namesOf(log), ['*'])
  })

  test('starts anew if the program says so, and then stays apart', async ({ log }) => {
    await appendTexts(log, 'videos', 'v1')
    await work(log, 'videos')
    assertEqual(await work(log, '*', anew), { handled: ['v1'], warnings: [] })
    await appendTexts(log, 'videos', 'v2')
    for (const topics of ['videos', '*'])
      assertEqual(await work(log, topics), { handled: ['v2'], warnings: [] })
  })

  test('keeps the backlog of a program that first waits until it is idle', async ({ log }) => {
    // Without an event, a worker over HTTP could be idle and close before its first request has arrived.
    await appendTexts(log, 'digests', 'done')
    await work(log, ['videos', 'digests'])
    await appendTexts(log, 'videos', 'first')
    const watcher = log.consumer('videos', 'mailer', { from: 'end' })
    const [{ handled }] = await Promise.all([work(log, 'videos', { from: 'end' }), watcher.idle()])
    assertEqual(handled, ['first'])
  })

  test('does not warn of other names, or of topics that it does not share', async ({ log }) => {
    await work(log, ['mails', 'texts'])
    await work(log, { prefix: 'order-' })
    await log.cursor('videos', 'archive').seek('start')
    assertEqual((await work(log, ['videos', 'digests'])).warnings, [])
    assertEqual((await work(log, { prefix: 'orders' })).warnings, [])
  })

  const faxes = { match: { types: ['Fax'] } }
  const mails = { match: { types: ['Mail'] } }
  const queries: [name: string, before: ConsumerOptions, after: ConsumerOptions, warns: boolean][] =
    [
      ['another', faxes, mails, true],
      ['its first', {}, mails, true],
      ['the same', faxes, faxes, false],
      ['a wider', faxes, { match: { types: ['Fax', 'Mail'] } }, false],
      ['no', faxes, {}, false],
    ]
  for (const [name, before, after, warns] of queries) {
    test(`${warns ? 'warns' : 'does not warn'} if it inherits with ${name} match`, async ({
      log,
    }) => {
      for (const [earlier, later] of [
        ['mails', both],
        [['clips', 'videos'], 'clips'],
      ] as const) {
        await log.append([earlier].flat()[0]!, { type: 'Fax', payload: 'fax' })
        await acknowledge(log, earlier, 1, [], before)
        const heir = start(log, later, { ...inherits, ...after })
        // Over a network, the warning may arrive after the answer to `idle`.
        if (warns) await heir.warned
        const { handled, warnings } = await heir.stop()
        assertEqual(handled, warns ? [] : ['fax'])
        assertEqual(
          warnings.map((text) => text.includes("'match'")),
          warns ? [true] : [],
        )
        assertEqual((await work(log, later, { ...inherits, ...after })).warnings, [])
      }
    })
  }

  test('refuses wrong options', async ({ log }) => {
    for (const wrong of [{ inheritProgress: 'videos' }, { onWarning: 'log' }] as object[])
      assertThrowsArgumentError(() => log.consumer('videos', 'mailer', wrong))
  })
}

function inheritanceTests({ test }: Suite): void {
  const changes: [ReadTopics, ReadTopics][] = [
    ['videos', ['videos', 'digests']],
    [['videos', 'clips'], '*'],
    [{ prefix: 'vid' }, ['videos', 'digests']],
  ]
  for (const [before, after] of changes) {
    for (const from of ['start', 'end'] as const) {
      const change = `${JSON.stringify(before)} to ${JSON.stringify(after)}, from the ${from}`
      test(`inherits the backlog and no finished event: ${change}`, async ({ log }) => {
        await appendInTurns(log, 6)
        await acknowledge(log, before, 5, ['v1', 'v3', 'v5'])
        const open = ['d1', 'v2', 'd2', 'd3', 'v4', 'd4', 'd5', 'v6', 'd6']
        assertEqual(await work(log, after, { ...inherits, from }), {
          handled: from === 'start' ? open : ['v2', 'v4', 'v6'],
          warnings: [],
        })
        await appendTexts(log, 'digests', 'd7')
        assertEqual((await work(log, after)).handled, ['d7'])
        assertEqual(await log.cursor(after, 'mailer').lag(), 0)
        await assertSound(log)
      })
    }
  }

  test('keeps what it has inherited, also without the option', { needs: ['reopen'] }, async (s) => {
    await appendInTurns(s.log, 4)
    await acknowledge(s.log, 'videos', 4, ['v1', 'v2', 'v4'])
    const topics = ['videos', 'digests']
    await acknowledge(s.log, topics, 1, ['d1'], { ...inherits, maxInFlight: 1 })
    await s.reopen()
    assertEqual(await namesOf(s.log), ['*::digests:videos'])
    assertEqual((await work(s.log, topics)).handled.sort(), ['d2', 'd3', 'd4', 'v3'])
  })

  test('passes on what it has inherited and not reached', async ({ log }) => {
    await appendInTurns(log, 4)
    await work(log, 'videos')
    await acknowledge(log, ['videos', 'digests'], 1, ['d1'], { ...inherits, maxInFlight: 1 })
    assertEqual((await work(log, '*', inherits)).handled, ['d2', 'd3', 'd4'])
  })

  test('inherits after it has started anew by mistake', async ({ log }) => {
    await appendInTurns(log, 3)
    await work(log, 'videos')
    const topics = ['videos', 'digests']
    await acknowledge(log, topics, 2, ['v1', 'd1'], { onWarning: () => undefined })
    assertEqual((await work(log, topics, inherits)).handled, ['d2', 'd3'])
  })

  test('keeps the earlier cursor and warns if it has skipped its backlog by mistake', async ({
    log,
  }) => {
    await appendInTurns(log, 2)
    await acknowledge(log, 'videos', 1, ['v1'])
    const topics = ['videos', 'digests']
    await work(log, topics, { ...anew, from: 'end' })
    const heir = start(log, topics, { ...inherits, from: 'end' })
    await heir.warned
    const { handled, warnings } = await heir.stop()
    assertEqual([handled, warnings.map((text) => text.includes('backlog'))], [[], [true]])
    await log.cursor(topics, 'mailer').delete()
    assertEqual((await work(log, topics, { ...inherits, from: 'end' })).handled, ['v2'])
  })

  test('merges and splits consumers, and keeps their hold', async ({ log }) => {
    await appendInTurns(log, 2)
    await log.cursor('digests', 'mailer', { hold: true }).seek('start')
    await acknowledge(log, 'videos', 1, ['v1'])
    await acknowledge(log, 'digests', 2, ['d2'])
    assertEqual((await work(log, ['videos', 'digests'], inherits)).handled, ['d1', 'v2'])
    assertEqual(
      (await log.cursors()).map(({ hold }) => hold),
      [true],
    )
    await appendTexts(log, 'videos', 'v3')
    await appendTexts(log, 'digests', 'd3')
    assertEqual((await work(log, 'videos', inherits)).handled, ['v3'])
    assertEqual((await work(log, 'digests', inherits)).handled, ['d3'])
  })

  test('gets all events again after a seek', async ({ log }) => {
    await appendInTurns(log, 3)
    await acknowledge(log, ['videos', 'digests'], 6, ['v2', 'v3'])
    await acknowledge(log, 'videos', 1, [], inherits)
    await log.cursor('videos', 'mailer').seek('start')
    assertEqual((await work(log, 'videos', inherits)).handled, ['v1', 'v2', 'v3'])
  })

  test('gets the events of a topic that was deleted and created again', async ({ log }) => {
    await appendInTurns(log, 2)
    await acknowledge(log, 'videos', 2, ['v2'])
    await acknowledge(log, ['videos', 'digests'], 1, [], { ...inherits, maxInFlight: 1 })
    await log.deleteTopic('videos')
    await appendTexts(log, 'videos', 'n1', 'n2')
    assertEqual((await work(log, ['videos', 'digests'])).handled, ['d1', 'd2', 'n1', 'n2'])
  })
}

function rolloutTests({ test }: Suite): void {
  test('waits for the workers with the earlier topics, and says so', async ({ log }) => {
    await appendTexts(log, 'videos', 'v1')
    const earlier = log.consumer('videos', 'mailer')
    const deliveries = iterate(earlier)
    await (await nextOf(deliveries)).ack()
    const { promise: warned, resolve: onWarning } = Promise.withResolvers<string>()
    const later = log.consumer(['videos', 'digests'], 'mailer', {
      ...inherits,
      ...anyMatch,
      onWarning,
    })
    const idle = later.idle()
    assert(
      (await Promise.race([warned, idle.then(() => '')])).includes('have stopped'),
      'It must wait',
    )
    const next = nextOf(iterate(later))
    await appendTexts(log, 'videos', 'v2')
    await appendTexts(log, 'digests', 'd1')
    await (await nextOf(deliveries)).ack()
    await earlier.close()
    assertEqual((await next).event.text(), 'd1')
    await (await next).ack()
    await idle
  })

  for (const restarts of [false, true]) {
    const title = `loses no event of a topic that it adds from 'end'${restarts ? ', also after a restart' : ''}`
    test(title, { needs: restarts ? ['reopen'] : [] }, async (subject) => {
      const options = { ...inherits, from: 'end' } as const
      await appendTexts(subject.log, 'texts', 'before')
      await appendTexts(subject.log, 'mails', 'mail')
      const earlier = subject.log.consumer('mails', 'mailer')
      await (await nextOf(iterate(earlier))).ack()
      let later = start(subject.log, both, options)
      // A server on PostgreSQL sends this warning to an HTTP worker only when its long request for events ends.
      later.consumer.idle().catch(() => undefined)
      await later.warned
      await appendTexts(subject.log, 'texts', 'meanwhile')
      assertEqual(await namesOf(subject.log), ['mails'])
      assertEqual(await subject.log.cursors({ topic: 'texts' }), [])
      if (restarts) await later.consumer.close()
      await earlier.close()
      if (restarts) {
        await subject.reopen()
        later = start(subject.log, both, options)
      }
      assertEqual((await later.stop()).handled, ['meanwhile'])
    })
  }

  test('repeats nothing after a rollback, or after the next rollout', async ({ log }) => {
    await appendInTurns(log, 1)
    await work(log, 'videos')
    const topics = ['videos', 'digests']
    for (const round of [2, 3]) {
      assertEqual((await work(log, topics, inherits)).handled, [`d${round - 1}`])
      await appendTexts(log, 'videos', `v${round}`)
      await appendTexts(log, 'digests', `d${round}`)
      assertEqual(await work(log, 'videos', anew), { handled: [`v${round}`], warnings: [] })
    }
  })
}

function returnTests({ test }: Suite): void {
  const changes: [ReadTopics, ReadTopics][] = [
    ['mails', both],
    [both, 'mails'],
    [both, { prefix: 'mail' }],
  ]
  for (const [before, after] of changes) {
    const change = `${JSON.stringify(before)} to ${JSON.stringify(after)}`
    test(`goes back and forth without the option, with its dead letters: ${change}`, async ({
      log,
    }) => {
      // Without an event, a remote worker may be idle before it has stored a cursor.
      await appendTexts(log, 'mails', 'first')
      await work(log, before)
      await appendTexts(log, 'mails', 'failed')
      await giveUp(log, after, inherits)
      assertEqual((await work(log, before)).handled, [])
      await log.replayDeadLetters('unsent')
      assertEqual((await work(log, before)).handled, ['failed'])
      for (const topics of [after, before, after]) {
        await appendTexts(log, 'mails', 'next')
        assertEqual(await work(log, topics), { handled: ['next'], warnings: [] })
      }
    })

    test(
      `repeats nothing if the earlier worker starts at the same time: ${change}`,
      { needs: ['inProcess'] },
      async ({ log }) => {
        await work(log, before)
        for (const round of range(1, 4)) {
          await appendTexts(log, 'mails', 'a', 'b')
          const starts = [() => work(log, after, inherits), () => work(log, before)]
          if (round % 2 === 0) starts.reverse()
          const results = await Promise.all(starts.map((begin) => begin()))
          assertEqual(
            results.flatMap(({ handled }) => handled),
            ['a', 'b'],
            `round ${round}`,
          )
        }
      },
    )
  }

  test("takes its progress back to a cursor that began at the 'end'", async ({ log }) => {
    await appendTexts(log, 'mails', 'skipped')
    await appendTexts(log, 'pushes', 'open')
    await appendTexts(log, 'texts', 'skipped')
    await work(log, both, { from: 'end' })
    await appendTexts(log, 'mails', 'finished')
    await acknowledge(log, ['mails', 'pushes'], 2, ['finished'], inherits)
    assertEqual(await work(log, both, { from: 'end' }), { handled: [], warnings: [] })
  })
}

/** Appends v1, d1, v2, d2 and so on to the topics `videos` and `digests`. */
async function appendInTurns(log: EventLogApi, count: number): Promise<void> {
  for (const number of range(1, count)) {
    await appendTexts(log, 'videos', `v${number}`)
    await appendTexts(log, 'digests', `d${number}`)
  }
}
