import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../../../index.js'
import { replaysMax } from '../../../../contract/limits.js'

it('a consumer gets back as many dead letters as it may have, and more once it has handled some', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const deadLetter = { topic: 'mails', id: '1', sequence: 1, attempts: 1, consumer: 'mailer' }
  const letters = Array<object>(10_000).fill({ metadata: { deadLetter } })
  await log.cursor('mails', 'mailer').seek('end')
  for (let count = 0; count <= replaysMax; count += letters.length) {
    await log.append('mails-failed', letters, { keepRecords: true })
  }
  await expect(log.replayDeadLetters('mails-failed')).rejects.toMatchObject({
    code: 'GOETHE_LIMIT',
    details: { consumer: 'mailer' },
  })
  const open = await log.cursor('mails-failed', 'dead-letter-replay').lag()
  expect(open).toBeGreaterThanOrEqual(letters.length)
  const consumer = log.consumer('mails', 'mailer', { maxInFlight: 1000 })
  let handled = 0
  await consumer.run(() => {
    if (++handled === 100) void consumer.close()
  })
  const more = await log.replayDeadLetters('mails-failed', { limit: 100 })
  expect(more).toEqual({ count: 100, unknown: 0 })
  expect(await log.cursor('mails-failed', 'dead-letter-replay').lag()).toBe(open - 100)
})
