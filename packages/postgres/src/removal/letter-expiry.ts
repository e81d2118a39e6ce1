/** Removes default dead letters after a run of retention, and after the deletion of their topic; see letter-expiry.sql. */
import { boundedHoldMs } from '@goethe/core/internal/basics'
import { letterTopicOf } from '@goethe/core/internal/consumer'
import type { LogContext } from '../context.js'
import { textOfId } from '../database/ids.js'
import type { AnswerOf } from '../operations/index.js'
import type { RetentionRun } from './retention-clock.js'
import type { SharedTrims } from './shared-trims.js'
import { letterBoundsOf, trimTopic } from './trim.js'

/** One statement looks at so many topics. */
const limit = 500

export async function expireDueLetters(
  context: LogContext,
  trims: SharedTrims,
  { time, dueBy }: RetentionRun,
): Promise<void> {
  const { database, lifecycle } = context
  const holdBoundId = time.idOfAge(boundedHoldMs)
  const request = { dueBy: textOfId(dueBy), holdBoundId: String(holdBoundId), limit }
  for (let after: string | null = ''; after !== null && !lifecycle.stopsRetention;) {
    const page: AnswerOf<'due_letters'> = await database.ask('due_letters', { after, ...request })
    for (const { topic, source, limits } of page.topics) {
      if (lifecycle.stopsRetention || topic !== letterTopicOf(source)) continue
      await trimTopic(context, trims, topic, letterBoundsOf(source, limits, time))
    }
    after = page.after
  }
}

/** Call this after the deletion of `source`, which has redacted its letters. Their topic stays for its consumers. */
export async function removeLetters(
  context: LogContext,
  trims: SharedTrims,
  source: string,
): Promise<void> {
  if (context.database.schemaVersion < 8) return
  await trimTopic(context, trims, letterTopicOf(source), { lettersOf: source, throughId: 0n })
}
