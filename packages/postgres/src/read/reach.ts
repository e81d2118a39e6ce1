/**
 * Tells a live read with an end time whether it can end. The log's reach is its last visible id, and a time before which no
 * further event can arrive.
 */
import type { LogReach } from '@goethe/core/internal/read'
import type { Database } from '../database/database.js'

/**
 * An append reads the clock while it holds the log's lock. So this statement outlasts all appends with an earlier time.
 * It needs no right to write. A replica cannot wait for its primary.
 */
const timeAfterAppends = `select case when not pg_is_in_recovery() then goethe.now($1)::text end as time
  from pg_advisory_xact_lock('goethe.log'::regclass::oid::int, 0)`

export async function findReach(database: Database): Promise<LogReach> {
  const [row] = await database.read(timeAfterAppends, [database.textOf({})])
  const { mark, lastId } = await database.askCurrent(undefined, 'news')
  const time = mark === lastId ? row!['time'] : null
  return { lastId: BigInt(mark), time: time ? BigInt(time) : undefined }
}
