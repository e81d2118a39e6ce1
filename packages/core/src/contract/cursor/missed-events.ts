/**
 * Warns if a trim has removed events that a cursor would have got, and reports damage if no trim explains a gap.
 *
 * Sequences have no gaps, so a reader without a query sees such a loss in the next event of the topic, at no cost. It asks
 * the log only where it has no two sequences to compare: after an empty read, and when a read of several topics begins.
 * A cursor with a query is not watched, because nothing tells whether the removed events have matched.
 */
import type { BasicLogApi } from '../api/api.js'
import type { CursorApi, EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import { describeTopics, isOverSeveral, topicsOfCursor } from '../arguments/cursor-topics.js'
import { type Clock, elapsedMsOf, nanosecondsPerMs } from '../clock.js'
import type { GoetheError } from '../errors.js'
import { listPageDefault } from '../limits.js'
import { damageBefore } from '../read/damage-before.js'
import { firstTopic } from '../read/first-topic.js'
import { BoundedCache } from '../support/bounded-cache.js'
import { freeTrimChecks, trimCheckMs, watchedCursorsMax, watchedTopicsMax } from '../tuning.js'
import { isSilenced, warn } from '../warnings/warn.js'
import { type CursorName, keyOf } from './cursor-name.js'
import { literally } from '../read/star-topics.js'

/** Gets the events of one read in their order, and an empty array at its end. It returns a promise if it asks the log. */
export type GapWatch = (events: readonly LogEvent[]) => Promise<Damage | undefined> | undefined

export interface Damage {
  readonly error: GoetheError
  /** So many of the given events come before the damage. */
  readonly intactCount: number
}

/** What the reads of a cursor over several topics have seen since it was last moved. */
interface Seen {
  /** The last sequence of each topic. */
  readonly sequences: Map<string, number>
  lastId: bigint
  nextCheckMs: number
}

type WatchedLog = Pick<BasicLogApi, 'topics' | 'read' | 'cursors'>

export class MissedEvents {
  readonly #log: WatchedLog
  readonly #elapsedMs: () => number
  readonly #seen = new BoundedCache<Seen>(watchedCursorsMax)
  #freeChecks = freeTrimChecks
  #nextFreeCheckMs = 0

  constructor(log: WatchedLog, clock: Clock) {
    this.#log = log
    this.#elapsedMs = elapsedMsOf(clock)
  }

  noteMove(cursor: CursorName): void {
    this.#seen.get(keyOf(cursor), 0)?.sequences.clear()
  }

  /** Watches a read that continues after `start`. A read that has chosen its start itself has missed nothing yet. */
  async watch(cursor: CursorApi, start: EventReference, isChosen: boolean): Promise<GapWatch> {
    if (!isOverSeveral(cursor.topic)) return this.#watchTopic(cursor, start)
    const seen = this.#seen.get(keyOf(cursor), 0) ?? this.#add(cursor)
    // Somebody else has handled or skipped the events in between, or the cursor is new again.
    if (start.id > seen.lastId || start.id === 0n) seen.sequences.clear()
    if (!isChosen && (this.#elapsedMs() >= seen.nextCheckMs || this.#takeFreeCheck())) {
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
        const isDue = sequence === start.sequence && this.#takeFreeCheck()
        return isDue ? this.#checkTrims(cursor, start) : undefined
      }
      const before = sequence
      sequence = last.sequence
      const count = sequence - before - events.length
      if (count <= 0) return undefined
      return this.#explainGap(cursor, before, events, count)
    }
  }

  #takeFreeCheck(): boolean {
    if (this.#freeChecks-- <= 0 && this.#elapsedMs() < this.#nextFreeCheckMs) return false
    this.#nextFreeCheckMs = this.#elapsedMs() + trimCheckMs
    return true
  }

  /** A failed check must not fail the read. */
  async #checkTrims(cursor: CursorApi, { id }: EventReference): Promise<undefined> {
    if (isSilenced('GOETHE_EVENTS_LOST')) return
    if (await this.#isOvertaken(cursor, id).catch(() => false)) this.#warn(cursor)
  }

  /** Whether a trim has removed events after the position since the cursor got there. */
  async #isOvertaken(cursor: CursorApi, id: bigint): Promise<boolean> {
    const topics = topicsOfCursor(cursor.topic)
    const isTrimmedAfter = async (trimmedAfter: bigint): Promise<boolean> =>
      (await firstTopic(this.#log, topics, { trimmedAfter })) !== undefined
    if (!(await isTrimmedAfter(id))) return false
    const position = await cursor.position()
    if (position === undefined) return false
    // A move puts the cursor of one topic behind the trimmed events.
    if (!isOverSeveral(cursor.topic)) return true
    // Among several topics, the trim may be the older of the two. It is not if it has removed a younger event.
    const updatedNs = BigInt(position.updatedAt.getTime()) * nanosecondsPerMs
    if (await isTrimmedAfter(updatedNs + nanosecondsPerMs - 1n)) return true
    // These two signs are not certain, so they do not count against a hold.
    const isLikely = (await isTrimmedAfter(updatedNs)) || (await this.#isEventGone(cursor, id))
    return isLikely && !(await this.#hasHold(cursor))
  }

  async #isEventGone({ topic }: CursorName, id: bigint): Promise<boolean> {
    // A move to a time ends right before a whole millisecond, and at no event.
    if (id === 0n || (id + 1n) % nanosecondsPerMs === 0n) return false
    const reader = this.#log.read(literally(topicsOfCursor(topic)), { from: id, to: id + 1n })
    return (await reader.toArray()).length === 0
  }

  /** It asks the log, because `setHold` or an earlier process may have set the hold. */
  async #hasHold({ topic, consumer }: CursorName): Promise<boolean> {
    const cursors = await this.#log.cursors({ topic, limit: listPageDefault })
    return cursors.some((cursor) => cursor.consumer === consumer && cursor.hold)
  }

  /** `before` is the sequence that the events should follow, and `count` the number of missing ones. */
  async #explainGap(
    cursor: CursorApi,
    before: number,
    events: readonly LogEvent[],
    count: number,
  ): Promise<Damage | undefined> {
    const isNew = before === 0 && !(await cursor.position().catch(() => undefined))
    const first = isNew ? events[0]!.sequence : before + 1
    const intactCount = events.findIndex(({ sequence }, index) => sequence !== first + index)
    const error = intactCount < 0 ? undefined : await damageBefore(this.#log, events[intactCount]!)
    if (error !== undefined) return { error, intactCount }
    if (!isNew) this.#warn(cursor, count)
    return undefined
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

  #add(cursor: CursorName): Seen {
    const seen: Seen = { sequences: new Map(), lastId: 0n, nextCheckMs: -Infinity }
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
