import type { Clock } from '../src/clock.js'
import { manualClock } from '../src/testing.js'

/** The most time that passes in one turn of the event loop. */
const stepMsMax = 10

/**
 * A clock that runs while it has timers, and slows down with the process. A timeout of 300 ms lasts
 * at least 30 turns of the event loop, so a server in this process can answer on any machine.
 */
export function steadyClock(): Required<Clock> {
  const clock = manualClock(new Date())
  const timers = new Set<() => void>()
  let ticker: NodeJS.Timeout | undefined
  let lastMs = 0
  const realMs = (): number => Math.floor(performance.now())
  const tick = (): void => {
    const passedMs = realMs() - lastMs
    lastMs += passedMs
    clock.advance(Math.min(passedMs, stepMsMax))
    if (timers.size > 0) return
    clearInterval(ticker)
    ticker = undefined
  }
  return {
    now: () => clock.now(),
    elapsedMs: () => clock.elapsedMs(),
    setTimer(callback, delayMs) {
      if (ticker === undefined) {
        lastMs = realMs()
        ticker = setInterval(tick, stepMsMax / 2).unref()
      }
      const cancel = clock.setTimer(
        () => {
          timers.delete(cancel)
          callback()
        },
        Math.max(Math.ceil(delayMs), 1),
      )
      timers.add(cancel)
      return () => {
        timers.delete(cancel)
        cancel()
      }
    },
  }
}
