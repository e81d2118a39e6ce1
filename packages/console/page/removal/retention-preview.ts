/** Finds what a new retention would remove at once. */
import { followsSource, letterRetention, letterTopicOf } from '@goethe/core/internal'
import type { Retention, TopicDescription } from '../server/answers.js'
import { describeTopic } from '../server/describe-topic.js'
import { logNow } from '../server/log-time.js'
import type { RequestOptions } from '../server/request.js'
import { may } from '../server/rights.js'
import { type Removal, removalOf, sequenceOfId, sequenceOfTime } from './removal.js'
import { endOfSize } from './size-limit.js'

export interface RetentionEffect {
  /** Undefined if there is no such topic. */
  readonly own: Removal | undefined
  /** Undefined unless the topic has a dead-letter topic that takes the retention over, and that the user may read. */
  readonly letters: Removal | undefined
  /** The dead-letter topic, if it may take the retention over, but the user may not read it. */
  readonly unreadable: string | undefined
}

export async function previewRetention(
  topic: string,
  retention: Retention,
  options: RequestOptions,
): Promise<RetentionEffect> {
  const inherited = letterRetention(retention)
  const letterTopic = letterTopicOf(topic)
  const [own, letters, now] = await Promise.all([
    describeTopic(topic, options),
    inherited && may('read', letterTopic) ? describeTopic(letterTopic, options) : undefined,
    logNow(options),
  ])
  const follows = letters && followsSource(letters.retention, own?.retention)
  return {
    own: own && (await removalBy(own, retention, now, options)),
    letters: follows ? await removalBy(letters, inherited!, now, options) : undefined,
    unreadable: inherited && !may('read', letterTopic) ? letterTopic : undefined,
  }
}

async function removalBy(
  description: TopicDescription,
  { ageMs, bytes, count }: Retention,
  now: bigint,
  options: RequestOptions,
): Promise<Removal> {
  const { topic, last } = description
  const byCount = count === undefined ? 0 : last.sequence + 1 - count
  const byAge =
    ageMs === undefined ? 0 : await endOfAge(topic, now - BigInt(ageMs) * 1_000_000n, options)
  const bySize = bytes === undefined ? { end: 0 } : await endOfSize(description, bytes, options)
  const exact = { end: Math.max(byCount, byAge) }
  const wanted = bySize.end > exact.end ? bySize : exact
  return removalOf(description, { ...wanted, forcedEnd: bySize.end, now }, options)
}

/** The age of an event counts from its id or its time, whichever is later. */
async function endOfAge(topic: string, time: bigint, options: RequestOptions): Promise<number> {
  if (time <= 0n) return 0
  const ends = [sequenceOfId(topic, time, options), sequenceOfTime(topic, time, options)]
  return Math.min(...(await Promise.all(ends)))
}
