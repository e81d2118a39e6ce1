/**
 * Warns if a trim has removed events that a cursor would have got.
 *
 * Sequences have no gaps, so a reader without a query sees such a loss in the next event of the topic, at no cost. It asks
 * the log only where it has no two sequences to compare: after an empty read, and when a read of several topics begins.
 * A cursor with a query is not watched, because nothing tells whether the removed events have matched.
 */
import type { BasicLogApi } from '../api/api.js'
import type { CursorApi, EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { Position } from '../api/read-api.js'
import { describeTopics, isOverSeveral, topicsOfCursor } from '../arguments/cursor-topics.js'
import { type Clock, elapsedMsOf } from '../clock.js'
import { firstTopic } from '../read/first-topic.js'
import { BoundedCache } from '../support/bounded-cache.js'
import { trimCheckMs, watchedCursorsMax, watchedTopicsMax } from '../tuning.js'
import { isFirstCheck, isSilenced, warn } from '../warnings/warn.js'
import { type CursorName, keyOf } from './cursor-name.js'

/** Gets the events of one read in their order, and an empty array at its end. It returns a promise if it asks the log. */
export type GapWatch = (events: readonly LogEvent[]) => Promise<void> | undefined

/** What the reads of a cursor over several topics have seen since it was last moved. */
interface Seen {
  /** The last sequence of each topic. */
  readonly sequences: Map<string, number>
  lastId: bigint
  nextCheckMs: number
  /** The position that a move to a time has chosen. Events after it may have gone before the move. */
  readonly movedToId: bigint | undefined
}

export class MissedEvents {
  readonly #log: Pick<BasicLogApi, 'topics'>
  readonly #elapsedMs: () => number
  readonly #seen = new BoundedCache<Seen>(watchedCursorsMax)

  constructor(log: Pick<BasicLogApi, 'topics'>, clock: Clock) {
    this.#log = log
    this.#elapsedMs = elapsedMsOf(clock)
  }

  noteMove(cursor: CursorName, target: Position): void {
    if (!isOverSeveral(cursor.topic)) return
    this.#reset(cursor, typeof target === 'bigint' ? target - 1n : undefined)
  }

  /** Watches a read that continues after `start`. A read that has chosen its start itself has missed nothing yet. */
  async watch(cursor: CursorApi, start: EventReference, isChosen: boolean): Promise<GapWatch> {
    if (!isOverSeveral(cursor.topic)) return this.#watchTopic(cursor, start)
    const seen = this.#seen.get(keyOf(cursor), 0) ?? this.#reset(cursor)
    // Somebody else has handled or skipped the events in between, or the cursor is new again.
    if (start.id > seen.lastId || start.id === 0n) seen.sequences.clear()
    const isResumed = !isChosen && start.id > 0n && start.id !== seen.movedToId
    if (isResumed && this.#elapsedMs() >= seen.nextCheckMs && !isSilenced('GOETHE_EVENTS_LOST')) {
      seen.nextCheckMs = this.#elapsedMs() + trimCheckMs
      await this.#checkTrims(cursor, start)
    }
    return (events) => void (hasGap(seen, events) && this.#warn(cursor))
  }

  #watchTopic(cursor: CursorApi, start: EventReference): GapWatch {
    let { sequence } = start
    return (events) => {
      const last = events.at(-1)
      if (last === undefined) {
        const subject = `${keyOf(cursor)}:${sequence}`
        const isDue =
          sequence > 0 &&
          sequence === start.sequence &&
          isFirstCheck('GOETHE_EVENTS_LOST', this, subject)
        return isDue ? this.#checkTrims(cursor, start) : undefined
      }
      const before = sequence
      sequence = last.sequence
      const count = sequence - before - events.length
      if (count <= 0) return undefined
      return before === 0 ? this.#warnUnlessNew(cursor, count) : void this.#warn(cursor, count)
    }
  }

  /** A failed check must not fail the read. */
  async #checkTrims(cursor: CursorApi, { id }: EventReference): Promise<void> {
    const found = firstTopic(this.#log, topicsOfCursor(cursor.topic), { trimmedAfter: id })
    if ((await found.catch(() => undefined)) !== undefined) await this.#warnUnlessNew(cursor)
  }

  async #warnUnlessNew(cursor: CursorApi, count?: number): Promise<void> {
    if (await cursor.position().catch(() => undefined)) this.#warn(cursor, count)
  }

  #warn(cursor: CursorName, count?: number): void {
    const events = count === undefined ? 'events' : `${count} ${count === 1 ? 'event' : 'events'}`
    warn(
      'GOETHE_EVENTS_LOST',
      `Retention or a trim has removed ${events} that the cursor '${cursor.consumer}' of ` +
        `${describeTopics(cursor.topic)} had not handled. To prevent further losses, pass { hold: true } to log.cursor()`,
      { scope: this, subject: keyOf(cursor) },
    )
  }

  #reset(cursor: CursorName, movedToId?: bigint): Seen {
    const seen: Seen = { sequences: new Map(), lastId: 0n, nextCheckMs: -Infinity, movedToId }
    this.#seen.set(keyOf(cursor), seen, Infinity)
    return seen
  }
}

/** Notes the sequences of these events, and tells whether a topic has skipped one. */
function hasGap(seen: Seen, events: readonly LogEvent[]): boolean {
  const { sequences } = seen
  let isFound = false
  for (let first = 0, end = 0; first < events.length; first = end) {
    const { topic } = events[first]!
    while (end < events.length && events[end]!.topic === topic) end++
    const { sequence } = events[end - 1]!
    const before = sequences.get(topic)
    if (before !== undefined && sequence - before > end - first) isFound = true
    if (before !== undefined || sequences.size < watchedTopicsMax) sequences.set(topic, sequence)
  }
  seen.lastId = events.at(-1)?.id ?? seen.lastId
  return isFound
}
