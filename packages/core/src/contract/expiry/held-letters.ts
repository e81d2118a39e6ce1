/** A trim of a dead-letter topic discards its letters, so an expiry must end before those that their consumers hold. */
import type { CursorDescription } from '../api/cursor-api.js'
import type { ExpiryLog } from '../api/expiry-api.js'
import { replayConsumer } from '../arguments/dead-letter-options.js'
import { letterTopicOf } from '../consumer/letter-topic.js'
import { literally } from '../read/star-topics.js'

/** The id of the first held letter before an id. Bounded holds keep only the letters after `holdBound`. */
export async function firstHeldLetter(
  log: ExpiryLog,
  topic: string,
  before: bigint,
  holdBound: bigint,
): Promise<bigint | undefined> {
  if (log.cursors === undefined) return undefined
  // This cursor stands behind the settled letters.
  const notes = (await log.cursors({ topic })).find(({ consumer }) => consumer === replayConsumer)
  const from = notes?.id ? { after: notes.id } : 'start'
  let holders: CursorDescription[] | undefined
  for await (const { id, metadata, redacted } of log.read(literally(topic), { from })) {
    if (id >= before || holders?.length === 0) break
    const origin = metadata?.deadLetter
    if (redacted || typeof origin?.topic !== 'string' || letterTopicOf(origin.topic) !== topic)
      continue
    holders ??= (await log.cursors({ topic: origin.topic })).filter(
      ({ failed = 0, hold, boundedHold }) => failed > 0 && (hold || boundedHold),
    )
    if (
      holders.some(({ consumer, hold }) => consumer === origin.consumer && (hold || id > holdBound))
    )
      return id
  }
  return undefined
}
