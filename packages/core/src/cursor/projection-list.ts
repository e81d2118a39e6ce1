/** Describes projections: what each has reported, and how far the log has come since. */
import type { ProjectionDescription, ProjectionError } from '../api/projection-api.js'
import { type CheckedTopics, checkReadTopics } from '../arguments/position.js'
import { dateOf } from '../clock.js'
import { isGoetheError } from '../errors.js'
import { isCopyWithin } from '../format/dead-letter-origin.js'
import type { StoredError, StoredReport } from '../format/projection-record.js'
import { countedEventsMax } from '../limits.js'
import { countAfter } from './count-after.js'
import type { CursorContext } from './cursor.js'
import { HashedQuery, hashedLabels } from './hashed-query.js'
import type { ReportEntry } from './projection-reports.js'

type Lag = Pick<ProjectionDescription, 'lag' | 'isLagPartial' | 'lagMs'>

export async function describeProjections(
  context: CursorContext,
  entries: readonly ReportEntry[],
): Promise<ProjectionDescription[]> {
  const described: ProjectionDescription[] = []
  for (const { report, updatedAt } of entries) {
    const { name, topics, version, lastId, state, error } = report
    described.push({
      ...{ name, topics, version, lastId, state },
      ...(await lagOf(context, checkReadTopics(topics), report)),
      updatedAt: dateOf(updatedAt),
      ...(error && { lastError: errorOf(error) }),
    })
  }
  return described.sort(({ name }, other) => Number(name > other.name) - Number(name < other.name))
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
  context: CursorContext,
  topics: CheckedTopics,
  { lastId, query: text }: StoredReport,
): Promise<Lag> {
  const query = new HashedQuery(text)
  const isOfAll = text === ''
  const lag: Lag = { lag: 0, isLagPartial: false, lagMs: 0 }
  const begin = () => Promise.resolve({ type: 'id', id: lastId + 1n } as const)
  const options = { match: query.wider, limit: isOfAll ? 1 : countedEventsMax + 1 }
  let read = 0
  try {
    for await (const event of context.readFrom(topics, begin, options)) {
      if (++read > countedEventsMax) return { ...lag, isLagPartial: true }
      if (!isOfAll && (isCopyWithin(topics, event) || !query.matches(hashedLabels(event)))) continue
      if (lag.lag++ > 0) continue
      lag.lagMs = Math.max(Number((context.clock.now() - event.id) / 1_000_000n), 0)
    }
    if (isOfAll && read > 0)
      lag.lag = await countAfter(context.store, context.states, topics, lastId)
  } catch (error) {
    // The list must show the projection that the same damage stops.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    lag.isLagPartial = true
  }
  return lag
}
