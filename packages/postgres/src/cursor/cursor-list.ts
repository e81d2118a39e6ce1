/** Lists cursors, as `EventLogApi.cursors` does. */
import {
  type CursorDescription,
  type CursorsOptions,
  type TopicSelector,
  checkCursors,
  dateOf,
  onlyMarksPlace,
  withJson,
} from '@goethe/core/engine'
import type { Database } from '../database/database.js'

/** What the caller of a server may see, and the name that it asks for; see `list_cursors` in cursor-reports.sql. */
interface Visible {
  readonly consumer?: string | undefined
  readonly prefix?: string | undefined
  readonly among?: readonly TopicSelector[] | undefined
}

type Queue = Pick<CursorDescription, 'consumer' | 'hold' | 'waiting' | 'isWaitingPartial'> & {
  oldestWaitingAt?: unknown
}

/** The database counts the events after each cursor as waiting, even if no worker will get them. */
function withoutFalseQueue<Listed extends Queue>(cursor: Listed): Listed {
  if (cursor.waiting === undefined || !onlyMarksPlace(cursor)) return cursor
  const marker = { ...cursor, waiting: 0 }
  delete marker.isWaitingPartial
  delete marker.oldestWaitingAt
  return marker
}

export async function listCursors(
  database: Database,
  { consumer: wanted, prefix, among, ...options }: CursorsOptions & Visible = {},
): Promise<CursorDescription[]> {
  const { topic, after, limit } = checkCursors(options)
  const request = {
    topic,
    consumer: wanted,
    after: after && `${after.topic}:${after.consumer}`,
    limit,
    prefix,
    among,
  }
  const all = await database.askCurrent(undefined, 'list_cursors', request)
  // Version 1 of the schema ignores the name.
  const listed = all.filter(({ consumer }) => consumer === (wanted ?? consumer))
  return listed
    .map(withoutFalseQueue)
    .map(
      ({
        topic: topics,
        consumer,
        id,
        sequence,
        updatedAt,
        oldestWaitingAt,
        lastLostAt,
        ...counts
      }) =>
        withJson({
          topic: topics,
          consumer,
          id: BigInt(id),
          sequence,
          updatedAt: dateOf(BigInt(updatedAt)),
          ...counts,
          ...(oldestWaitingAt && { oldestWaitingAt: dateOf(BigInt(oldestWaitingAt)) }),
          ...(lastLostAt && { lastLostAt: dateOf(BigInt(lastLostAt)) }),
        }),
    )
}
