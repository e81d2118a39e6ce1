/** Finds the first event of a topic that a consumer holds against trims and retention. */
import { boundedHoldMs } from '@goethe/core/internal'
import type { Cursor, EventReference } from '../server/answers.js'
import { cursorsMax, cursorsPathOf, loadCursors } from '../server/cursors.js'
import { replayConsumer } from '../server/dead-letter.js'
import type { RequestOptions } from '../server/request.js'
import { maySeeCursors } from '../server/rights.js'
import { loadUnfinishedJobs } from '../server/unfinished-jobs.js'

interface FoundHold {
  readonly hold: { readonly consumer: string; readonly sequence: number } | undefined
  /** False if an earlier event may be held too. The log then removes fewer events, but never more. */
  readonly isCertain: boolean
}

interface Search {
  /** Only a hold before this sequence counts. */
  readonly end: number
  /** A bounded hold keeps no event before this sequence. */
  readonly forcedEnd?: number | undefined
  /** The time of the log. */
  readonly now: bigint
}

export async function findHold(
  topic: string,
  { end, forcedEnd = 0, now }: Search,
  options: RequestOptions,
): Promise<FoundHold> {
  const { cursors } = await loadCursors(cursorsPathOf({ topic }), options)
  let isCertain =
    // The list lacks the cursors that also read topics of others.
    maySeeCursors('*') &&
    cursors.length < cursorsMax &&
    // Any consumer holds the dead letters that it has got back.
    !cursors.some(({ consumer }) => consumer === replayConsumer)
  const expiredId = now - BigInt(boundedHoldMs) * 1_000_000n
  const holds = ({ hold }: Cursor, job: EventReference): boolean =>
    job.topic === topic && (hold || (BigInt(job.id) > expiredId && job.sequence >= forcedEnd))
  let hold: FoundHold['hold']
  for (const cursor of holdersAmong(cursors)) {
    const before = hold?.sequence ?? end
    if (cursor.topic === topic && cursor.sequence + 1 >= before) continue
    const { jobs, cutAfter } = await loadUnfinishedJobs(cursor, options)
    const job = jobs.find((one) => holds(cursor, one))
    if (cutAfter !== undefined && (job === undefined || BigInt(job.id) > cutAfter))
      isCertain = false
    if (job && job.sequence < before) hold = { consumer: cursor.consumer, sequence: job.sequence }
  }
  return { hold, isCertain }
}

/** Each one costs a request. The oldest position comes first, because its hold makes most others irrelevant. */
function holdersAmong(cursors: readonly Cursor[]): Cursor[] {
  return cursors
    .filter(({ hold, boundedHold, lag }) => (hold || boundedHold) && lag > 0)
    .sort((one, other) => Number(BigInt(one.id) - BigInt(other.id)))
}
