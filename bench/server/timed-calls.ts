import { measureOnce } from '../src/meter'
import type { Sample } from '../src/scenario'

export interface TimedCalls {
  calls: number
  perSecond: number
}

/**
 * Keeps `inFlight` calls running for a while, and then waits for the last ones. The calls are
 * numbered from 0.
 */
export async function timedCalls(
  call: (index: number) => Promise<unknown>,
  inFlight: number,
  durationMs: number,
): Promise<TimedCalls> {
  let calls = 0
  const start = performance.now()
  const end = start + durationMs
  async function callAgainAndAgain() {
    while (performance.now() < end) await call(calls++)
  }
  await Promise.all(Array.from({ length: inFlight }, callAgainAndAgain))
  return { calls, perSecond: (calls / (performance.now() - start)) * 1000 }
}

/** Like `timedCalls`, and adds the CPU time until the store is at rest. The sample counts the items of the calls. */
export async function measureCalls(
  call: (index: number) => Promise<unknown>,
  inFlight: number,
  durationMs: number,
  itemsInCall: number = 1,
): Promise<{ calls: number; sample: Sample }> {
  let calls = 0
  const sample = await measureOnce(async () => {
    const timed = await timedCalls(call, inFlight, durationMs)
    calls = timed.calls
    return { count: calls * itemsInCall, rate: timed.perSecond * itemsInCall }
  })
  return { calls, sample }
}
