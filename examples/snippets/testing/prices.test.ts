import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'

test('an order gets the price of its day', async () => {
  const clock = manualClock(new Date('2019-05-01'))
  const log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('prices', { type: 'PriceSet', data: { euro: 12 } })
  clock.advance(7 * 24 * 3_600_000)
  await log.append('prices', { type: 'PriceSet', data: { euro: 14 } })

  const price = await log.seek('prices', '2019-05-03', { nearest: 'previous' })
  expect(price?.toObject()).toMatchObject({ sequence: 1, data: { euro: 12 } })
  await log.close()
})
