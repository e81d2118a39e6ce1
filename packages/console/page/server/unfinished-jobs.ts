/** Finds the events that a consumer still needs. Only the log knows its query, and what it has finished out of order. */
import type { Cursor, EventReference } from './answers.js'
import { type WorkWithBacklog, workPath } from './consumer-work.js'
import { type RequestOptions, call } from './request.js'

export interface UnfinishedJobs {
  /** The running, delayed and waiting ones after the cursor's position, the oldest first. */
  readonly jobs: readonly EventReference[]
  /** If the server has cut a list off, further jobs may follow this id. */
  readonly cutAfter: bigint | undefined
  /** The finished sequences of a consumer of one topic. */
  readonly handled: NonNullable<WorkWithBacklog['handled']>
}

/** The most that the server lists. */
const lengthMax = 1000

export async function loadUnfinishedJobs(
  cursor: Cursor,
  options: RequestOptions,
): Promise<UnfinishedJobs> {
  const work = await call<WorkWithBacklog>(workPath(cursor, lengthMax, true), options)
  const { running, delayed, backlog, handled = [] } = work
  const position = BigInt(cursor.id)
  const byId = new Map([...running, ...delayed, ...backlog.waiting].map((job) => [job.id, job]))
  const jobs = [...byId.values()]
    // A retried dead letter has the id of its original event.
    .filter(({ id }) => BigInt(id) > position)
    .sort((one, other) => Number(BigInt(one.id) - BigInt(other.id)))
  // Only the waiting jobs come in the order of their ids.
  if (Math.max(running.length, delayed.length) === lengthMax)
    return { jobs, handled, cutAfter: position }
  const isCut = backlog.waiting.length === lengthMax || cursor.isWaitingPartial
  const cutAfter = isCut ? BigInt(backlog.waiting.at(-1)?.id ?? position) : undefined
  return { jobs, handled, cutAfter }
}
