/** Names the holds that nobody moves, such as that of a consumer's former name. They let their topics grow for ever. */
import { holdOfProjection } from '../cursor/place-markers.js'
import type { BasicLogApi } from '../api/api.js'
import type { CursorDescription } from '../api/cursor-api.js'
import { checkCursorTopics, describeTopics } from '../arguments/cursor-topics.js'
import { isGoetheError } from '../errors.js'
import { listPageDefault } from '../limits.js'
import { isNewHold } from './new-holds.js'
import { excuse, isExcused, isSilenced, warn } from '../warnings/warn.js'

export type HoldingLog = Pick<BasicLogApi, 'cursors' | 'describeConsumer' | 'projections'> & {
  readonly id?: string
}

const dayNs = 86_400_000_000_000n

/** A consumer that runs once a week must cause no warning. */
const unmovedDays = 8n

/** Retention looks for such holds once a day, in at most so many topics. */
export const heldTopicsMax = 100

export function isSameDay(one: bigint, other: bigint): boolean {
  return one / dayNs === other / dayNs
}

/** Only an event before this id can have waited long enough. */
export function longHeldBefore(now: bigint): bigint {
  return now - unmovedDays * dayNs
}

/**
 * Says that this process moves a hold, until the returned function is called. Heartbeats cannot show that in a test
 * which turns the log's clock by days. A client has no id of its log, so its excuse counts for every log.
 */
export function excuseHold(log: HoldingLog, topics: string, consumer: string): () => void {
  return excuse('GOETHE_OLD_HOLD', subjectOf(log.id, topics, consumer))
}

/** Call it when a hold has stopped the cleanup of a topic. */
export async function warnOfUnmovedHolds(
  log: HoldingLog,
  topic: string,
  now: bigint,
): Promise<void> {
  if (isSilenced('GOETHE_OLD_HOLD')) return
  const before = new Date(Number(longHeldBefore(now) / 1_000_000n))
  try {
    for (const cursor of await log.cursors({ topic, limit: listPageDefault })) {
      const { topic: topics, consumer, updatedAt } = cursor
      // This log has set the hold only recently, which the stored cursor cannot tell.
      if (isNewHold(log, topics, consumer, longHeldBefore(now))) continue
      if (!standsStill(cursor, before) || (await hasWorker(log, cursor))) continue
      // A cursor has no time before its first position.
      const moved = updatedAt.getTime() === 0 ? 'ever moved it' : `moved it for ${unmovedDays} days`
      warn(
        'GOETHE_OLD_HOLD',
        `Cursor '${consumer}' of ${describeTopics(topics)} has a hold, but no worker has ${moved}, ` +
          `so topic '${topic}' keeps its old events. Start its worker. If you have renamed or removed that ` +
          `consumer, call log.cursor('${topics}', '${consumer}').delete()`,
        { scope: log, subject: `${topics}:${consumer}` },
      )
    }
  } catch (error) {
    // The cleanup must go on, although its caller may lack permission to see a cursor.
    if (!isGoetheError(error)) throw error
  }
}

function standsStill(cursor: CursorDescription, before: Date): boolean {
  const { hold, paused, updatedAt, oldestWaitingAt = before } = cursor
  return hold && !paused && updatedAt < before && oldestWaitingAt < before
}

async function hasWorker(
  log: HoldingLog,
  { topic, consumer }: CursorDescription,
): Promise<boolean> {
  const subjects = [log.id, undefined].map((id) => subjectOf(id, topic, consumer))
  if (subjects.some((subject) => isExcused('GOETHE_OLD_HOLD', subject))) return true
  if ((await log.describeConsumer(topic, consumer)).instances > 0) return true
  if (!consumer.startsWith(holdOfProjection(''))) return false
  return (await log.projections()).some(
    ({ name, topics, isRunning }) =>
      isRunning && holdOfProjection(name) === consumer && checkCursorTopics(topics).name === topic,
  )
}

function subjectOf(logId: string | undefined, topics: string, consumer: string): string {
  return JSON.stringify([logId, topics, consumer])
}
