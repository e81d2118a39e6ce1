import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { iterate, nextOf } from '../../conformance/support.js'
import { EventLog } from '../index.js'
import { passedStoreMs } from '../limits.js'
import { manualClock } from '../testing.js'

test.each(['mails', '*'])('a retry of %s that has begun is no longer delayed', async (topics) => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('mails', 'one')
  const deliveries = iterate(log.consumer(topics, 'mailer'))
  await (await nextOf(deliveries)).nack({ delayMs: 5000 })
  clock.advance(5001)
  await nextOf(deliveries)
  clock.advance(passedStoreMs)
  // This commit comes behind that of the cursor.
  await log.append('other', 'x')
  expect((await log.describeConsumer(topics, 'mailer')).delayed).toEqual([])
  expect((await log.cursors())[0]).not.toHaveProperty('retrying')
})

test('a call that gives nothing back does not create a deleted consumer again', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('mails', 'one')
  for (const name of ['mailer', 'printer']) {
    const consumer = log.consumer('mails', name, { maxAttempts: 1, deadLetter: 'dead' })
    await (await nextOf(iterate(consumer))).nack()
    await consumer.close()
  }
  const { id } = (await log.describe('dead')).last
  await log.settleDeadLetter('dead', id, 'discard')
  await log.cursor('mails', 'printer').delete()
  expect(await log.settleDeadLetter('dead', id, 'retry')).toBe(false)
  expect(await log.replayDeadLetters('dead')).toMatchObject({ count: 1 })
  expect(await log.cursors({ topic: 'mails' })).toMatchObject([{ consumer: 'mailer' }])
})
