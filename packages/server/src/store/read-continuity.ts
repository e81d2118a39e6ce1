/**
 * A writer that is cut off from its bucket stores events beside its successor. A reader that has seen them would
 * continue after their ids, and skip the successor's earlier events. So a read tells its client the point of the
 * events that it sends, and the client passes the last point when it continues.
 */
import { type Clock, GoetheError, type ReadOptions, type ReadTopics } from '@goethe/core'
import { pointOfText } from '@goethe/core/internal'
import type { Config } from '../config/config.js'
import type { ServedLog } from './served-log.js'

interface Server {
  readonly config: Config
  readonly clock: Clock
}

interface ContinuedRead {
  readonly topics: ReadTopics
  readonly options: ReadOptions
  /** What the client got with its last events; undefined for a new read. */
  readonly point: string | undefined
}

/** Both methods reject with GOETHE_DIVERGED if the read would skip events. */
export interface Continuity {
  /** Call it before the read begins. */
  check(): Promise<void>
  /** Call it before events are sent, with the last of their ids. */
  pointOf(id: bigint): Promise<string>
}

/** Undefined unless another writer can replace this log's. A cluster never takes back what a reader has seen. */
export function continuityOf(
  log: ServedLog,
  { config, clock }: Server,
  read: ContinuedRead,
): Continuity | undefined {
  if (config.bucket?.url === undefined || config.cluster.mode !== 'none') return undefined
  if (read.options.reverse === true) return undefined
  let { point } = read
  const check = async (): Promise<void> => {
    if (point === undefined || !(await wouldSkip(log, clock, read, point))) return
    throw new GoetheError(
      'GOETHE_DIVERGED',
      'This read got events from a replaced writer of the bucket, and would now skip events of its successor. ' +
        'Discard what you built from it, and read again from the start',
    )
  }
  const pointOf = async (at: bigint): Promise<string> => {
    // A replica that was behind can tell only now.
    await check()
    point = undefined
    return (await log.history({ at })).point
  }
  return { check, pointOf }
}

async function wouldSkip(
  log: ServedLog,
  clock: Clock,
  { topics, options: { from, match, signal } }: ContinuedRead,
  point: string,
): Promise<boolean> {
  if ((await log.history({ includes: point })).includes !== false) return false
  const { lastId, span, name } = pointOfText(point)!
  // The connection may have broken within the events of the point.
  const seenId = typeof from === 'bigint' && from > 0n && from <= lastId ? from - 1n : lastId
  // The clock of the former writer was ahead, so the next events get earlier ids.
  if (seenId > clock.now() && seenId > log.status().lastId) return true
  const [passed] = await log
    .read(topics, { match, signal, from: seenId, reverse: true, limit: 1 })
    .toArray()
  const own = passed && pointOfText((await log.history({ at: passed.id })).point)
  return own !== undefined && own.span >= span && own.name !== name
}
