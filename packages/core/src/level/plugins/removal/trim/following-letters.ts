/** Release 0.14 has copied the retention of a topic to its letters. Such a copy only says that they follow it, as the mark does. */
import type { Retention } from '../../../../contract/api/topic-api.js'
import { isLetterTopic, sourceOf } from '../../../../contract/arguments/letter-names.js'
import {
  followingMark,
  followsSource,
  letterTopicOf,
  retentionToStore,
} from '../../../../contract/consumer/letter-topic.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { originOf } from '../../../../contract/format/dead-letter-origin.js'
import { isSameRetention } from '../../../../contract/format/topic-record.js'
import type { TrimContext } from '../trim-context.js'
import { retentionOf, storeRetention } from './retention.js'

const mark = { count: followingMark }

/** Call this before the retention of `source` changes, because a copy would then look like a retention of its own. */
export async function markFollowingLetters(context: TrimContext, source: string): Promise<void> {
  const letters = letterTopicOf(source)
  const retention = await retentionOf(context, letters)
  if (retention === null && (await context.states.load(letters)).record === undefined) return
  await markFollowingLetters(context, letters)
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

/** True if `setRetention` gives dead letters the limits of their topic, so that they follow it. */
export async function wouldFollow(
  context: TrimContext,
  topic: string,
  retention: Retention | null,
): Promise<boolean> {
  if (retention === null || !isLetterTopic(topic)) return false
  return followsSource(retention, await followedLimits(context, topic))
}

/** What the log stores for `setRetention`. */
export async function storedForm(
  context: TrimContext,
  topic: string,
  retention: Retention | null,
): Promise<Retention | null> {
  return (await wouldFollow(context, topic, retention)) ? mark : retentionToStore(topic, retention)
}

/** The limits that dead letters have if they follow their topic. A `count` is meant for finished events. */
export async function followedLimits(
  context: TrimContext,
  letters: string,
): Promise<Retention | null> {
  const { count: _count, ...limits } = await limitsOf(context, await findSource(context, letters))
  return (limits.ageMs ?? limits.bytes) === undefined ? null : limits
}

/** The retention of a topic, or else that of the topic of which it is a part. */
export async function limitsOf(context: TrimContext, topic: string): Promise<Retention> {
  const own = await retentionOf(context, topic)
  if (own !== null && own.count !== followingMark) return own
  return isLetterTopic(topic) ? await limitsOf(context, sourceOf(topic)) : {}
}

/** The name of the topic may have a hash for the end of its source's, so its first letter tells. */
async function findSource(context: TrimContext, letters: string): Promise<string> {
  if ((await context.states.load(letters)).record === undefined) return sourceOf(letters)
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
