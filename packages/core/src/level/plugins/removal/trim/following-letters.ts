/**
 * Decides whether a dead-letter topic *follows* its *source*, the topic whose failed events it has. Its letters then
 * expire with their originals, and not by a retention of their own. A special `count` in its retention, the *mark*,
 * says so. Release 0.14 copied the source's retention to the dead-letter topic instead, and such a copy means the same
 * as the mark.
 */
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
  const retention = await retentionOf(context, topic)
  if (retention?.count !== undefined) return retention.count === followingMark
  return followsSource(retention, await retentionOf(context, await findSource(context, topic)))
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

/** The retention of a topic. A dead-letter topic without one of its own has that of its source. */
export async function limitsOf(context: TrimContext, topic: string): Promise<Retention> {
  const retention = await retentionOf(context, topic)
  if (retention !== null && retention.count !== followingMark) return retention
  return isLetterTopic(topic) ? await limitsOf(context, sourceOf(topic)) : {}
}

/**
 * The name of a dead-letter topic may have a hash in place of the end of its source's name, so this asks its first dead
 * letter.
 */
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
