/** Waits until a lagging replica of PostgreSQL has an append. */
import { type Clock, GoetheError, systemClock } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import { abortedError, elapsedMsOf } from '@goethe/core/internal/basics'
import { doubledMs } from '@goethe/core/internal/support'
import type { LogHistory } from './log-history.js'

/** A request may be waiting. This is also the default deadline of a call. */
const waitMsMax = 30_000

const firstPauseMs = 5
const pauseMsMax = 250

/**
 * Resolves with false at once if the log is no replica. Rejects with GOETHE_UNAVAILABLE if the event does not arrive in time.
 * It pauses in real time, because no clock of a test moves the database.
 */
export async function awaitReplica(
  history: LogHistory,
  id: bigint,
  clock: Clock,
  signal: AbortSignal,
): Promise<boolean> {
  let lastId = await history.lastIdOfReplica()
  if (lastId === undefined) return false
  const realClock = systemClock()
  const deadlines = [clock, realClock]
    .map(elapsedMsOf)
    .map((elapsedMs) => ({ elapsedMs, endMs: elapsedMs() + waitMsMax }))
  // A replica that is promoted meanwhile may never get the event.
  for (let looks = 0; lastId < id; looks++) {
    if (deadlines.some(({ elapsedMs, endMs }) => elapsedMs() >= endMs)) throw lateError(id, lastId)
    await pause(realClock, doubledMs(looks, firstPauseMs, pauseMsMax), signal)
    if (signal.aborted) throw abortedError(signal)
    lastId = await history.endId()
  }
  return true
}

function lateError(id: bigint, lastId: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `The projection reads a replica of PostgreSQL, which has not received event ${id} within ${waitMsMax} ms and ends ` +
      `at ${lastId}. Check the replication, or give the projection the log of the primary`,
  )
}
