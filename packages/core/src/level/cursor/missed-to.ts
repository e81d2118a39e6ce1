/** Which loss concerns the reader of a plain cursor; see missed-events.ts in the contract. */
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import { HashedQuery } from '../../contract/cursor/hashed-query.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'

/**
 * The id of the last event that a trim has taken from this reader, unless the position has reached it. The trim has
 * used the stored queries, so it tells nothing about a reader with another one.
 */
export function missedTo(
  record: Pick<CursorRecord, 'id' | 'missedTo' | 'queries'>,
  match: CheckedQuery | undefined,
): bigint | undefined {
  if (record.missedTo === undefined || record.missedTo <= record.id) return undefined
  if (match === undefined) return record.missedTo
  const own = HashedQuery.of(match)
  return record.queries?.some(({ text }) => text === own.text) ? record.missedTo : undefined
}
