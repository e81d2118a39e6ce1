import type { Delivery } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { BusyDeliveries } from './busy-deliveries.js'

const deliveryOf = (topic: string) => ({ event: { topic } }) as Delivery

test('prefetched events count as busy, because the program may begin them at any time', () => {
  const timing = { clock: manualClock(), nowMs: () => 0 }
  const busy = new BusyDeliveries(
    'topic',
    () => 1000,
    timing,
    () => undefined,
  )
  busy.renew(deliveryOf('begun'))
  expect(busy.keys([deliveryOf('ahead')])).toEqual(['begun', 'ahead'])
})
