import { expect, test } from 'vitest'
import { WorkQueue } from './work-queue.js'
import { Work } from './work.js'

const workOf = (bytes: number): Work => new Work([], bytes, undefined, () => undefined)

test('a small work does not overtake one that waits for room', () => {
  const queue = new WorkQueue(100)
  expect([60, 50, 10].map((bytes) => queue.add(workOf(bytes)))).toEqual([true, false, false])
  queue.release(queue.take())
  queue.refill()
  expect(queue.take().map(({ bytes }) => bytes)).toEqual([50, 10])
})

test('the works of a commit keep their room until it has ended', () => {
  const queue = new WorkQueue(100)
  queue.add(workOf(60))
  const taken = queue.take()
  expect(queue.add(workOf(60))).toBe(false)
  queue.refill()
  expect(queue.outside).toBe(1)
  queue.release(taken)
  queue.refill()
  expect(queue.outside).toBe(0)
})
