import { setTimeout } from 'node:timers/promises'
import { cpuMsSince } from './measure'
import { type Lap, Meter } from './meter'
import { untilRest } from './rest'
import type { Run, Sample } from './scenario'

export const lapsInRound = 10

const quietMs = 10
const maxQuietChecks = 30

/**
 * Measures short laps, each of which processes `count` items. The other contestants run a lap in
 * between, so all of them meet the machine at nearly the same speed.
 */
export function measureLaps(
  run: Run,
  count: number,
  work: (lap: number) => Promise<Sample['metrics'] | void>,
  laps = lapsInRound,
): Promise<Sample[]> {
  async function lap(number: number): Promise<Lap> {
    const start = performance.now()
    const metrics = (await work(number)) ?? {}
    return { count, rate: (count / (performance.now() - start)) * 1000, metrics }
  }
  return alternateLaps(run, laps, lap, quiet)
}

/** Runs laps that take their own rates, in turn with those of the other contestants. */
export async function alternateLaps(
  { pause }: Run,
  laps: number,
  lap: (number: number) => Promise<Lap>,
  afterLap?: () => Promise<void>,
): Promise<Sample[]> {
  // The laps must not pay for what the warm-up has postponed.
  await untilRest()
  await pause()
  const meter = new Meter()
  for (let number = 0; number < laps; number++) {
    if (number > 0) await pause()
    await meter.measure(() => lap(number))
    await afterLap?.()
  }
  // The count ends with this store's work, however long the others take.
  const [samples] = await Promise.all([meter.samplesAtRest(), pause()])
  return samples
}

/** Waits for background work, which would slow down the next contestant. */
async function quiet(): Promise<void> {
  for (let check = 0; check < maxQuietChecks; check++) {
    const before = process.cpuUsage()
    await setTimeout(quietMs)
    if (cpuMsSince(before) < quietMs / 4) return
  }
}
