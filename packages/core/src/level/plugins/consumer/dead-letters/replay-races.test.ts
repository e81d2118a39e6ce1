import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { type Delivery, EventLog } from '../../../../index.js'

test('a dead letter goes back or is trimmed, whenever the two calls meet', async () => {
  const outcomes = new Set<string>()
  for (let lead = -240; lead <= 240; lead += 4) {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('mails', 'a')
    for await (const { nack } of log.consumer('mails', 'mailer', {
      maxAttempts: 1,
      deadLetter: 'failed',
    })) {
      await nack()
      break
    }
    const [replayed, trimmed] = await Promise.all([
      turns(lead).then(() => log.replayDeadLetters('failed')),
      turns(-lead).then(() => log.trim('failed', { before: 2 })),
    ])
    outcomes.add(`${replayed.count} back, ${trimmed.count} trimmed`)
  }
  expect(outcomes).toEqual(new Set(['1 back, 0 trimmed', '0 back, 1 trimmed']))
})

test('a dead letter that goes back while its consumer closes is not lost', async () => {
  for (let lead = 0; lead <= 240; lead += 2) {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('mails', ['a', 'b'])
    const consumer = log.consumer('mails', 'mailer', { maxAttempts: 1, deadLetter: 'failed' })
    const deliveries = consumer[Symbol.asyncIterator]()
    const next = async (): Promise<Delivery> => (await deliveries.next()).value as Delivery
    await (await next()).nack()
    const { ack } = await next()
    const [replayed] = await Promise.all([
      log.replayDeadLetters('failed'),
      turns(lead).then(() => Promise.all([ack(), consumer.close()])),
    ])
    expect([replayed.count, await log.cursor('mails', 'mailer').lag()], `${lead}`).toEqual([1, 1])
  }
})

async function turns(count: number): Promise<void> {
  for (let left = count; left > 0; left--) await Promise.resolve()
}
