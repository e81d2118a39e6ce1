/**
 * A writer that is cut off from its bucket stores events beside its successor. A reader that has seen them would
 * continue after their ids, and skip the successor's earlier events. So a stream tells its client the point of the
 * events that it sends, and the client passes the last point when it continues.
 */
import { type Clock, GoetheError, type ReadOptions, type ReadTopics } from '@goethe/core'
import { pointOfText } from '@goethe/core/internal'
import type { Config } from '../config/config.js'
import type { ServedLog } from './served-log.js'

/** Returns the point of the event with this id. */
export type PointOf = (id: bigint) => Promise<string>

/** Undefined unless another writer can replace this log's. A cluster never takes back what a reader has seen. */
export function pointsOf(log: ServedLog, { bucket, cluster }: Config): PointOf | undefined {
  if (bucket?.url === undefined || cluster.mode !== 'none') return undefined
  return async (at) => (await log.history({ at })).point
}

/** Rejects with GOETHE_DIVERGED if a read that continues after the point would skip events. */
export async function checkContinuity(
  log: ServedLog,
  clock: Clock,
  topics: ReadTopics,
  { match, signal }: ReadOptions,
  point: string,
): Promise<void> {
  if ((await log.history({ includes: point })).includes !== false) return
  const { lastId, span, name } = pointOfText(point)!
  const [passed] = await log
    .read(topics, { match, signal, from: lastId, reverse: true, limit: 1 })
    .toArray()
  const own = passed && pointOfText((await log.history({ at: passed.id })).point)
  const skipsStored = own !== undefined && own.span >= span && own.name !== name
  // The clock of the former writer was ahead.
  const skipsFuture = lastId > clock.now() && lastId > log.status().lastId
  if (!skipsStored && !skipsFuture) return
  throw new GoetheError(
    'GOETHE_DIVERGED',
    'This read got events from a replaced writer of the bucket, and would now skip events of its successor. ' +
      'Discard what you built from it, and read again from the start',
  )
}
