import type { ReadOptions, ReadTopics } from '@goethe/core'
import type { ServedLog } from './served-log.js'

/** Call it after the read of a cursor's page, to save its client that question. After a failure, the client asks itself. */
export async function hasMissedNothing(
  log: ServedLog,
  topics: ReadTopics,
  consumer: string,
  match: ReadOptions['match'],
): Promise<boolean> {
  try {
    return (await log.cursor(topics, consumer, { match }).missedTo()) === 0n
  } catch {
    return false
  }
}
