import { MemoryLevel } from 'memory-level'
import { describe, expect, test } from 'vitest'
import { iterate, nextOf } from '../../../../../conformance/support.js'
import { EventLog } from '../../../../index.js'
import { absentQueryMs } from '../../../../contract/limits.js'
import { manualClock } from '../../../../testing.js'
import { anyMatch } from '../../../../contract/consumer/open-workers.js'

const ordered = { orderBy: 'customer' }
const narrow = { ...ordered, match: { types: ['Own'] } }
const events = [
  { type: 'Own', tags: ['customer:1'] },
  { type: 'Other', tags: ['customer:2'] },
  { type: 'Own', tags: ['customer:1'] },
  { type: 'Own', tags: ['customer:2'] },
]

/** Handles all that is due, and returns the sequences and attempts. */
async function drain(log: EventLog, topics: string): Promise<number[][]> {
  const handled: number[][] = []
  const consumer = log.consumer(topics, 'mailer', ordered)
  const running = consumer.run(({ sequence }, { attempt }) => {
    handled.push([sequence, attempt])
  })
  await consumer.idle()
  await consumer.close()
  await running
  return handled
}

describe.each(['mails', '*'])(
  'a wider query of %s gets no event that was passed over',
  (topics) => {
    test.each(['waits', 'is done'])('behind a later one, if the first event %s', async (state) => {
      const clock = manualClock()
      await using log = await EventLog.open(new MemoryLevel(), { clock })
      await log.append('mails', events)
      const deliveries = iterate(log.consumer(topics, 'mailer', narrow))
      const first = await nextOf(deliveries)
      await (await nextOf(deliveries)).ack()
      await (state === 'waits' ? first.nack({ delayMs: 5000 }) : first.ack())
      await deliveries.return!()
      const early = await drain(log, topics)
      clock.advance(5001)
      const handled = [...early, ...(await drain(log, topics))]
      expect(handled.map(([sequence]) => sequence)).toEqual(state === 'waits' ? [1, 3] : [3])
    })

    test('after it has replaced the narrow one and restarts', async () => {
      const clock = manualClock()
      await using log = await EventLog.open(new MemoryLevel(), { clock })
      await log.append('mails', events)
      const old = iterate(log.consumer(topics, 'mailer', narrow))
      await (await nextOf(old)).nack({ delayMs: absentQueryMs })
      await (await nextOf(old)).ack()
      const wide = iterate(log.consumer(topics, 'mailer', { ...anyMatch, ...ordered }))
      const retry = nextOf(wide)
      await old.return!()
      clock.advance(absentQueryMs + 1)
      await (await retry).ack()
      await (await nextOf(wide)).nack({ delayMs: 0 })
      await wide.return!()
      expect(await drain(log, topics)).toEqual([[3, 2]])
    })
  },
)
