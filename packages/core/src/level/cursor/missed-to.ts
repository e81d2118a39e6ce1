/**
 * A trim that removes events which a cursor has not handled stores the last of their ids in its record, as `missedTo`.
 * This decides whether that loss concerns a reader with a given query. See missed-events.ts in the contract.
 */
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import { HashedQuery } from '../../contract/cursor/hashed-query.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { hasHadWorkers } from './held-queries.js'

/** The id of the last event that a trim has taken from this reader, unless the position has reached it. */
export function missedTo(
  record: Pick<CursorRecord, 'id' | 'missedTo' | 'queries'>,
  match: CheckedQuery | undefined,
): bigint | undefined {
  const { missedTo: id = 0n, queries = [] } = record
  if (id <= record.id) return undefined
  if (match === undefined) return id
  // The trim has used the stored queries. A call without a query stores none, and a consumer's outlast its workers.
  const concernsReader = hasHadWorkers(record)
    ? queries.some(({ text }) => text === HashedQuery.of(match).text)
    : queries.length > 0 && queries.every(({ text }) => text !== '')
  return concernsReader ? id : undefined
}
