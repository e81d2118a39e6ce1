import type { EventLog } from '@goethe/core'
import type { Contestant, Run, Scenario } from '../src/scenario'
import { openLog } from '../src/stores/goethe'
import { cpuMsSince } from '../src/measure'
import { backgroundWork } from '../src/rest'
import { median } from '../src/statistics'
import { PastClock } from '../src/past-clock'

type Work = (log: EventLog, size: number, past: PastClock) => Promise<unknown>

/** Work whose CPU time is measured, together with that of opening the log. */
export interface Step {
  name: string
  /** How much more the larger size may cost: 12 if the work grows with it, and 1.3 if it does not. */
  atMost: number
  /** For a short step, which one garbage collection would outweigh: the median of so many runs counts. */
  runs?: number
  /** Calls `begin` if its first part does not count. */
  work: (log: EventLog, size: number, begin: () => void) => Promise<unknown>
}

/** A log, and what is done with it, one step after the other. */
export interface Row {
  name: string
  title: string
  /** The smaller of the two sizes. */
  size: number
  prepare?: Work
  steps: readonly Step[]
}

/** Compares the CPU time of the same work on two logs, one ten times as large as the other. */
export function sizeScenario(row: Row): Scenario {
  const larger = { ...row, size: 10 * row.size }
  return comparison(row, contestant('n', row), contestant('10 n', larger))
}

export function comparison(
  { name, title, size, steps }: Row,
  theirs: Contestant,
  ours: Contestant,
): Scenario {
  return {
    name,
    title: `${title}, n = ${size.toLocaleString('en-US')}`,
    unit: 'times/s',
    contestants: [theirs, ours],
    goals: steps.map((step) => {
      return { ours: ours.name, theirs: theirs.name, metric: metricOf(step), atMost: step.atMost }
    }),
    charted: steps.map(metricOf),
  }
}

export function contestant(name: string, { size, prepare, steps }: Row): Contestant {
  return {
    name,
    async run({ directory, scale }: Run) {
      const count = Math.round((scale.events(1_000_000) / 1_000_000) * size)
      const past = new PastClock()
      const prepared = await openLog(directory, 'os', { clock: past.clock, trustClock: true })
      await prepare?.(prepared.log, count, past)
      await backgroundWork()
      await prepared.close()
      const metrics: Record<string, number> = {}
      for (const step of steps) {
        // Other threads go on collecting the garbage of the step before.
        globalThis.gc?.()
        await backgroundWork()
        const times: number[] = []
        for (let left = step.runs ?? 1; left > 0; left--) {
          let before = process.cpuUsage()
          // A new start has nothing in memory that the step before has left there.
          const { log, close } = await openLog(directory, 'os')
          await step.work(log, count, () => (before = process.cpuUsage()))
          times.push(cpuMsSince(before))
          if (left === 1) await backgroundWork()
          await close()
        }
        metrics[metricOf(step)] = median(times)
      }
      return { rate: 1000 / Object.values(metrics).reduce((sum, ms) => sum + ms), metrics }
    },
  }
}

function metricOf({ name }: Step): string {
  return `CPU ms to ${name}`
}
