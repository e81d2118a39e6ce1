/** What the list of cursors says about events that wait for a retry, and about those that were given up. */
import type { EventLogApi } from '../src/contract/api/api.js'
import { PermanentError } from '../src/contract/consumer/permanent-error.js'
import { assertArgumentError, assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { iterate, nextOf, numbered } from './support.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'

export function failedWorkTests({ group, test }: Suite): void {
  group('failed and delayed work', () => {
    test('dead letters count as failed until they go back or are trimmed', async ({ log }) => {
      await log.append('mails', numbered('m', 3))
      await giveUp(log, 'mailer', 3)
      assertEqual(await workOf(log, 'mailer'), { lag: 0, retrying: 0, failed: 3 })
      await giveUp(log, 'printer', 1)
      const [mailer] = await log.cursors({ topic: 'mails' })
      assertEqual(mailer!.lastDeadLetter, { topic: 'dead', sequence: 3 })
      assertEqual(await workOf(log, 'printer'), { lag: 2, retrying: 0, failed: 1 })
      await log.trim('dead', { before: 2 })
      await log.replayDeadLetters('dead', { consumer: 'printer' })
      assertEqual(await workOf(log, 'mailer'), { lag: 0, retrying: 0, failed: 2 })
      assertEqual(await workOf(log, 'printer'), { lag: 3, retrying: 0, failed: 0 })
      await log.cursor('dead', 'dead-letter-replay').seek('end')
      assertEqual(await workOf(log, 'mailer'), { lag: 0, retrying: 0, failed: 0 })
    })

    test('a dead letter that went back is in flight from its first attempt on', async ({ log }) => {
      await log.append('mails', numbered('m', 3))
      await giveUp(log, 'mailer', 3)
      await log.replayDeadLetters('dead')
      const counts = async () => {
        const [{ lag, inFlight, retrying }] = (await log.cursors({ topic: 'mails' })) as [never]
        return [lag, inFlight ?? 0, retrying ?? 0]
      }
      assertEqual(await counts(), [3, 0, 0])
      const worker = log.consumer('mails', 'mailer', { maxInFlight: 1 })
      await (await nextOf(iterate(worker))).nack({ delayMs: 3_600_000 })
      const second = await nextOf(iterate(worker))
      await log.pauseConsumer('mails', 'mailer')
      await second.nack({ delayMs: 0 })
      await worker.close()
      assertEqual(await counts(), [3, 2, 1])
    })

    test('dead letters count as failed after the deletion of their origin', async ({ log }) => {
      await log.append('mails', 'one')
      await giveUp(log, 'mailer', 1, { prefix: 'mail' })
      await log.deleteTopic('mails')
      assertEqual(await workOf(log, 'mailer'), { lag: 0, retrying: 0, failed: 1 })
    })

    test('one call discards the dead letters with the given ids, each of them once', async ({
      log,
    }) => {
      await log.append('mails', numbered('m', 5))
      await giveUp(log, 'mailer', 5)
      const ids = (await log.read('dead').toArray()).map(({ id }) => id)
      await log.settleDeadLetter('dead', ids[1]!, 'retry')
      const chosen = [ids[3]!, ids[0]!, ids[1]!, ids[0]!, 1n]
      assertEqual(await log.discardDeadLetters('dead', chosen), 2)
      assertEqual(await log.discardDeadLetters('dead', chosen), 0)
      assertEqual(await log.discardDeadLetters('dead', []), 0)
      assertEqual(await log.discardDeadLetters('none', [1n]), 0)
      for (const wrong of [1n, [1], Array.from({ length: 1001 }, () => 1n)])
        await assertArgumentError(() => log.discardDeadLetters('dead', wrong as never))
      assertEqual(await workOf(log, 'mailer'), { lag: 1, retrying: 0, failed: 2 })
      assertEqual((await log.replayDeadLetters('dead')).count, 2)
    })

    test('a single dead letter is retried or discarded once, and no replay repeats it', async ({
      log,
    }) => {
      await log.append('mails', numbered('m', 4))
      await giveUp(log, 'mailer', 4)
      const ids = (await log.read('dead').toArray()).map(({ id }) => id)
      const twice = await Promise.all(
        [1, 2].map(() => log.settleDeadLetter('dead', ids[2]!, 'retry')),
      )
      assertEqual(twice.filter(Boolean), [true])
      assertEqual(await log.settleDeadLetter('dead', ids[1]!, 'discard'), true)
      for (const id of [ids[1]!, 1n])
        assertEqual(await log.settleDeadLetter('dead', id, 'retry'), false)
      assertEqual(await log.settleDeadLetter('none', 1n, 'retry'), false)
      await assertArgumentError(() => log.settleDeadLetter('dead', ids[0]!, 'drop' as never))
      await assertArgumentError(() => log.settleDeadLetter('dead', 1 as never, 'retry'))
      assertEqual(await workOf(log, 'mailer'), { lag: 1, retrying: 0, failed: 2 })
      assertEqual((await log.replayDeadLetters('dead')).count, 2)
      const again: number[] = []
      for await (const { event, ack } of log.consumer('mails', 'mailer')) {
        await ack()
        if (again.push(event.sequence) === 3) break
      }
      assertEqual(again, [1, 3, 4])
      assertEqual(await workOf(log, 'mailer'), { lag: 0, retrying: 0, failed: 0 })
    })

    test('a PermanentError of any copy of the package makes a dead letter at once', async ({
      log,
    }) => {
      await log.append('mails', numbered('m', 3))
      const ofCopy = Object.assign(new Error('b'), { [Symbol.for('goethe.PermanentError')]: true })
      const errors = [new PermanentError('a'), ofCopy, new Error('c')]
      const consumer = log.consumer('mails', 'mailer', { maxAttempts: 2, deadLetter: 'dead' })
      const running = consumer.run(({ sequence }) => Promise.reject(errors[sequence - 1]!), {
        onError: () => undefined,
      })
      await consumer.idle({ waitForRetries: true })
      await consumer.close()
      await running
      const origins = (await log.read('dead').toArray()).map(
        ({ metadata }) => metadata!.deadLetter!,
      )
      assertEqual(origins.map(({ attempts, error }) => `${attempts} ${error}`).sort(), [
        '1 Error: b',
        '1 PermanentError: a',
        '2 Error: c',
      ])
    })

    test('a consumer of a list gets these topics, whatever their order in the list', async ({
      log,
    }) => {
      const [a, b] = ['ä'.repeat(127), 'b/'.repeat(127)]
      for (const topic of [b, 'other', a, b]) await log.append(topic, 'x')
      await giveUp(log, 'mailer', 1, [a, b])
      assertEqual(await workOf(log, 'mailer'), { lag: 2, retrying: 0, failed: 1 })
      await log.replayDeadLetters('dead')
      assertEqual(await log.cursor([b, a], 'mailer').lag(), 3)
      const got: string[] = []
      const consumer = log.consumer([b, a, b], 'mailer')
      const running = consumer.run(({ topic }) => void got.push(topic))
      await consumer.idle()
      await consumer.close()
      await running
      assertEqual(got.sort(), [b, b, a])
      assertEqual((await log.cursor([a, b], 'holder', { hold: true }).read().toArray()).length, 3)
      assertEqual((await log.trim(a, { before: 2 })).count, 0)
      assertEqual((await log.trim('other', { before: 2 })).count, 1)
      await assertArgumentError(async () => log.consumer([a, b, 'c'.repeat(200)], 'mailer'))
    })

    for (const topics of ['mails', '*']) {
      test(`a consumer of '${topics}' lists its delayed events, with errors until a redaction`, async ({
        log,
      }) => {
        assertEqual(await log.describeConsumer(topics, 'mailer'), {
          instances: 0,
          running: [],
          delayed: [],
        })
        await log.append(
          'mails',
          [1, 2, 3].map((data) => ({ data, tags: [`to:${data}`] })),
        )
        const consumer = log.consumer(topics, 'mailer')
        const deliveries = iterate(consumer)
        const first = await nextOf(deliveries)
        await first.nack({ ...later, error: 'one' })
        await (await nextOf(deliveries)).ack()
        await (await nextOf(deliveries)).nack({ ...later, error: 'three' })
        const { instances, delayed } = await log.describeConsumer(topics, 'mailer', { limit: 1 })
        assertEqual([instances, delayed.length, delayed[0]!.id], [1, 1, first.event.id])
        const waitMs = delayed[0]!.nextAttemptAt.getTime() - first.event.time.getTime()
        assertEqual(Math.round(waitMs / later.delayMs), 1)
        await consumer.close()
        assertEqual(await log.describeConsumer(topics, 'mailer', { limit: 0 }), {
          instances: 0,
          running: [],
          delayed: [],
        })
        assertEqual(await delayedOf(log, topics), ['mails 1 1 one', 'mails 3 1 three'])
        await log.redact('mails', { match: { tags: ['to:1'] }, reason: 'asked', keepTags: [] })
        assertEqual(await delayedOf(log, topics), ['mails 1 1 -', 'mails 3 1 -'])
        await assertArgumentError(() => log.describeConsumer(topics, 'mailer', { limit: 1001 }))
      })

      test(`each event of '${topics}' that waits for a retry counts as delayed`, async ({
        log,
      }) => {
        await log.append('mails', numbered('m', 4))
        const consumer = log.consumer(topics, 'mailer')
        const deliveries = iterate(consumer)
        for (let count = 0; count < 3; count++) await (await nextOf(deliveries)).nack(later)
        await nextOf(deliveries)
        assertEqual(await workOf(log, 'mailer'), { lag: 4, retrying: 3, failed: 0 })
        await consumer.close()
      })
    }

    test('the cursor of dead letters tells which of them are settled', async ({ log }) => {
      await log.append('mails', numbered('m', 4))
      await giveUp(log, 'mailer', 4)
      for (const { id, sequence } of await log
        .read('dead', { consistency: 'linearizable' })
        .toArray()) {
        if (sequence !== 2) await log.settleDeadLetter('dead', id, 'discard')
      }
      const { handled } = await log.describeConsumer('dead', 'dead-letter-replay')
      assertEqual(handled, [
        { from: 1, to: 1 },
        { from: 3, to: 4 },
      ])
    })

    test('a dead letter that went back and waits for a retry counts as delayed', async ({
      log,
    }) => {
      await log.append('mails', numbered('m', 2))
      await giveUp(log, 'mailer', 2)
      await log.replayDeadLetters('dead')
      const consumer = log.consumer('mails', 'mailer')
      await (await nextOf(iterate(consumer))).nack(later)
      assertEqual(await workOf(log, 'mailer'), { lag: 2, retrying: 1, failed: 0 })
      assertEqual(await delayedOf(log, 'mails'), ['mails 1 1 -'])
      await consumer.close()
    })
  })
}

const later = { delayMs: 3_600_000 }

async function giveUp(
  log: EventLogApi,
  name: string,
  count: number,
  topics: ReadTopics = 'mails',
): Promise<void> {
  for await (const { nack } of log.consumer(topics, name, {
    maxAttempts: 1,
    deadLetter: 'dead',
  })) {
    await nack()
    if (--count === 0) break
  }
}

async function workOf(log: EventLogApi, name: string): Promise<object> {
  const listed = (await log.cursors()).find(({ consumer }) => consumer === name)!
  const { lag, retrying = 0, failed = 0 } = listed
  return { lag, retrying, failed }
}

async function delayedOf(log: EventLogApi, topics: string): Promise<string[]> {
  const { delayed } = await log.describeConsumer(topics, 'mailer')
  return delayed.map(({ topic, sequence, attempts, error = '-' }) =>
    [topic, sequence, attempts, error].join(' '),
  )
}
