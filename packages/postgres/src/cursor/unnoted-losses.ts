/**
 * Finds the events that trims have taken from a plain cursor on version 6 of the schema, where a trim does not note that.
 *
 * That version knows the last removal of each topic, whose number follows the clock. A trim has overtaken the cursor if it
 * came after the last commit or move, and has removed an event behind the position. A commit may also come from a batch
 * that was fetched before the trim. So a reader that still owns the cursor counts all trims since its last read began.
 * Nothing tells whether the removed events would have matched a query.
 */
import type { Database } from '../database/database.js'
import type { CursorName } from '../operations/fields.js'

/** The beginning of a read, or a move. */
export interface LastBegin {
  readonly session: number
  readonly lastRemoval: string
}

export interface UnnotedLoss {
  /** The id of the last lost event, or 0n. */
  readonly missedTo: bigint
  /** The number of the log's last removal. */
  readonly lastRemoval: string
}

export async function unnotedLoss(
  database: Database,
  name: CursorName,
  last: LastBegin | undefined,
): Promise<UnnotedLoss> {
  // While the clock stands still, each removal adds a nanosecond. The margin keeps these before a move that follows them.
  const [row] = await database.read(
    `select coalesce(max(r.removed_id), 0)::text as missed,
        (select coalesce(max(number), 0) from goethe.removals)::text as last
      from goethe.cursor_of($1) c, goethe.removals r
      where r.number > case when c.session = $2 then $3 else c.updated_at + 999999 end
        and r.number <> r.redaction and not r.is_deleted and r.removed_id > c.read_id
        and c.updated_at > 0 and c.team is null and c.consumer <> 'dead-letter-replay'
        and goethe.reads(c.topics, r.topic)
        and (goethe.list_in(c.topics) is not null or r.topic !~ '(^|/)dead-letters$')`,
    [database.textOf(name), last?.session ?? null, last?.lastRemoval ?? null],
  )
  return { missedTo: BigInt(row!['missed']!), lastRemoval: row!['last']! }
}
