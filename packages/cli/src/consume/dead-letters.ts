/**
 * Lists, replays and discards dead letters for `goethe dead-letters`. A dead letter is settled once it was retried or
 * discarded. It stays in its topic, and the log marks it as handled in the cursor `replayConsumer` of that topic.
 */
import {
  type ConsumerDescription,
  type CursorDescription,
  type DeadLetterOrigin,
  type EventLogApi,
  GoetheError,
  type LogEvent,
  type ReplayOptions,
  type ReplayResult,
  isGoetheError,
} from '@goethe/core'
import { isLetterTopic, replayConsumer } from '@goethe/core/internal/arguments'
import { discardedLettersMax } from '@goethe/core/internal/basics'
import { originOf } from '@goethe/core/internal/format'
import { plural } from '@goethe/core/internal/text'
import { topicPages } from '../listing/all-topics.js'
import { cursorPages } from '../listing/cursor-pages.js'

export interface DeadLetter {
  readonly event: LogEvent
  readonly origin: DeadLetterOrigin
}

interface WaitingLetters {
  readonly letters: readonly DeadLetter[]
  /** The number of settled dead letters whose sequences the log did not report. `letters` may include them. */
  readonly returned: number
}

/** The default dead-letter topics with a prefix, by name. */
export async function letterTopics(log: EventLogApi, prefix: string): Promise<string[]> {
  const topics: string[] = []
  for await (const page of topicPages(log, prefix, true)) topics.push(...page.filter(isLetterTopic))
  return topics
}

/** Looks for the dead letters that `replayLetters` would give back with the same options. */
export async function waitingLetters(
  log: EventLogApi,
  topics: readonly string[],
  { limit = Infinity, ...options }: ReplayOptions,
): Promise<WaitingLetters> {
  const letters: DeadLetter[] = []
  let returned = 0
  for (const topic of topics) {
    const found = await waitingIn(log, topic, { limit: limit - letters.length, ...options })
    for (const letter of found.letters) letters.push(letter)
    returned += found.returned
    if (letters.length >= limit) break
  }
  return { letters, returned }
}

/** Replays one topic after the other. The limit applies to all together. A forbidden topic does not stop the others. */
export async function replayLetters(
  log: EventLogApi,
  topics: readonly string[],
  { limit, ...options }: ReplayOptions,
): Promise<ReplayResult> {
  const sum: ReplayResult = { count: 0, unknown: 0 }
  const refusals: GoetheError[] = []
  for (const topic of topics) {
    const rest = { limit: limit && limit - sum.count, ...options }
    const result = await log.replayDeadLetters(topic, rest).catch((error: unknown) => {
      if (topics.length === 1 || !isGoetheError(error, 'GOETHE_FORBIDDEN')) throw error
      refusals.push(error)
    })
    if (result === undefined) continue
    const { count, unknown, refused } = result
    sum.count += count
    sum.unknown += unknown
    if (refused) sum.refused = { ...refused, count: refused.count + (sum.refused?.count ?? 0) }
    if (sum.count === limit) break
  }
  const [cause] = refusals
  if (cause === undefined) return sum
  const outcome = `${plural(sum.count, 'event')} went back, but those of ${plural(refusals.length, 'topic')} stayed`
  throw new GoetheError(cause.code, `${outcome}: ${cause.message}`, {
    cause,
    details: cause.details,
  })
}

/** Returns the number of those that were not settled before. */
export async function discardLetters(
  log: EventLogApi,
  letters: readonly DeadLetter[],
): Promise<number> {
  let count = 0
  for (const [topic, ofTopic] of Map.groupBy(letters, ({ event }) => event.topic)) {
    const ids = ofTopic.map(({ event }) => event.id)
    for (let at = 0; at < ids.length; at += discardedLettersMax)
      count += await log.discardDeadLetters(topic, ids.slice(at, at + discardedLettersMax))
  }
  return count
}

async function waitingIn(
  log: EventLogApi,
  topic: string,
  { match, consumer, limit = Infinity, signal }: ReplayOptions,
): Promise<WaitingLetters> {
  const letters: DeadLetter[] = []
  const replayCursor = await replayCursorOf(log, topic)
  const from = replayCursor === undefined ? undefined : { after: replayCursor.id }
  // All letters up to `sequence` are settled, and `acknowledgedAhead` counts the settled ones after it.
  const { sequence = 0, acknowledgedAhead = 0 } = replayCursor ?? {}
  const settled = acknowledgedAhead > 0 ? await settledRanges(log, topic) : []
  let at = 0
  for await (const event of log.read(topic, { from, match, signal, skipTrimmed: true })) {
    while (at < settled.length && settled[at]!.to < event.sequence) at++
    if (at < settled.length && settled[at]!.from <= event.sequence) continue
    const origin = originOf(event)
    if (origin === undefined || origin.consumer !== (consumer ?? origin.consumer)) continue
    letters.push({ event, origin })
    if (letters.length === limit) break
  }
  // The ranges also cover the sequences up to the cursor, and may end before the last settled letter.
  const named = settled.reduce((sum, range) => sum + range.to - range.from + 1, 0)
  return { letters, returned: Math.max(acknowledgedAhead - Math.max(named - sequence, 0), 0) }
}

/** The first ranges of dead letters that were retried or discarded. */
async function settledRanges(
  log: EventLogApi,
  topic: string,
): Promise<NonNullable<ConsumerDescription['handled']>> {
  try {
    return (await log.describeConsumer(topic, replayConsumer, { limit: 1000 })).handled ?? []
  } catch (error) {
    // A cluster without a leader cannot tell.
    if (isGoetheError(error)) return []
    throw error
  }
}

/** The cursor that notes which dead letters of the topic went back. */
async function replayCursorOf(
  log: EventLogApi,
  topic: string,
): Promise<CursorDescription | undefined> {
  for await (const page of cursorPages(log, topic)) {
    const replayCursor = page.find((one) => one.topic === topic && one.consumer === replayConsumer)
    if (replayCursor !== undefined) return replayCursor
  }
  return undefined
}
