import { afterEach, expect, it, vi } from 'vitest'
import { Pace } from './pace.js'

afterEach(() => void vi.restoreAllMocks())

/** Returns which of 2,000 operations ran at once. */
function atOnce(msOf: (operation: number) => number): number[] {
  let nowMs = 0
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs)
  const pace = new Pace(1)
  return Array.from({ length: 2000 }, (_, operation) => operation).filter(
    (operation) => pace.try(() => (nowMs += msOf(operation))) !== undefined,
  )
}

it('stays on a fast disk that is slow now and then', () => {
  expect(atOnce((operation) => (operation % 20 < 2 ? 3 : 0.2))).toHaveLength(2000)
  expect(atOnce((operation) => (operation % 100 === 0 ? 500 : 0.2))).toHaveLength(2000)
})

it('leaves a slow disk after two operations, and tries it less and less often', () => {
  expect(atOnce(() => 10).slice(0, 6)).toEqual([0, 1, 18, 83, 340, 597])
})

it('leaves a disk that is slow only on average', () => {
  expect(atOnce((operation) => (operation % 2 === 0 ? 4 : 0.2)).length).toBeLessThan(40)
})

it('returns with the first try after the disk is fast again', () => {
  const later = atOnce((operation) => (operation < 500 ? 10 : 0.2)).filter((one) => one >= 500)
  expect([later[0], later.length]).toEqual([597, 2000 - 597])
})
