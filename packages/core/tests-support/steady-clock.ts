import type { Clock } from '../src/contract/clock.js'
import { manualClock } from '../src/testing.js'

/** The most time that passes in one turn of the event loop. */
const stepMsMax = 10

// All steady clocks share these, so that many of them cost no more than one.
const time = manualClock(0n)
const timers = new Set<() => void>()
let ticker: NodeJS.Timeout | undefined
let lastMs = 0

/**
 * A clock that runs while there are timers, and slows down with the process. A timeout of 300 ms
 * lasts at least 30 turns of the event loop, so a server in this process can answer on any machine.
 */
export function steadyClock(): Required<Clock> {
  const offset = BigInt(Date.now()) * 1_000_000n - time.now()
  return { now: () => offset + time.now(), elapsedMs: () => time.elapsedMs(), setTimer }
}

function setTimer(callback: () => void, delayMs: number): () => void {
  if (ticker === undefined) {
    lastMs = realMs()
    ticker = setInterval(tick, stepMsMax / 2).unref()
  }
  const cancel = time.setTimer(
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
}

function tick(): void {
  const passedMs = realMs() - lastMs
  lastMs += passedMs
  time.advance(Math.min(passedMs, stepMsMax))
  if (timers.size > 0) return
  clearInterval(ticker)
  ticker = undefined
}

/** Does not use `performance.now`, which some tests replace. */
function realMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n)
}
