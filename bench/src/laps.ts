import { setTimeout } from 'node:timers/promises'
import { cpuMsSince } from './measure'
import type { Run, Sample } from './scenario'

export const lapsInRound = 10
export const cpuTime = 'CPU µs each'

const quietMs = 10
const maxQuietChecks = 30

/**
 * Measures short laps, each of which processes `count` items. The other contestants run a lap in
 * between, so all of them meet the machine at nearly the same speed.
 */
export async function measureLaps(
  { pause }: Run,
  count: number,
  work: (lap: number) => Promise<Sample['metrics'] | void>,
  laps = lapsInRound,
): Promise<Sample[]> {
  const samples: Sample[] = []
  await quiet()
  await pause()
  const before = process.cpuUsage()
  for (let lap = 0; lap < laps; lap++) {
    const start = performance.now()
    const metrics = (await work(lap)) ?? {}
    samples.push({ rate: (count / (performance.now() - start)) * 1000, metrics })
    await quiet()
    await pause()
  }
  // This includes the background work between the laps, which the rates miss.
  const microseconds = (cpuMsSince(before) * 1000) / (count * laps)
  return samples.map(({ rate, metrics }) => ({
    rate,
    metrics: { ...metrics, [cpuTime]: microseconds },
  }))
}

/** Waits for background work, which would slow down the next contestant. */
async function quiet(): Promise<void> {
  for (let check = 0; check < maxQuietChecks; check++) {
    const before = process.cpuUsage()
    await setTimeout(quietMs)
    if (cpuMsSince(before) < quietMs / 4) return
  }
}
