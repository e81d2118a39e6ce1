import type { Delivery } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { BusyDeliveries } from './busy-deliveries.js'

const deliveryOf = (topic: string) => ({ event: { topic } }) as Delivery

test('prefetched events count as busy, because the program may begin them at any time', () => {
  const timing = { clock: manualClock(), nowMs: () => 0 }
  const busy = new BusyDeliveries(
    { orderBy: 'topic' },
    () => 1000,
    timing,
    () => undefined,
  )
  busy.renew(deliveryOf('begun'))
  expect(busy.keys([deliveryOf('ahead')])).toEqual(['begun', 'ahead'])
})

test('with limitEach, each running event names its one value', () => {
  const timing = { clock: manualClock(), nowMs: () => 0 }
  const limitEach = { by: 'tenant', concurrency: 2 }
  const busy = new BusyDeliveries(
    { limitEach },
    () => 1000,
    timing,
    () => undefined,
  )
  for (const tags of [['tenant:a'], ['tenant:a', 'tenant:b'], ['other']])
    busy.renew({ event: { tags } } as unknown as Delivery)
  expect(busy.keys([])).toEqual(['tenant:a', 'tenant:a', ''])
})

test.each([
  ['tenant', ['tenant:a', '', 'tenant:b']],
  ['order', ['tenant:a', '', 'order:1', 'order:2']],
])('with orderBy %s, the other values of the order follow those of limitEach', (orderBy, keys) => {
  const timing = { clock: manualClock(), nowMs: () => 0 }
  const limitEach = { by: 'tenant', concurrency: 2 }
  const busy = new BusyDeliveries(
    { orderBy, limitEach },
    () => 1000,
    timing,
    () => undefined,
  )
  for (const tags of [['order:1', 'tenant:a', 'tenant:b'], ['order:2']])
    busy.renew({ event: { tags } } as unknown as Delivery)
  expect(busy.keys([])).toEqual(keys)
})
