import { expect, it } from 'vitest'
import { backoffMs, doubledMs } from './backoff.js'

it('waits twice as long after each failure, up to a limit', () => {
  const most = [0, 1, 2, 3, 30].map((failures) => backoffMs(failures, () => 1, 300))
  expect(most).toEqual([50, 100, 200, 300, 300])
})

it('waits at random between half of that and all of it', () => {
  expect(backoffMs(3, () => 0, 10_000)).toBe(200)
  expect(backoffMs(3, () => 0.5, 10_000)).toBe(300)
})

it('without jitter, the delay doubles up to its maximum', () => {
  expect([0, 1, 2, 3, 5000].map((count) => doubledMs(count, 5, 30))).toEqual([5, 10, 20, 30, 30])
})

it('a first delay of 0 stays 0 after any number of failures', () => {
  expect(doubledMs(5000, 0, 30)).toBe(0)
})
