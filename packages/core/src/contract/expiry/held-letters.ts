/** A trim of a dead-letter topic discards its letters, so an expiry must end before those that their consumers hold. */
import type { CursorDescription } from '../api/cursor-api.js'
import type { ExpiryLog } from '../api/expiry-api.js'
import { replayConsumer } from '../arguments/dead-letter-options.js'
import { literally } from '../read/star-topics.js'

/** The id of the first held letter before an id. Bounded holds keep only the letters after `holdBound`. */
export async function firstHeldLetter(
  log: ExpiryLog,
  topic: string,
  before: bigint,
  holdBound: bigint,
): Promise<bigint | undefined> {
  if (log.cursors === undefined) return undefined
  // This cursor has passed the letters that were retried or discarded.
  const replayCursor = (await log.cursors({ topic })).find(
    ({ consumer }) => consumer === replayConsumer,
  )
  const from = replayCursor?.id ? { after: replayCursor.id } : 'start'
  const holdersByTopic = new Map<string, CursorDescription[]>()
  for await (const { id, metadata, redacted } of log.read(literally(topic), {
    from,
    skipTrimmed: true,
  })) {
    if (id >= before) break
    const origin = metadata?.deadLetter
    if (redacted || typeof origin?.topic !== 'string') continue
    const holders =
      holdersByTopic.get(origin.topic) ??
      (await log.cursors({ topic: origin.topic })).filter(
        ({ failed = 0, hold, boundedHold }) => failed > 0 && (hold || boundedHold),
      )
    holdersByTopic.set(origin.topic, holders)
    if (
      holders.some(({ consumer, hold }) => consumer === origin.consumer && (hold || id > holdBound))
    )
      return id
  }
  return undefined
}
