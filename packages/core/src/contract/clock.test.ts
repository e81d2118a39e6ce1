import { expect, it, onTestFinished, vi } from 'vitest'
import { type Clock, elapsedMsOf, systemClock } from './clock.js'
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

it.each([
  ['far too early counts as its delay', 3, 1000],
  ['a little early adds no time', 998, 998],
  ['while the time is stopped adds no time', 0, 0],
])('a timer that fires %s', (_, firedAtMs, elapsedMs) => {
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  using now = vi.spyOn(performance, 'now').mockReturnValue(0)
  const clock = systemClock()
  clock.setTimer(() => undefined, 1000)
  now.mockReturnValue(firedAtMs)
  vi.runAllTimers()
  expect(elapsedMsOf(clock)()).toBe(elapsedMs)
})

it.each([
  [true, 1000],
  [undefined, 3],
])('only a mock of Date moves the monotonic time (isMock: %s)', (isMock, expectedMs) => {
  let dateMs = 0
  vi.stubGlobal('Date', { isMock, now: () => dateMs })
  onTestFinished(() => void vi.unstubAllGlobals())
  using now = vi.spyOn(performance, 'now').mockReturnValue(0)
  const elapsedMs = elapsedMsOf(systemClock())
  expect(elapsedMs()).toBe(0)
  now.mockReturnValue(3)
  for (dateMs of [1000, 500]) expect(elapsedMs()).toBe(expectedMs)
})

function builtIn<Method extends object>(method: Method): Method {
  return Object.assign(method, { toString: () => 'function now() { [native code] }' })
}

function stubTime(now: () => number, instant: () => object): void {
  vi.stubGlobal('Date', { now })
  vi.stubGlobal('Temporal', { Now: { instant } })
  onTestFinished(() => void vi.unstubAllGlobals())
}

it.each([
  ["takes its digits from the runtime's Temporal", 5_700_000n, true, 5_700_000n],
  ['ignores the digits of a polyfill', 5_700_000n, false, 5_000_000n],
  ['follows Date if Temporal is behind', 4_999_999n, true, 5_000_000n],
  ['follows Date if Temporal is ahead', 6_000_000n, true, 5_000_000n],
])('the clock %s', (_, epochNanoseconds, isBuiltIn, expected) => {
  const instant = () => ({ epochNanoseconds })
  stubTime(
    builtIn(() => 5),
    isBuiltIn ? builtIn(instant) : instant,
  )
  expect(systemClock().now()).toBe(expected)
})

it('the clock ignores Temporal while a test fakes Date', () => {
  stubTime(
    builtIn(() => 5),
    builtIn(() => ({ epochNanoseconds: 5_700_000n })),
  )
  const earlier = systemClock()
  vi.stubGlobal('Date', { now: () => 5 })
  expect([earlier.now(), systemClock().now()]).toEqual([5_000_000n, 5_000_000n])
})

it.each([
  ['Date, the digits go on', 3000.25, 5_625_000n],
  ['Date, the remaining digits last for a millisecond', 3000.875, 5_937_500n],
  ['Date, the clock stops at the end of that millisecond', 3002, 5_999_999n],
  ['performance too, the clock stands still', 0, 5_500_000n],
])('if a test begins to fake %s', (_, tick, expected) => {
  stubTime(
    builtIn(() => 5),
    builtIn(() => ({ epochNanoseconds: 5_500_000n })),
  )
  using now = vi.spyOn(performance, 'now').mockReturnValue(3000)
  const clock = systemClock()
  clock.now()
  vi.stubGlobal('Date', { now: () => 5 })
  now.mockReturnValue(tick)
  expect(clock.now()).toBe(expected)
})

it('if a test fakes another millisecond, its digits begin at zero', () => {
  stubTime(
    builtIn(() => 5),
    builtIn(() => ({ epochNanoseconds: 5_500_000n })),
  )
  const clock = systemClock()
  clock.now()
  vi.stubGlobal('Date', { now: () => 7 })
  expect(clock.now()).toBe(7_000_000n)
})
