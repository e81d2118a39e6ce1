import { uncounted } from './cpu-time'
import { measureOnce } from './meter'
import type { Sample } from './scenario'

/** Like `rateOf`, and adds the CPU time until the store is at rest. */
export function measureRate(count: number, work: () => Promise<unknown>): Promise<Sample> {
  return measureOnce(async () => ({ count, rate: await rateOf(count, work) }))
}

export function withMetrics(sample: Sample, metrics: Sample['metrics']): Sample {
  return { ...sample, metrics: { ...metrics, ...sample.metrics } }
}

/** Runs `work` once, and resolves with the rate per second at which it processed `count` items. */
export async function rateOf(count: number, work: () => Promise<unknown>): Promise<number> {
  // Collects the garbage of the warm-up before the measurement starts.
  uncounted(() => globalThis.gc?.())
  const start = performance.now()
  await work()
  return (count / (performance.now() - start)) * 1000
}

/** Throws unless a store contains, or a reader has seen, the expected value. */
export function mustEqual<T>(what: string, actual: T, expected: T): void {
  if (actual !== expected) {
    throw new Error(`${what}: expected ${String(expected)}, found ${String(actual)}`)
  }
}

export function cpuMsSince(before: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}
