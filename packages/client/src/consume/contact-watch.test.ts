import { manualClock } from '@goethe/core/testing'
import { expect, it } from 'vitest'
import { workerReturnMs } from '../../../core/src/contract/limits.js'
import { ContactWatch, contactMs } from './contact-watch.js'

function watched(timeoutMs: number) {
  const clock = manualClock()
  const delivery = { isOpen: true }
  const asked: number[] = []
  const watch = new ContactWatch(clock, {
    silenceMsMax: () => contactMs,
    timeoutMs: () => timeoutMs,
    ask: (step) => void asked.push(step),
    giveUp: () => void (delivery.isOpen = false),
  })
  watch.add(delivery)
  return { clock, delivery, asked, watch }
}

it('gives up before the log does, counting from the last answered question', () => {
  const { clock, delivery, asked, watch } = watched(60_000)
  clock.advance(8000)
  watch.confirm(asked[2]!)
  clock.advance(3000)
  expect(delivery.isOpen).toBe(true)
  clock.advance(3000 + workerReturnMs - 11_000 - 1)
  expect(delivery.isOpen).toBe(false)
})

it('gives up sooner if the delivery times out during the silence', () => {
  const { clock, delivery } = watched(4000)
  clock.advance(4000)
  expect(delivery.isOpen).toBe(true)
  clock.advance(1000)
  expect(delivery.isOpen).toBe(false)
})

it('asks nothing for a job that ends within a second', () => {
  const { clock, delivery, asked, watch } = watched(60_000)
  watch.update(delivery, 'ack')
  clock.advance(60_000)
  expect([asked, delivery.isOpen]).toEqual([[], true])
})
