/**
 * Counts the runs that have failed lately. Nobody can discard a failed run, so older ones would need attention for
 * days. Two kinds count at any age: a stopped run with undos left (`owing`), and a run for which no worker has fitting
 * code (`held`).
 */
import type { RunCounts } from '@goethe/workflows'
import { useAnswer } from '../parts/use-answer.js'
import { journals, runsOf } from './journals.js'

export interface RecentFailures {
  readonly topic: string
  readonly count: number
  /** True if more runs may have failed than one page has. */
  readonly isPartial: boolean
  readonly owing: RunCounts
  readonly held: RunCounts
  /** Why the last of them is suspended. */
  readonly heldBecause: string | undefined
}

const dayMs = 86_400_000
const refreshMs = 20_000

/** The journals in which runs have failed during the last day, owe undos, or are suspended. */
export function useRecentFailures(): { failures: RecentFailures[]; problem: string | undefined } {
  const topics = journals.use() ?? []
  const { result = [], problem } = useAnswer(
    topics.length === 0 ? undefined : JSON.stringify(topics),
    { load: () => Promise.all(topics.map(countFailures)), everyMs: refreshMs, isCostly: true },
  )
  return {
    failures: result.filter(({ count, owing, held }) => count + owing.failed + held.running > 0),
    problem,
  }
}

async function countFailures(topic: string): Promise<RecentFailures> {
  const journal = await runsOf(topic)
  const { runs, next } = await journal.list({ state: 'failed' })
  const owing = await journal.counts({ owing: true })
  const held = await journal.counts({ held: true })
  const [lastHeld] = held.running > 0 ? (await journal.list({ held: true, limit: 1 })).runs : []
  const count = runs.filter(({ endedAt }) => Date.now() - Number(endedAt) < dayMs).length
  return {
    topic,
    count,
    owing,
    held,
    heldBecause: lastHeld?.heldBecause,
    isPartial: next !== undefined && count === runs.length,
  }
}
