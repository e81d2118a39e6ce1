/** Finds the events of a dead-letter topic that can go back to their consumers. */
import {
  type ConsumerDescription,
  type CursorDescription,
  type DeadLetterOrigin,
  type EventLogApi,
  type LogEvent,
  type ReplayOptions,
  isGoetheError,
} from '@goethe/core'
import { originOf, replayConsumer } from '@goethe/core/internal'
import { cursorPages } from '../listing/cursor-pages.js'

export interface DeadLetter {
  readonly event: LogEvent
  readonly origin: DeadLetterOrigin
}

interface WaitingLetters {
  readonly letters: readonly DeadLetter[]
  /** The number of settled events that the log did not name. `letters` may include them. */
  readonly returned: number
}

/** Looks for the dead letters that `replayDeadLetters` would give back with the same options. */
export async function waitingLetters(
  log: EventLogApi,
  topic: string,
  { match, consumer, limit = Infinity, signal }: ReplayOptions,
): Promise<WaitingLetters> {
  const letters: DeadLetter[] = []
  const noted = await notedReplays(log, topic)
  const from = noted === undefined ? undefined : { after: noted.id }
  const { sequence = 0, acknowledgedAhead = 0 } = noted ?? {}
  const settled = acknowledgedAhead > 0 ? await settledRanges(log, topic) : []
  let at = 0
  for await (const event of log.read(topic, { from, match, signal })) {
    while (at < settled.length && settled[at]!.to < event.sequence) at++
    if (at < settled.length && settled[at]!.from <= event.sequence) continue
    const origin = originOf(event)
    if (origin === undefined || origin.consumer !== (consumer ?? origin.consumer)) continue
    letters.push({ event, origin })
    if (letters.length === limit) break
  }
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
async function notedReplays(
  log: EventLogApi,
  topic: string,
): Promise<CursorDescription | undefined> {
  for await (const page of cursorPages(log, topic)) {
    const noted = page.find((one) => one.topic === topic && one.consumer === replayConsumer)
    if (noted !== undefined) return noted
  }
  return undefined
}
