import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog } from '../index.js'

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

async function turns(count: number): Promise<void> {
  for (let left = count; left > 0; left--) await Promise.resolve()
}
