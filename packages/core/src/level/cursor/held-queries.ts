/**
 * The queries that a cursor stores for a new owner. They tell which events it holds against trims, and which wait for
 * it. They are stored as hashes, and the empty text stands for all events.
 */
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import { isInterruptedQuery } from '../../contract/format/cursor-queries.js'
import { type CursorRecord, holdNumberOf } from '../../contract/format/cursor-record.js'
import { absentQueriesMax } from '../../contract/limits.js'
import { HashedQuery } from '../../contract/cursor/hashed-query.js'
import { QueryStarts } from '../../contract/cursor/query-starts.js'

/**
 * The queries to store when a reader with the query `match` takes the cursor over. A consumer may have left unfinished
 * work beyond the position, as ranges of ids (spans). Only its queries tell which events those have. So they stay, and
 * the new owner's query applies only behind the spans.
 */
export function heldQueries(
  record: CursorRecord,
  match: CheckedQuery | undefined,
): CursorRecord['queries'] {
  const { id, ahead, queries } = record
  const ofOwner = HashedQuery.of(match)
  const stored = { text: ofOwner.text, waitMs: 0 }
  if (ahead === undefined && hasDeliveries(record)) {
    // Without its queries, the consumer would pass over its retries. The query for all events bounds the list.
    if (queries === undefined || queries.some(({ text }) => text === ofOwner.text || text === ''))
      return queries
    return [...queries, queries.length < absentQueriesMax ? stored : { text: '', waitMs: 0 }]
  }
  const aheadId = ahead?.spans.at(-1)?.to
  if (aheadId === undefined || queries === undefined) return match && [stored]
  const starts = new QueryStarts()
  const kept = starts.restore(queries).filter(({ text, waitMs }) => {
    const query = new HashedQuery(text)
    const isNeeded = waitMs > 0 || starts.applies(query, aheadId)
    if (!isNeeded) starts.delete(query)
    return isNeeded
  })
  if (!kept.some(({ text }) => text === ofOwner.text)) {
    kept.push(stored)
    starts.set(ofOwner, aheadId)
  }
  starts.addTo(kept, id)
  return kept
}

/** Only workers store queries that wait. */
export function hasHadWorkers({ queries = [] }: Pick<CursorRecord, 'queries'>): boolean {
  return queries.some(({ waitMs }) => waitMs > 0)
}

/** True for a consumer whose workers have neither set nor released a hold, such as those of release 0.13. */
export function hasUndecidedHold(record: CursorRecord): boolean {
  return holdNumberOf(record) === 0 && hasHadWorkers(record)
}

/** Whether a consumer of one topic has delivered events that are not settled. */
function hasDeliveries({ sequence, deliveredTo, attempts, queries = [] }: CursorRecord): boolean {
  return deliveredTo > sequence || attempts.size > 0 || queries.some(isInterruptedQuery)
}
