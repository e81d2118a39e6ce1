/** Finds the dead letters that a trim by time takes along. */
import { followsSource, letterTopicOf } from '@goethe/core/internal'
import type { TopicDescription } from '../server/answers.js'
import { originOf } from '../server/dead-letter.js'
import { describeTopic } from '../server/describe-topic.js'
import { firstEvent } from '../server/first-event.js'
import type { RequestOptions } from '../server/request.js'
import { may } from '../server/rights.js'
import { type Removal, removalOf, sequenceOfTime } from './removal.js'

/** Has a removal for each readable dead-letter topic that loses events. Dead letters can have dead letters too. */
export async function previewLetters(
  source: TopicDescription,
  { time, now }: { time: bigint; now: bigint },
  options: RequestOptions,
): Promise<Removal[]> {
  const topic = letterTopicOf(source.topic)
  const letters = may('read', topic) ? await describeTopic(topic, options) : undefined
  if (letters === undefined || !followsSource(letters.retention, source.retention)) return []
  const [first, end, further] = await Promise.all([
    firstEvent({ topic }, options),
    sequenceOfTime(topic, time, options),
    previewLetters(letters, { time, now }, options),
  ])
  if (first === undefined || originOf(first)?.topic !== source.topic) return further
  // The trim ends before any event that is no dead letter of the source, and only a read of all could find one.
  const removal = await removalOf(letters, { end, now, bound: 'up to' }, options)
  return removal.count > 0 ? [removal, ...further] : further
}
