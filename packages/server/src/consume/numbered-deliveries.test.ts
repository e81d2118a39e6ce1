import type { OwnDelivery } from '@goethe/core'
import { expect, test, vi } from 'vitest'
import { NumberedDeliveries } from './numbered-deliveries.js'

function threeDeliveries(): { deliveries: NumberedDeliveries; released: number[] } {
  const deliveries = new NumberedDeliveries()
  const released: number[] = []
  for (const number of [1, 2, 3]) {
    const delivery: Partial<OwnDelivery> = { release: () => void released.push(number) }
    deliveries.add(delivery as OwnDelivery)
  }
  return { deliveries, released }
}

test('a repeated ack has the outcome of the first one', async () => {
  const { deliveries } = threeDeliveries()
  const ack = vi.fn<() => Promise<void>>(() => Promise.reject(new Error('no room')))
  deliveries.settle([1], ack)
  await expect(deliveries.settle([1], ack).batches[0]!.stored).rejects.toThrow('no room')
  expect(ack).toHaveBeenCalledTimes(1)
  expect(deliveries.wasSettled(1)).toBe(false)
})

test('a release neither counts as an ack nor undoes one', async () => {
  const { deliveries, released } = threeDeliveries()
  const { batches } = deliveries.settle([2], () => Promise.resolve())
  deliveries.release([1, 2, 3])
  await batches[0]!.stored
  expect(released).toEqual([3, 1])
  expect([1, 2, 3].map((number) => deliveries.wasSettled(number))).toEqual([false, true, false])
})
