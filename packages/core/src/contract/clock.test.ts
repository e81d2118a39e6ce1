import { expect, it } from 'vitest'
import { type Clock, elapsedMsOf } from './clock.js'
import { manualClock } from '../testing.js'

const hour = 3_600_000_000_000n

it('monotonic time does not follow corrections of the wall clock', () => {
  const clock = manualClock()
  const elapsedMs = elapsedMsOf(clock)
  const begun = elapsedMs()
  clock.advance(5)
  clock.set(clock.now() - hour)
  clock.advance(5)
  clock.set(clock.now() + hour)
  expect(elapsedMs() - begun).toBe(10)
})

it('a clock that has only now() counts a step back as no time', () => {
  let now = hour
  const clock: Clock = { now: () => now, setTimer: () => () => undefined }
  const elapsedMs = elapsedMsOf(clock)
  const begun = elapsedMs()
  now += 5_000_000n
  expect(elapsedMs() - begun).toBe(5)
  now -= hour
  expect(elapsedMs() - begun).toBe(5)
  now += 5_000_000n
  expect(elapsedMs() - begun).toBe(10)
})
