/** Describes projections: what each has reported, and how far the log has come since. */
import type { ProjectionDescription, ProjectionError } from '../api/projection-api.js'
import { type CheckedTopics, checkReadTopics } from '../arguments/position.js'
import { dateOf } from '../clock.js'
import { isGoetheError } from '../errors.js'
import { isCopyWithin } from '../format/dead-letter-origin.js'
import type { StoredError, StoredReport } from '../format/projection-record.js'
import { countedEventsMax, lagStepBytes, listedLagStepsMax } from '../limits.js'
import { countAfter } from './count-after.js'
import type { CursorContext } from './cursor.js'
import { HashedQuery, hashedLabels } from './hashed-query.js'
import type { ReportEntry } from './projection-reports.js'
import { isCut } from './reported-query.js'

type Lag = Pick<ProjectionDescription, 'lag' | 'isLagPartial' | 'lagMs'>

export async function describeProjections(
  context: CursorContext,
  entries: readonly ReportEntry[],
): Promise<ProjectionDescription[]> {
  const described: ProjectionDescription[] = []
  let stepsLeft = listedLagStepsMax
  for (const { report, updatedAt } of entries) {
    // Reads from memory would keep timers and sockets waiting.
    await context.store.root.dueTurn?.()
    // A projection leaves to the next ones what it does not need, and takes nothing of their share.
    const share = Math.floor(stepsLeft / (entries.length - described.length))
    const { name, topics, version, lastId, state, error } = report
    const { steps, ...lag } = await lagOf(context, checkReadTopics(topics), report, share)
    stepsLeft -= Math.min(steps, share)
    described.push({
      ...{ name, topics, version, lastId, state },
      ...lag,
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

/** Also returns how many events, commits and topics it has looked at. */
async function lagOf(
  context: CursorContext,
  topics: CheckedTopics,
  { lastId, query: text }: StoredReport,
  stepsMax: number,
): Promise<Lag & { steps: number }> {
  const lag = { lag: 0, isLagPartial: false, lagMs: 0, steps: 0 }
  if (lastId >= context.lastId()) return lag
  const query = new HashedQuery(text)
  const isOfAll = text === ''
  const eventsMax = Math.min(stepsMax, countedEventsMax)
  const begin = () => Promise.resolve({ type: 'id', id: lastId + 1n } as const)
  const options = { match: query.wider, limit: isOfAll ? 1 : eventsMax + 1 }
  lag.isLagPartial = isCut(text)
  try {
    for await (const event of context.readFrom(topics, begin, options)) {
      if (lag.steps >= eventsMax) return { ...lag, isLagPartial: true }
      lag.steps += 1 + Math.floor(event.payload.length / lagStepBytes)
      if (!isOfAll && (isCopyWithin(topics, event) || !query.matches(hashedLabels(event)))) continue
      if (lag.lag++ > 0) continue
      lag.lagMs = Math.max(Number((context.clock.now() - event.id) / 1_000_000n), 0)
    }
    if (isOfAll && lag.lag > 0) {
      const counted = await countAfter(context.store, context.states, topics, lastId, stepsMax)
      lag.lag = counted.isPartial ? Math.max(counted.count, 1) : counted.count
      lag.isLagPartial = counted.isPartial
      lag.steps += counted.steps
    }
  } catch (error) {
    // The list must show the projection that the same damage stops.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    lag.isLagPartial = true
  }
  return lag
}
