import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { growthStepMs, idleConnectionMs } from '../limits.js'
import { PoolGrowth } from './pool-growth.js'

test.each([
  ['half a step', [0.5]],
  ['an unused step', [1]],
  ['two steps', [1, 1]],
  ['free growth', 'all'],
] as const)('a new period keeps nothing of %s', (_, earlier) => {
  const clock = manualClock()
  const growth = new PoolGrowth(clock, () => undefined)
  /** Asks for up to five connections, and then waits. Returns how many it has got. */
  function ask(waitMs: number): number {
    let count = 0
    while (count < 5 && growth.request()) count++
    clock.advance(waitMs)
    growth.endWait()
    return count
  }
  if (earlier === 'all') growth.allowAll()
  else for (const steps of earlier) ask(steps * growthStepMs)
  clock.advance(idleConnectionMs)
  expect([growthStepMs - 1, 1, growthStepMs, 0].map(ask)).toEqual([0, 0, 1, 5])
})
