/** Describes projections: what each has reported, and how far the log has come since. */
import type {
  ProjectionDescription,
  ProjectionError,
} from '../../../contract/api/projection-api.js'
import { type CheckedTopics, checkReadTopics } from '../../../contract/arguments/position.js'
import { dateOf } from '../../../contract/clock.js'
import { isCopyWithin } from '../../../contract/format/dead-letter-origin.js'
import type { StoredError, StoredReport } from '../../../contract/format/projection-record.js'
import { countedEventsMax, listedLagStepsMax } from '../../../contract/limits.js'
import { countAfter } from '../../cursor/count-after.js'
import type { CursorContext } from '../../cursor/cursor-context.js'
import { HashedQuery, hashedLabels } from '../../../contract/cursor/hashed-query.js'
import type { ReportEntry } from './projection-reports.js'
import { ReadBudget, endsCount } from '../../cursor/read-budget.js'
import { nameOf } from './report-slots.js'
import { byNameAndTopics } from '../../../contract/reports/report-rules.js'
import { isCut } from '../../../contract/reports/reported-query.js'

type Lag = Pick<ProjectionDescription, 'lag' | 'isLagPartial' | 'lagMs'>

export async function describeProjections(
  context: CursorContext,
  entries: readonly ReportEntry[],
  runs: (entry: ReportEntry) => boolean | undefined,
): Promise<ProjectionDescription[]> {
  const described = new Map<ReportEntry, ProjectionDescription>()
  let stepsLeft = listedLagStepsMax
  for (const entry of interleaved(entries)) {
    const { report, updatedAt } = entry
    // Reads from memory would keep timers and sockets waiting.
    await context.store.root.dueTurn?.()
    // A projection leaves to the next ones what it does not need, and its last read may take from their share.
    const share = Math.floor(stepsLeft / (entries.length - described.size))
    const { name, topics, version, lastId, state, error } = report
    const budget = new ReadBudget(context, share)
    const lag = await lagOf(budget, checkReadTopics(topics), report, share)
    stepsLeft = Math.max(stepsLeft - budget.spent, 0)
    const isRunning = runs(entry)
    described.set(entry, {
      ...{ name, topics, version, lastId, state },
      ...(isRunning !== undefined && { isRunning }),
      ...lag,
      updatedAt: dateOf(updatedAt),
      ...(error && { lastError: errorOf(error) }),
    })
  }
  return entries.map((entry) => described.get(entry)!).sort(byNameAndTopics)
}

/** The topics take turns, so that one with many projections and large events does not leave the others without a lag. */
function interleaved(entries: readonly ReportEntry[]): ReportEntry[] {
  const counts = new Map<string, number>()
  const rounds: ReportEntry[][] = []
  for (const entry of entries) {
    const topic = nameOf(entry.report.topics)
    const round = counts.get(topic) ?? 0
    counts.set(topic, round + 1)
    if (rounds[round]?.push(entry) === undefined) rounds.push([entry])
  }
  return rounds.flat()
}

function errorOf({ at, attempts, message, event }: StoredError): ProjectionError {
  return {
    at: dateOf(at),
    attempts,
    ...(message !== undefined && { message }),
    ...(event && { event }),
  }
}

async function lagOf(
  budget: ReadBudget,
  topics: CheckedTopics,
  { lastId, query: text }: StoredReport,
  stepsMax: number,
): Promise<Lag> {
  const { context } = budget
  const lag = { lag: 0, isLagPartial: false, lagMs: 0 }
  if (lastId >= context.lastId()) return lag
  if (budget.isSpent) return { ...lag, isLagPartial: true }
  // A report has only hashes of the query's tags. So the read uses a `wider` query, and the hashes filter its events.
  const query = new HashedQuery(text)
  const isOfAll = text === ''
  const begin = () => Promise.resolve({ type: 'id', id: lastId + 1n } as const)
  const limit = isOfAll ? 1 : Math.min(stepsMax, countedEventsMax) + 1
  let events = 0
  // The report has only a part of a query that was too long.
  lag.isLagPartial = isCut(text)
  try {
    for await (const event of context.readFrom(topics, begin, { match: query.wider, limit })) {
      // The first event tells the age of the lag, also if its read has spent the budget.
      if (events >= countedEventsMax || (events > 0 && budget.isSpent)) {
        return { ...lag, isLagPartial: true }
      }
      events++
      // The hashes of tags take time, also for an event in memory.
      budget.spend(1, isOfAll ? 0 : event.tags.join('').length)
      // A query leaves out the dead letters of other events in its topics.
      if (!isOfAll && (isCopyWithin(topics, event) || !query.matches(hashedLabels(event)))) continue
      if (lag.lag++ > 0) continue
      lag.lagMs = Math.max(Number((context.clock.now() - event.id) / 1_000_000n), 0)
    }
    if (isOfAll && lag.lag > 0) {
      const counted = await countAfter(context, topics, lastId, {
        stepsMax,
        onStep: () => budget.spend(1),
      })
      lag.lag = counted.isPartial ? Math.max(counted.count, 1) : counted.count
      lag.isLagPartial = counted.isPartial
    }
  } catch (error) {
    if (!endsCount(error)) throw error
    lag.isLagPartial = true
  }
  return lag
}
