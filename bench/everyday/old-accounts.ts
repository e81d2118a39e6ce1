/** Commands on one account, whose history is short or very long. */
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as delay } from 'node:timers/promises'
import type { LogEvent } from '@goethe/core'
import { mustEqual } from '../src/measure'
import type { DataSet, Run, Sample, Scale, Scenario } from '../src/scenario'

const [young, old, oldest] = ['10 events', '50,000 events', 'a million events'] as const
const sizes = { [young]: 10, [old]: 50_000, [oldest]: 1_000_000 }
const stall = 'stall ms at p99'
const heap = 'live MB'
const match = { tags: ['account:7'] }
const deposit = { type: 'Deposited', data: { cents: 1 }, ...match }
const account = {
  match,
  initial: () => ({ cents: 0 }),
  evolve: ({ cents }: { cents: number }, event: LogEvent) => ({
    cents: cents + (event.data as typeof deposit.data).cents,
  }),
}

const countOf = (size: number, scale: Scale): number => Math.min(size, scale.events(size))

const data: DataSet = {
  name: 'accounts',
  async build(directory, scale) {
    const { openLog } = await import('@goethe/store')
    for (const size of Object.values(sizes)) {
      const log = await openLog(join(directory, String(size)), { durability: 'os' })
      const events = Array.from({ length: Math.min(size, 100) }, () => deposit)
      for (let left = countOf(size, scale); left > 0; left -= events.length)
        await log.append('ledger', events)
      await log.close()
    }
  },
}

export const oldAccountScenarios: Scenario[] = [
  {
    name: 'kept-state',
    title: 'commands on an account with a kept state',
    unit: 'commands/s',
    data,
    contestants: [young, old, oldest].map((name) => ({
      name,
      run: (run) => commands(run, sizes[name]),
    })),
    goals: [old, oldest].map((ours) => ({ ours, theirs: young, atLeast: 0.67 })),
  },
  {
    name: 'long-fold',
    title: 'commands that fold all events of an account',
    unit: 'events/s',
    data,
    contestants: [old, oldest].map((name) => ({ name, run: (run) => folds(run, sizes[name]) })),
    goals: [
      ...[old, oldest].map((ours) => ({ ours, metric: stall, atMost: 20 })),
      { ours: oldest, theirs: old, metric: heap, atMost: 1.5 },
    ],
  },
]

async function commands(run: Run, size: number): Promise<Sample[]> {
  const [{ decide }, { openLog }] = [await import('@goethe/core'), await import('@goethe/store')]
  await cp(join(run.data, String(size)), run.directory, { recursive: true })
  // A sync would hide the cost of the state.
  const log = await openLog(run.directory, { durability: 'os' })
  const options = { cache: 'account', ...account }
  let cents = countOf(size, run.scale)
  const lap = async (count: number): Promise<Sample> => {
    const start = performance.now()
    for (let at = 0; at < count; at++)
      mustEqual(
        'The balance',
        (await decide(log, 'ledger', options, () => deposit)).state.cents,
        cents++,
      )
    return { rate: (count * 1000) / (performance.now() - start) }
  }
  await lap(1000)
  const samples: Sample[] = []
  while (samples.length < 10) {
    await run.pause()
    samples.push(await lap(200))
  }
  await log.close()
  return samples
}

async function folds(run: Run, size: number): Promise<Sample> {
  const [{ decide }, { openLog }] = [await import('@goethe/core'), await import('@goethe/store')]
  const log = await openLog(join(run.data, String(size)))
  const count = countOf(size, run.scale)
  // The warm-up measures the memory, because its collections stop the event loop.
  let bytes = 0
  const evolve: typeof account.evolve = (state, event) => {
    if (event.sequence % (count / 5) === 0) {
      globalThis.gc?.()
      const { heapUsed, arrayBuffers } = process.memoryUsage()
      bytes = Math.max(bytes, heapUsed + arrayBuffers)
    }
    return account.evolve(state, event)
  }
  await decide(log, 'ledger', { ...account, evolve }, () => [])
  const stalls = monitorEventLoopDelay({ resolution: 1 })
  stalls.enable()
  // The monitor sees a stall only between two of its ticks.
  await delay(3)
  const repeats = sizes[oldest] / size
  const start = performance.now()
  for (let at = 0; at < repeats; at++)
    mustEqual('The balance', (await decide(log, 'ledger', account, () => [])).state.cents, count)
  const rate = (repeats * count * 1000) / (performance.now() - start)
  await delay(3)
  stalls.disable()
  await log.close()
  return { rate, metrics: { [stall]: stalls.percentile(99) / 1e6, [heap]: bytes / 1e6 } }
}
