import { expect, it } from 'vitest'
import { retryDelayMs } from './retry-delay.js'

const delays = { retryDelayMs: 1000, retryDelayMsMax: 60_000 }

it('does not wait before the first retry', () => {
  expect(retryDelayMs(7, 1, delays)).toBe(0)
})

it('waits up to twice as long before each retry, and never longer than the maximum', () => {
  const longest = [2, 3, 4, 8, 9, 1000].map((attempt) => {
    return Math.max(...sequences.map((sequence) => retryDelayMs(sequence, attempt, delays)))
  })
  const rounded = longest.map((delayMs) => Math.round(delayMs / 100) * 100)
  expect(rounded).toEqual([1000, 2000, 4000, 60_000, 60_000, 60_000])
})

it('spreads events that failed together over the upper half of the delay', () => {
  const quarters = sequences.map((sequence) => Math.floor(retryDelayMs(sequence, 2, delays) / 125))
  const counts = [4, 5, 6, 7].map((quarter) => quarters.filter((one) => one === quarter).length)
  for (const count of counts) expect(count).toBeGreaterThan(240)
})

it('never waits where the delay is 0', () => {
  expect(retryDelayMs(1, 5, { ...delays, retryDelayMs: 0 })).toBe(0)
})

const sequences = Array.from({ length: 1000 }, (_, index) => index + 1)
