/** Only a comparison of two retentions tells whether the events without `isDefault` follow their topic. A mark preserves its result. */
import {
  followingMark,
  followsSource,
  letterTopicOf,
} from '../../../contract/consumer/letter-topic.js'
import { originOf } from '../../../contract/format/dead-letter-origin.js'
import { isSameRetention } from '../../../contract/format/topic-record.js'
import type { TrimContext } from '../trim-context.js'
import { retentionOf, storeRetention } from './retention.js'

const mark = { count: followingMark }

/** Call this before the retention of `source` changes. The mark replaces a retention that release 0.14 has copied. */
export async function markFollowingLetters(context: TrimContext, source: string): Promise<void> {
  const letters = letterTopicOf(source)
  const { record } = await context.states.load(letters)
  if (record === undefined) return
  await markFollowingLetters(context, letters)
  const { retention } = record
  if (!followsSource(retention, await retentionOf(context, source))) return
  const first = context.readUpToDamage(letters, undefined, 0n)[Symbol.asyncIterator]()
  const { value } = await first.next().finally(() => first.return?.())
  const needsMark = value === undefined ? retention !== null : originOf(value)?.isDefault !== true
  if (needsMark && !isSameRetention(retention, mark)) await storeRetention(context, letters, mark)
}
