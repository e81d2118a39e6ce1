/** Describes projections: what each has reported, and how far the log has come since. */
import {
  type ProjectionDescription,
  type ProjectionError,
  withJson,
} from '@goethe/core/internal/api'
import { countedEventsMax, dateOf, listedLagStepsMax } from '@goethe/core/internal/basics'
import { byNameAndTopics } from '@goethe/core/internal/reports'
import type { Database } from '../database/database.js'
import type { ListedError, ListedProjection } from '../operations/reports.js'

export async function listProjections(database: Database): Promise<ProjectionDescription[]> {
  const request = { stepsMax: listedLagStepsMax, eventsMax: countedEventsMax }
  const listed = await database.askCurrent(undefined, 'list_projections', request)
  return listed.map(descriptionOf).sort(byNameAndTopics)
}

function descriptionOf(listed: ListedProjection): ProjectionDescription {
  const { version, state, isRunning, lag, isLagPartial, lagMs, error, message } = listed
  return withJson({
    ...(JSON.parse(listed.names) as Pick<ProjectionDescription, 'name' | 'topics'>),
    ...{ version, lastId: BigInt(listed.lastId), state },
    ...(isRunning !== null && { isRunning }),
    ...{ lag, isLagPartial, lagMs, updatedAt: dateOf(BigInt(listed.updatedAt)) },
    ...(error && { lastError: errorOf(error, message) }),
  })
}

function errorOf({ at, attempts, event }: ListedError, message: string | null): ProjectionError {
  return {
    at: dateOf(BigInt(at)),
    attempts,
    ...(message !== null && { message: JSON.parse(message) as string }),
    ...(event && { event: { topic: event.topic, id: BigInt(event.id), sequence: event.sequence } }),
  }
}
