/** Counts the dead letters that may go with a trim, so that the command can announce them. */
import { type EventLogApi, isGoetheError } from '@goethe/core'
import { followsSource, letterTopicOf, originOf } from '@goethe/core/internal'
import type { Removal } from './removal.js'

/** The letters at the start of `SOURCE/dead-letters` whose originals are gone after the removal. Open ones may stay. */
export async function countDueLetters(
  log: EventLogApi,
  source: string,
  { left }: Removal,
): Promise<number> {
  const topic = letterTopicOf(source)
  try {
    const [{ retention }, own] = await Promise.all([log.describe(topic), log.describe(source)])
    if (retention !== null && !followsSource(retention, own.retention)) return 0
    const goneThrough = own.last.sequence - left
    let count = 0
    for await (const letter of log.read(topic)) {
      const origin = originOf(letter)
      if (origin?.topic !== source || origin.sequence > goneThrough) break
      count++
    }
    return count
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return 0
    throw error
  }
}
