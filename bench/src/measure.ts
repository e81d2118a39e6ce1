import { setTimeout } from 'node:timers/promises'

/** Runs `work` once, and resolves with the rate per second at which it processed `count` items. */
export async function rateOf(count: number, work: () => Promise<unknown>): Promise<number> {
  // Collects the garbage of the warm-up before the measurement starts.
  globalThis.gc?.()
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

/** Resolves when the log has ended its background work: this process then uses hardly any CPU time. */
export async function backgroundWork(): Promise<void> {
  // The profiler takes its samples in an idle process too.
  const idleCpuMs = process.execArgv.includes('--cpu-prof') ? 200 : 15
  for (;;) {
    const before = process.cpuUsage()
    await setTimeout(1500)
    if (cpuMsSince(before) < idleCpuMs) return
  }
}

export function cpuMsSince(before: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}
