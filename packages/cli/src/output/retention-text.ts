import type { Retention } from '@goethe/core'
import { isLetterTopic } from '@goethe/core/internal/arguments'
import { withoutMark } from '@goethe/core/internal/consumer'
import { durationInWords, formatCount, formatSize } from '@goethe/core/internal/text'

/** Describes what a topic keeps, as the end of a sentence. Pass the `topic` if the retention comes from its description. */
export function retentionText(stored: Retention | null, topic = ''): string {
  if (stored === null && isLetterTopic(topic))
    return 'keeps dead letters at least as long as their originals'
  const retention = withoutMark(stored)
  if (retention === null) return 'keeps everything'
  const { ageMs, bytes, count } = retention
  const bounds = [
    ageMs === undefined ? undefined : `of the last ${durationInWords(ageMs)}`,
    bytes === undefined ? undefined : `within the newest ${formatSize(bytes)}`,
    count === undefined ? undefined : `among the newest ${formatCount(count)}`,
  ].filter((bound) => bound !== undefined)
  return `keeps events ${bounds.join(' and ')}`
}
