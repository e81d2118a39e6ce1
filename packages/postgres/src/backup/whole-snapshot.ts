/**
 * The snapshot of an export must have no pending event; see pending.sql. Otherwise the export would lack a committed
 * event, and could still have the acknowledgement of the job that has appended it.
 */
import { type AbortSignalLike, unlessAborted } from '@goethe/core/internal/api'
import { GoetheError, abortedError, isGoetheError } from '@goethe/core/internal/basics'
import type { LogContext } from '../context.js'
import type { Snapshot } from '../database/snapshot.js'

/** A busy log has no pending event only for a moment after each assignment of ids, and during its short pauses. */
const pauseMs = 5

/**
 * Assigns ids to the pending events until a snapshot has none. A process that may only read waits until another one has done
 * that. It never needs two connections at once, because the pool may have only one.
 */
export async function wholeSnapshot(
  { database, lifecycle }: LogContext,
  signal: AbortSignalLike | undefined,
): Promise<Snapshot> {
  const endMs = performance.now() + database.deadlineMs
  let refusal: GoetheError | undefined
  const assertWanted = (): void => {
    lifecycle.assertOpen()
    if (signal?.aborted) throw abortedError(signal)
  }
  for (;;) {
    const snapshot = await unlessGivenUp(database.snapshot(assertWanted), signal)
    // After a partial restore, no process can assign the ids, and an export must still save the rest.
    if (isGoetheError(refusal, 'GOETHE_INVALID_STORE')) return snapshot
    if (await keepIfWhole(snapshot)) return snapshot
    if (performance.now() >= endMs) throw neverWhole(refusal)
    if (refusal === undefined) refusal = await database.idAssignment.tryToRun()
    else await database.pause(pauseMs)
  }
}

/** A signal ends the wait for a connection. The snapshot then ends as soon as it has begun. */
async function unlessGivenUp(
  asked: Promise<Snapshot>,
  signal: AbortSignalLike | undefined,
): Promise<Snapshot> {
  if (signal === undefined) return await asked
  try {
    return await unlessAborted(asked, signal)
  } catch (error) {
    asked.then((late) => late.end()).catch(() => undefined)
    throw error
  }
}

/** Ends the snapshot unless it resolves to true. */
async function keepIfWhole(snapshot: Snapshot): Promise<boolean> {
  let isWhole = false
  try {
    const [row] = await snapshot.read('select goethe.has_pending()::text as pending', [])
    return (isWhole = row!['pending'] === 'false')
  } finally {
    if (!isWhole) await snapshot.end()
  }
}

function neverWhole(refusal: GoetheError | undefined): GoetheError {
  const advice =
    refusal === undefined
      ? 'New ones came faster than this process could give them ids'
      : 'This process cannot give them ids, so a process that may append must open the log'
  const message =
    `The export would lack committed events that have no ids yet. ${advice}. ` +
    'A busy log makes room for an export every 10 seconds, so export again with a longer deadlineMs than that'
  return new GoetheError('GOETHE_UNAVAILABLE', message, { cause: refusal })
}
