import type { TrimResult } from '../../../contract/api/topic-api.js'
import { followsSource, letterTopicOf } from '../../../contract/consumer/letter-topic.js'
import { lastOldLetter } from '../../../contract/removal/old-letters.js'
import type { RemovalContext } from './trim-queue.js'
import { trimTopic } from './trim.js'

/** Removes the default dead letters of `source` that are older than a time, and then the dead letters of those. */
export async function trimLetters(
  context: RemovalContext,
  source: string,
  time: bigint,
  onTrim: (topic: string, result: TrimResult) => void,
): Promise<void> {
  const { states } = context
  const topic = letterTopicOf(source)
  const { record } = await states.load(topic)
  if (record === undefined) return
  if (!followsSource(record.retention, (await states.load(source)).record?.retention)) return
  const last = await lastOldLetter(context.readUpToDamage(topic, undefined, 0n), source, time)
  if (last !== undefined) onTrim(topic, await trimTopic(context, topic, last.id, 'edit', true))
  await trimLetters(context, topic, time, onTrim)
}
