/** A clock that moves only when the test moves it. */
import { describeValue } from '../contract/arguments/names.js'
import type { Clock } from '../contract/clock.js'
import { ArgumentError } from '../contract/errors.js'
import type { TemporalTime } from '../contract/api/read-api.js'
import { isTemporal } from '../contract/arguments/time-objects.js'

export interface ManualClock extends Clock {
  /** Moves the time forward and calls the timers that are due, in their order. To turn it back, use `set`. */
  advance(ms: number): void
  /**
   * Sets the wall clock, in UNIX nanoseconds, as a clock correction does. No time passes, so no
   * timer fires and no deadline comes closer.
   */
  set(now: bigint | Date | TemporalTime): void
  /** Total milliseconds by which `advance` has moved the time. */
  elapsedMs(): number
}

/** Creates a clock that stays at `start` (UNIX nanoseconds, or a Date; default 2026-01-01) until it is moved. */
export function manualClock(
  start: bigint | Date | TemporalTime = new Date('2026-01-01'),
): ManualClock {
  let now = nanosecondsOf(start, 'start')
  let timers: { at: number; callback: () => void }[] = []
  let elapsedMs = 0
  return {
    now: () => now,
    elapsedMs: () => elapsedMs,
    set(time) {
      now = nanosecondsOf(time, 'time')
    },
    setTimer(callback, delayMs) {
      const timer = { at: elapsedMs + delayMs, callback }
      timers.push(timer)
      return () => {
        timers = timers.filter((other) => other !== timer)
      }
    },
    advance(ms) {
      if (!Number.isFinite(ms)) {
        throw new ArgumentError(
          `advance() needs a number of milliseconds; got ${describeValue(ms)}`,
        )
      }
      const until = elapsedMs + ms
      for (;;) {
        const due = timers.filter(({ at }) => at <= until).sort((a, b) => a.at - b.at)[0]
        if (due === undefined) break
        timers = timers.filter((timer) => timer !== due)
        now += BigInt(due.at - elapsedMs) * 1_000_000n
        elapsedMs = due.at
        due.callback()
      }
      now += BigInt(until - elapsedMs) * 1_000_000n
      elapsedMs = until
    },
  }
}

function nanosecondsOf(time: bigint | Date | TemporalTime, name: string): bigint {
  if (typeof time === 'bigint') return time
  if (isTemporal(time)) return time.epochNanoseconds
  if (Number.isFinite(time?.getTime?.())) return BigInt(time.getTime()) * 1_000_000n
  throw new ArgumentError(`The ${name} must be a valid Date, or UNIX nanoseconds as a bigint`)
}
