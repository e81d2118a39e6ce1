/** A log with very many topics evicts the states of some from memory, also while a consumer reads them. */
import { MemoryLevel } from 'memory-level'
import { afterEach, expect, test, vi } from 'vitest'
import { EventLog } from '../../../../index.js'
import { TopicStates } from '../../../state/topic-state.js'

afterEach(() => vi.restoreAllMocks())

/** From now on, each state is gone again as soon as it was loaded. No append may follow. */
function evictStates(): void {
  vi.spyOn(TopicStates.prototype, 'peek').mockReturnValue(undefined)
}

test('a retry does not wait for the next event of the topic', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('mails', 'a')
  evictStates()
  const attempts: number[] = []
  for await (const { attempt, nack } of log.consumer('mails', 'mailer', { retryDelayMs: 0 })) {
    attempts.push(attempt)
    if (attempt === 4) break
    await nack()
  }
  expect(attempts).toEqual([1, 2, 3, 4])
})

test('the cursor passes the events that do not match', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('mails', [
    { type: 'Wanted', data: 1 },
    { type: 'Other', data: 2 },
  ])
  evictStates()
  const consumer = log.consumer('mails', 'mailer', { match: { types: ['Wanted'] } })
  const running = consumer.run(() => undefined)
  await consumer.idle()
  await consumer.close()
  await running
  expect(await log.cursor('mails', 'mailer').position()).toMatchObject({ sequence: 2 })
})
