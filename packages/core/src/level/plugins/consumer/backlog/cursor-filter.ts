/**
 * Tells from the record of a cursor which events of its topics it gets. A redacted event is a removed job, and does not
 * count.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { CheckedTopics } from '../../../../contract/arguments/position.js'
import { HashedQuery, hashedLabels } from '../../../../contract/cursor/hashed-query.js'
import { QueryStarts } from '../../../../contract/cursor/query-starts.js'
import { isInterruptedQuery } from '../../../../contract/format/cursor-queries.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { isCopyWithin } from '../../../../contract/format/dead-letter-origin.js'
import { finishedTest } from '../../../../contract/format/inherited-work.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'

interface CursorFilter {
  /** The queries of the cursor's workers. Undefined if one of them matches all events. */
  readonly queries: readonly HashedQuery[] | undefined
  /** True if the cursor gets each event of one topic apart from redacted ones, so that sequences can count them. */
  readonly getsAll: boolean
  gets(event: LogEvent): boolean
}

export function cursorFilterOf(selector: CheckedTopics, record: CursorRecord): CursorFilter {
  const starts = new QueryStarts()
  const queries = presentQueries(starts.restore(record.queries ?? []))
  const wantsAll = queries.length === 0 || queries.some(({ text }) => text === '')
  const isInherited = finishedTest(record.inherited)
  const isWanted = (event: LogEvent): boolean => {
    const labels = hashedLabels(event)
    return queries.some((query) => starts.applies(query, event.id) && query.matches(labels))
  }
  return {
    queries: wantsAll ? undefined : queries,
    getsAll: selector.type === 'topic' && wantsAll && isInherited === undefined,
    gets: (event) =>
      !isRedacted(event.attributes) &&
      !isCopyWithin(selector, event) &&
      isInherited?.(event) !== true &&
      ((wantsAll && queries.length < 2) || isWanted(event)),
  }
}

/**
 * Leaves out the retired queries, which get no new events. A query is retired when its `waitMs`, the time left for its
 * workers to return, is 0. The query of a plain cursor always has 0, so all queries count if none has more.
 */
function presentQueries(stored: NonNullable<CursorRecord['queries']>): HashedQuery[] {
  const all = stored.filter((query) => !isInterruptedQuery(query))
  const present = all.filter(({ waitMs }) => waitMs > 0)
  return (present.length > 0 ? present : all).map(({ text }) => new HashedQuery(text))
}
