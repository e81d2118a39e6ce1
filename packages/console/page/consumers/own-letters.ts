/** Finds the dead letters of one consumer. Others may share their topic, and no index tells them apart. */
import type { Cursor, DeadLetterOrigin, EventPage, StoredEvent } from '../server/answers.js'
import { type ConsumerWork, workPath } from '../server/consumer-work.js'
import { loadCursor, reads } from '../server/cursors.js'
import { originOf, replayConsumer } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, call } from '../server/request.js'
import { maySeeCursors } from '../server/rights.js'

export interface OwnLetters {
  /** The newest first. */
  readonly letters: readonly { event: StoredEvent; origin: DeadLetterOrigin }[]
  /** The sequence at which the search goes on; undefined if it has ended. */
  readonly next: number | undefined
  /** False if some of them may be retried or discarded already. */
  readonly areOpen: boolean
}

const pageSize = 25
const readsMax = 10
const readLimit = 200
const rangesMax = 1000

/** Searches backwards from a sequence, in at most 2,000 events. */
export async function findLetters(
  cursor: Cursor,
  { topic, sequence }: NonNullable<Cursor['lastDeadLetter']>,
  options: RequestOptions,
  countMax = pageSize,
): Promise<OwnLetters> {
  const { lastOpen, areOpen } = await settledIn(topic, options)
  const owns = ownership(cursor, options)
  const wanted = Math.min(cursor.failed ?? 0, countMax)
  const letters: OwnLetters['letters'][number][] = []
  let next = lastOpen(sequence)
  for (let round = 0; round < readsMax && next > 0 && letters.length < wanted; round++) {
    const range = { from: `seq:${next}`, reverse: true, limit: round === 0 ? wanted : readLimit }
    const { events } = await call<EventPage>(
      pathOf(['v1', 'topics', topic, 'events'], range),
      options,
    )
    if (events.length === 0) next = 0
    for (const event of events) {
      if (letters.length === wanted) break
      if (event.sequence > next) continue
      next = lastOpen(event.sequence - 1)
      const origin = originOf(event)
      if (origin && (await owns(origin))) letters.push({ event, origin })
    }
  }
  return {
    letters,
    areOpen,
    next: next > 0 && letters.length < (cursor.failed ?? 0) ? next : undefined,
  }
}

/**
 * Finds out which dead letters are settled (retried or discarded), as far as the user may know that. The others are
 * open. `lastOpen` returns the highest sequence up to the given one that is not known to be settled.
 */
async function settledIn(
  topic: string,
  options: RequestOptions,
): Promise<{ lastOpen: (sequence: number) => number; areOpen: boolean }> {
  const mayAsk = maySeeCursors(topic)
  // The cursor `replayConsumer` of a dead-letter topic has the settled letters as its `handled` ranges.
  const path = workPath({ topic, consumer: replayConsumer }, rangesMax)
  const { handled = [] } = mayAsk ? await call<ConsumerWork>(path, options) : {}
  return {
    areOpen: mayAsk && handled.length < rangesMax,
    lastOpen: (sequence) =>
      handled.reduceRight((at, { from, to }) => (from <= at && at <= to ? from - 1 : at), sequence),
  }
}

/** A consumer also owns the dead letters of its name whose cursor is gone, as after a change of its topics. */
function ownership(
  cursor: Cursor,
  options: RequestOptions,
): (origin: DeadLetterOrigin) => Promise<boolean> {
  const gone = new Map<string, boolean>()
  return async (origin) => {
    const { consumer, consumerTopics: topic = origin.topic } = origin
    if (consumer !== cursor.consumer || !reads(cursor, origin.topic)) return false
    if (topic === cursor.topic) return true
    // `loadCursor` gives null if there is no such cursor. A failed request does not count as that.
    if (!gone.has(topic))
      gone.set(
        topic,
        (await loadCursor({ topic, consumer }, options).catch(() => undefined)) === null,
      )
    return gone.get(topic)!
  }
}
