import { expect, it } from 'vitest'
import { RecentStarts } from './recent-starts.js'

const rate = (count: number, perMs: number) => ({
  name: 'api',
  concurrency: undefined,
  priority: 0,
  count,
  perMs,
})

/** Starts one job in each millisecond in which that is allowed. */
function timesOf(starts: RecentStarts, untilMs: number): number[] {
  const times: number[] = []
  for (let nowMs = 0; nowMs < untilMs; nowMs++) {
    if (starts.left(nowMs) <= 0) continue
    starts.add(nowMs)
    times.push(nowMs)
  }
  return times
}

function shortestWindowMs(times: readonly number[], count: number): number {
  return Math.min(...times.slice(count).map((time, index) => time - times[index]!))
}

it.each([1, 7, 900])(
  'a rate of %i a second is never exceeded and nearly used, with few batches',
  (count) => {
    const starts = new RecentStarts()
    starts.define([rate(count, 1000)])
    const times = timesOf(starts, 20_000)
    expect(shortestWindowMs(times, count)).toBeGreaterThanOrEqual(1000)
    expect(times.length).toBeGreaterThanOrEqual(0.98 * 20 * count)
    expect(starts.windows(20_000).get(1000)!.length).toBeLessThanOrEqual(65)
  },
)

it('each of several rates holds', () => {
  const starts = new RecentStarts()
  starts.define([rate(2, 10), rate(50, 1000), rate(60, 1000)])
  const times = timesOf(starts, 5000)
  expect(shortestWindowMs(times, 2)).toBe(10)
  expect(shortestWindowMs(times, 50)).toBeGreaterThanOrEqual(1000)
  expect(starts.slowestRate).toEqual({ count: 50, perMs: 1000 })
})

it('a changed window keeps the starts, and few earlier windows stay', () => {
  const starts = new RecentStarts()
  starts.define([rate(3, 1000)])
  starts.add(0)
  for (let perMs = 2000; perMs < 2100; perMs++) starts.define([rate(3, perMs)])
  expect(starts.left(1500)).toBe(2)
  expect(starts.windows(1500).size).toBe(5)
})

it('many short windows do not displace a long one', () => {
  const starts = new RecentStarts()
  starts.define([rate(3, 60_000)])
  starts.add(0)
  for (let perMs = 10; perMs < 20; perMs++) starts.define([rate(3, perMs)])
  starts.windows(1000)
  starts.define([rate(3, 60_000)])
  expect(starts.left(1000)).toBe(2)
})
