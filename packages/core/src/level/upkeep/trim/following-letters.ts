/** Release 0.14 has copied the retention of a topic to its letters. Such a copy only says that they follow it, as the mark does. */
import { isLetterTopic, sourceOf } from '../../../contract/arguments/letter-names.js'
import {
  followingMark,
  followsSource,
  letterTopicOf,
} from '../../../contract/consumer/letter-topic.js'
import { isGoetheError } from '../../../contract/errors.js'
import { originOf } from '../../../contract/format/dead-letter-origin.js'
import { isSameRetention } from '../../../contract/format/topic-record.js'
import type { TrimContext } from '../trim-context.js'
import { retentionOf, storeRetention } from './retention.js'

const mark = { count: followingMark }

/** Call this before the retention of `source` changes, because a copy would then look like a retention of its own. */
export async function markFollowingLetters(context: TrimContext, source: string): Promise<void> {
  const letters = letterTopicOf(source)
  const { record } = await context.states.load(letters)
  if (record === undefined) return
  await markFollowingLetters(context, letters)
  const { retention } = record
  if (isSameRetention(retention, mark)) return
  if (followsSource(retention, await retentionOf(context, source)))
    await storeRetention(context, letters, mark)
}

/** True for a topic in which only the expiry of letters removes events, whatever its retention says. */
export async function isFollowing(context: TrimContext, topic: string): Promise<boolean> {
  if (!isLetterTopic(topic)) return false
  const own = await retentionOf(context, topic)
  if (own?.count !== undefined) return own.count === followingMark
  return followsSource(own, await retentionOf(context, await findSource(context, topic)))
}

/** The name of the topic may have a hash for the end of its source's, so its first letter tells. */
async function findSource(context: TrimContext, letters: string): Promise<string> {
  try {
    for await (const event of context.readUpToDamage(letters, undefined, 0n)) {
      const source = originOf(event)?.topic
      if (source !== undefined && letterTopicOf(source) === letters) return source
      break
    }
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  return sourceOf(letters)
}
