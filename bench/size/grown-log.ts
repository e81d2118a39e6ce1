import type { EventLog } from '@goethe/core'
import type { Contestant, Run, Scenario } from '../src/scenario'
import { openLog } from '../src/stores/goethe'
import { backgroundWork, cpuMsSince } from '../src/measure'

type Work = (log: EventLog, size: number) => Promise<unknown>

/** Work whose CPU time is measured, together with that of opening the log. */
export interface Step {
  name: string
  /** How much more the larger size may cost: 12 if the work grows with it, and 1.3 if it does not. */
  atMost: number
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
      // A new start has nothing in memory that the step before has left there.
      const onLog = async (work: (log: EventLog) => Promise<unknown> | undefined) => {
        const { log, close } = await openLog(directory, 'os')
        await work(log)
        await backgroundWork()
        await close()
      }
      await onLog((log) => prepare?.(log, count))
      const metrics: Record<string, number> = {}
      for (const step of steps) {
        // Other threads go on collecting the garbage of the step before.
        globalThis.gc?.()
        await backgroundWork()
        let before = process.cpuUsage()
        await onLog(async (log) => {
          await step.work(log, count, () => (before = process.cpuUsage()))
          metrics[metricOf(step)] = cpuMsSince(before)
        })
      }
      return { rate: 1000 / Object.values(metrics).reduce((sum, ms) => sum + ms), metrics }
    },
  }
}

function metricOf({ name }: Step): string {
  return `CPU ms to ${name}`
}
