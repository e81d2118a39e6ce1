/** Computes which dead letters a trim takes along, so that the command can announce them. */
import { type EventLogApi, type PositionInput, isGoetheError, systemClock } from '@goethe/core'
import {
  exactTime,
  followsSource,
  isTimePosition,
  lastOldLetter,
  letterTopicOf,
} from '@goethe/core/internal'
import { type Removal, removalBefore } from './removal.js'

export interface LetterRemoval {
  readonly topic: string
  /** Undefined if the caller may not read the topic. */
  readonly removal: Removal | undefined
}

/** Lists the dead-letter topics from which a trim of `source` removes events, or may do so. */
export async function letterRemovals(
  log: EventLogApi,
  source: string,
  before: PositionInput,
): Promise<LetterRemoval[]> {
  if (!isTimePosition(before)) return []
  const topic = letterTopicOf(source)
  try {
    const { retention } = await log.describe(topic)
    if (!followsSource(retention, (await log.describe(source)).retention)) return []
    const time = exactTime('before', before as Date | string, systemClock())
    const last = await lastOldLetter(log.read(topic), source, time)
    const removal = last && (await removalBefore(log, topic, last.sequence + 1))
    const further = await letterRemovals(log, topic, before)
    // Few dead letters have dead letters, so a mere possibility of those is no news.
    const known = further.filter((one) => one.removal !== undefined)
    return removal?.count ? [{ topic, removal }, ...known] : known
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return []
    if (isGoetheError(error, 'GOETHE_FORBIDDEN')) return [{ topic, removal: undefined }]
    throw error
  }
}
