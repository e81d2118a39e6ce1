/** What the list of cursors says about events that wait for a retry, and about those that were given up. */
import type { EventLogApi } from '../src/api/api.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { iterate, nextOf, numbered } from './support.js'
import type { TopicSelector } from '../src/api/read-api.js'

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

    test('dead letters count as failed after the deletion of their origin', async ({ log }) => {
      await log.append('mails', 'one')
      await giveUp(log, 'mailer', 1, { prefix: 'mail' })
      await log.deleteTopic('mails')
      assertEqual(await workOf(log, 'mailer'), { lag: 0, retrying: 0, failed: 1 })
    })

    for (const topics of ['mails', '*']) {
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

    test('a dead letter that went back and waits for a retry counts as delayed', async ({
      log,
    }) => {
      await log.append('mails', numbered('m', 2))
      await giveUp(log, 'mailer', 2)
      await log.replayDeadLetters('dead')
      const consumer = log.consumer('mails', 'mailer')
      await (await nextOf(iterate(consumer))).nack(later)
      assertEqual(await workOf(log, 'mailer'), { lag: 2, retrying: 1, failed: 0 })
      await consumer.close()
    })
  })
}

const later = { delayMs: 3_600_000 }

async function giveUp(
  log: EventLogApi,
  name: string,
  count: number,
  topics: TopicSelector = 'mails',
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
