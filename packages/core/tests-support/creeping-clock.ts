import { type ManualClock, manualClock } from '../src/testing.js'

/** A manual clock whose elapsed time also grows a little with each reading, as that of a real clock does. */
export function creepingClock(): ManualClock {
  const clock = manualClock()
  let readings = 0
  return { ...clock, elapsedMs: () => clock.elapsedMs() + ++readings / 1e6 }
}
