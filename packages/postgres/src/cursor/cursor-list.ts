/** Lists cursors, as `EventLogApi.cursors` does. */
import {
  type CursorDescription,
  type CursorsOptions,
  checkCursors,
  dateOf,
  withJson,
} from '@goethe/core/engine'
import type { Database } from '../database/database.js'

type Listed = Omit<CursorDescription, 'id' | 'updatedAt'> & { id: string; updatedAt: string }

export async function listCursors(
  database: Database,
  options: CursorsOptions = {},
): Promise<CursorDescription[]> {
  const { topic, after, limit } = checkCursors(options)
  const request = { topic, after: after && `${after.topic}:${after.consumer}`, limit }
  const listed = await database.ask<Listed[]>('list_cursors', request)
  return listed.map(({ topic: topics, consumer, id, sequence, updatedAt, ...counts }) =>
    withJson({
      topic: topics,
      consumer,
      id: BigInt(id),
      sequence,
      updatedAt: dateOf(BigInt(updatedAt)),
      ...counts,
    }),
  )
}
