/** The queries that a cursor with `hold` stores for a new owner. */
import type { CheckedQuery } from '../arguments/event-query.js'
import type { CursorRecord } from '../format/cursor-record.js'
import { HashedQuery } from './hashed-query.js'
import { QueryStarts } from './query-starts.js'

/** Only a consumer's queries tell which events its spans have. So they stay, and the owner's begins behind the spans. */
export function heldQueries(
  { id, ahead, queries }: CursorRecord,
  match: CheckedQuery | undefined,
): CursorRecord['queries'] {
  const own = HashedQuery.of(match)
  const stored = { text: own.text, waitMs: 0 }
  const aheadId = ahead?.spans.at(-1)?.to
  if (aheadId === undefined || queries === undefined) return match && [stored]
  const starts = new QueryStarts()
  const kept = starts.restore(queries).filter(({ text }) => {
    const query = new HashedQuery(text)
    const isNeeded = starts.applies(query, aheadId)
    if (!isNeeded) starts.delete(query)
    return isNeeded
  })
  if (!kept.some(({ text }) => text === own.text)) {
    kept.push(stored)
    starts.set(own, aheadId)
  }
  starts.addTo(kept, id)
  return kept
}
