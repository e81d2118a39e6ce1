/**
 * A read with `follow` can start at the end of the log, or at a time. The server turns such a start into an id and
 * sends it to the client. A client that reconnects continues from that id, because a second search could skip events.
 */
import type { Clock, ReadOptions, ReadTopics, TimeInput } from '@goethe/core'
import { inTime } from '@goethe/core/internal/api'
import { checkReadTopics, exactTime } from '@goethe/core/internal/arguments'
import { followsFromTime } from '@goethe/core/internal/read'
import { startOfTime } from '@goethe/core/internal/time'
import type { ServedLog } from './served-log.js'

/** A database that takes longer to tell its last id counts as unreachable. */
const confirmMs = 500

/** Whether a read follows the log from a start that depends on where the log ends now. */
export function followsFromMovingStart(options: ReadOptions): boolean {
  return options.follow === true && (options.from === 'end' || followsFromTime(options))
}

/**
 * For a read that follows the log and refuses gaps: where the log ends now. After a reconnect, the client knows from it
 * that a trim of a later event has overtaken the read.
 */
export async function endAtStart(
  log: ServedLog,
  { clock, database }: { readonly clock: Clock; readonly database?: object | undefined },
  { follow, skipTrimmed }: ReadOptions,
): Promise<bigint | undefined> {
  if (follow !== true || skipTrimmed !== false) return undefined
  if (database === undefined) return log.status().lastId
  // Other servers on a database move the end. A live read outlasts an outage, during which the present time will do.
  const confirmed = log.confirm().then(() => log.status().lastId)
  return (await inTime(clock, confirmMs, confirmed).catch(() => undefined)) ?? clock.now()
}

/** For a read that `followsFromMovingStart`: the id after which it begins. */
export async function idBeforeFollower(
  log: ServedLog,
  clock: Clock,
  topics: ReadTopics,
  { from, signal }: ReadOptions,
): Promise<bigint> {
  const { lastId } = log.status()
  if (from === 'end') return lastId
  const time = exactTime('from', from as TimeInput, clock)
  return (await startOfTime(log, checkReadTopics(topics), time, lastId + 1n, { signal })) - 1n
}
