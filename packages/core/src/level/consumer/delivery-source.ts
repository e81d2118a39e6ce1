/**
 * Chooses the next event that a group delivers: retries that are due come first, then the new
 * events. If it must first read an event or take over the cursor, it has none until it calls
 * `onReady`.
 */
import type { EventReference } from '../../contract/api/cursor-api.js'
import type { EventReader } from '../../contract/api/read-api.js'
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import { textOfQuery } from '../../contract/arguments/event-match.js'
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import type { GivenBack } from '../cursor/cursor-store.js'
import type { GroupCursor } from './group-cursor.js'
import { Lanes } from './lanes.js'
import { inFlightEventsMax, retriesMax } from '../../contract/limits.js'
import type { LogEvent } from '../../contract/api/log-event.js'
import type { CheckedPosition, CheckedTopics } from '../../contract/arguments/position.js'
import { isCopyWithin, isOf, originalOf } from '../../contract/format/dead-letter-origin.js'
import type { Task } from './progress.js'
import { ReplayProgress } from './replay-progress.js'
import type { Retry } from './retry-queue.js'
import type { NextDelivery, UnsettledEvents } from './unsettled-events.js'
import { UpcomingEvents } from './upcoming-events.js'

export interface DeliverySourceContext {
  /** True for an event that `isDrained` counts as done. Only a group that stores nothing may have this. */
  ignores?(event: LogEvent): boolean
  /**
   * Reads topics from a position and follows them. `onCaughtUp` is called when the reader waits for
   * new events, with the last event, whether it matches or not.
   */
  follow(
    topics: CheckedTopics,
    from: CheckedPosition,
    match: CheckedQuery | undefined,
    onCaughtUp: (last: EventReference) => void,
  ): EventReader
  /** Reads a topic from an id to its present end. */
  readFrom(topic: string, id: bigint): EventReader
  /** Whether the topics have an event after this id that matches. */
  hasAfter(topics: CheckedTopics, id: bigint, match: CheckedQuery | undefined): Promise<boolean>
  /** Reads the event with this id, if it still exists. */
  readOne(topic: string, id: bigint): Promise<LogEvent | undefined>
}

interface DeliverySourceEvents {
  ready(): void
  /** The reader waits for new events. */
  caughtUp(): void
  failure(error: unknown): void
  full(inFlight: number, retries: number): void
}

export class DeliverySource {
  readonly #context: DeliverySourceContext
  readonly #topics: CursorTopics
  readonly #consumer: string
  readonly #from: CheckedPosition
  readonly #unsettled: UnsettledEvents
  readonly #on: DeliverySourceEvents
  #match: CheckedQuery | undefined
  /** What the order of events depends on; see `ConsumerOptions.orderBy`. */
  readonly #orders = new Set<string>()
  /** Undefined if all events may be delivered at the same time. */
  #lanes: Lanes | undefined
  #upcoming: UpcomingEvents | undefined
  /** The last event that was taken from `upcoming`, or the position before the first one. */
  #readId = 0n
  /** Events that can be delivered at once. */
  #ready: NextDelivery[] = []
  /** True while the source takes over the cursor or reads an event again; other deliveries wait. */
  #preparing = false
  #closed = false
  /** Number of calls of `forget`. */
  #forgotten = 0
  /** True after the limit was reached, until at most half of the events are left. */
  #wasFull = false

  /** Starts at `from` if the consumer has no stored position. */
  constructor(
    context: DeliverySourceContext,
    topics: CursorTopics,
    consumer: string,
    from: CheckedPosition,
    unsettled: UnsettledEvents,
    on: DeliverySourceEvents,
  ) {
    this.#context = context
    this.#topics = topics
    this.#consumer = consumer
    this.#from = from
    this.#unsettled = unsettled
    this.#on = on
  }

  /** True if `next` may have an event soon, although none is appended or settled. */
  get isReading(): boolean {
    return this.#preparing || this.#upcoming?.isReading === true
  }

  /** Returns the next event to deliver, if it is available. */
  next(cursor: GroupCursor): NextDelivery | undefined {
    if (this.#preparing) return undefined
    if (this.#ready.length > 0) return this.#ready.shift()
    if (!cursor.isOwned) {
      this.start(cursor)
      return undefined
    }
    const retry = this.#unsettled.takeDue()
    if (retry !== undefined) {
      this.#prepare(cursor, () => this.#readAgain(cursor, retry))
      return undefined
    }
    return this.#nextUpcoming(cursor)
  }

  /** Takes over the cursor, unless that is done or under way. */
  start(cursor: GroupCursor): void {
    if (!this.#preparing && !cursor.isOwned) this.#prepare(cursor, () => this.#begin(cursor))
  }

  /** Whether nothing is to be delivered at this moment. Reads on as `next` does. */
  async isDrained(cursor: GroupCursor): Promise<boolean> {
    let next = this.next(cursor)
    while (next !== undefined && this.#context.ignores?.(next.event)) {
      this.settle(cursor, next.task)
      next = this.next(cursor)
    }
    if (next !== undefined) this.putBack(next)
    if (next !== undefined || this.#preparing || cursor.progress.countsUnread) return false
    return !(await this.#context.hasAfter(this.#topics.selector, this.#readId, this.#match))
  }

  /** Takes an event back that could not be delivered. It remains the next one. */
  putBack(next: NextDelivery): void {
    this.#ready.unshift(next)
  }

  /** Reads only what matches from now on. */
  select(cursor: GroupCursor, match: CheckedQuery | undefined): void {
    if (textOfQuery(match) === textOfQuery(this.#match)) return
    this.#match = match
    if (this.#upcoming !== undefined) this.#follow(cursor)
  }

  /**
   * Delivers events one after the other that share a topic or a tag of this name. Returns false if
   * that does not hold for events that were read already, so that the group has to restart.
   */
  orderBy(name: string): boolean {
    if (this.#orders.has(name)) return true
    this.#orders.add(name)
    if (this.#upcoming === undefined) this.#lanes = new Lanes(this.#orders)
    return this.#upcoming === undefined
  }

  /** Records that an event was acknowledged or no longer exists, and continues with those behind it. */
  settle(cursor: GroupCursor, task: Task): void {
    cursor.progressOf(task).settle(task)
    this.continueAfter(cursor, task)
  }

  /** Frees the events that have waited for a settled one. */
  continueAfter(cursor: GroupCursor, task: Task): void {
    if (this.#lanes === undefined) return
    for (const free of this.#lanes.leave(task)) {
      const progress = cursor.progressOf(free.task)
      const attempt = progress.attempts(free.task) + 1
      const dueMs = progress.dueMs(free.task)
      if (free.event === undefined || dueMs !== undefined) {
        this.#unsettled.retry(free.task, attempt, dueMs ?? 0)
      } else this.#ready.push({ event: free.event, task: free.task, attempt })
    }
  }

  /** Drops the events that were read, because the next cursor has another position. */
  restart(): void {
    this.#ready = []
    this.#lanes = this.#orders.size === 0 ? undefined : new Lanes(this.#orders)
    void this.#upcoming?.close()
    this.#upcoming = undefined
  }

  /** Drops what was read ahead, because these events were redacted or deleted. */
  forget(cursor: GroupCursor, isStale: (event: LogEvent) => boolean): void {
    this.#forgotten++
    for (const next of this.#ready.splice(0)) {
      if (isStale(next.event)) this.#unsettled.retry(next.task, next.attempt, 0)
      else this.#ready.push(next)
    }
    this.#lanes?.forget(isStale)
    if (this.#upcoming !== undefined) this.#follow(cursor)
  }

  /** Stops reading. */
  async close(): Promise<void> {
    this.#closed = true
    await this.#upcoming?.close()
  }

  /** Runs a step that the next delivery needs, and then continues. */
  #prepare(cursor: GroupCursor, step: () => Promise<void>): void {
    this.#preparing = true
    step()
      .catch((error: unknown) => {
        if (!cursor.isOver) this.#on.failure(error)
      })
      .finally(() => {
        this.#preparing = false
        this.#on.ready()
      })
  }

  /** Takes over the cursor and continues from its stored position. */
  async #begin(cursor: GroupCursor): Promise<void> {
    const { id } = await cursor.takeOver(this.#from)
    // The cursor was moved meanwhile: the source starts again with the next cursor.
    if (cursor.isOver || this.#closed) return
    this.#readId = id
    this.#follow(cursor)
    for (const { topic, firstId } of cursor.replays.topics) {
      await this.#findReplays(cursor, topic, firstId)
    }
  }

  /** Delivers dead letters that went back to the consumer. */
  replay({ replays }: GroupCursor, { topic, letters }: Omit<GivenBack, 'isStored'>): void {
    for (const letter of letters) {
      const task = replays.begin(topic, letter)
      if (task === undefined) continue
      this.#unsettled.retry(task, replays.attempts(task) + 1, replays.dueMs(task) ?? 0)
    }
  }

  /** Finds the dead letters that went back before the group has begun. */
  async #findReplays(cursor: GroupCursor, topic: string, firstId: bigint): Promise<void> {
    const { replays } = cursor
    const last = replays.lastOf(topic)
    let after: number | undefined
    for await (const events of this.#context.readFrom(topic, firstId).batches()) {
      if (cursor.isOver || this.#closed) return
      for (const event of events) {
        const { id, sequence } = event
        if (!isOf(event, this.#topics.name, this.#consumer)) continue
        // The task of a dead letter that waits settles the sequences before it.
        if (after === undefined || !replays.waits(topic, sequence)) {
          replays.gone(topic, firstId, after ?? 0, Math.min(sequence - 1, last))
        }
        this.replay(cursor, { topic, letters: [{ id, sequence, after: after ?? sequence - 1 }] })
        after = sequence
      }
    }
    replays.gone(topic, firstId, after ?? 0, last)
    replays.foundAll(topic)
    if (!cursor.isOver && !this.#closed) await cursor.storeAttempts()
  }

  /** Reads the events after the last one that was taken. */
  #follow(cursor: GroupCursor): void {
    void this.#upcoming?.close()
    const position: CheckedPosition = { type: 'id', id: this.#readId + 1n }
    const { selector } = this.#topics
    const getsAll = selector.type === 'topic' && this.#match === undefined
    const onCaughtUp = (last: EventReference): void => {
      if (!getsAll && this.#upcoming === upcoming) cursor.pass(last)
      upcoming.noteCaughtUp()
      this.#on.caughtUp()
    }
    const reader = this.#context.follow(selector, position, this.#match, onCaughtUp)
    const upcoming = new UpcomingEvents(reader, this.#on.ready, this.#on.failure)
    this.#upcoming = upcoming
  }

  /** Whether too many events are unsettled to read new ones. Reports the start of this state. */
  #isFull(): boolean {
    const { leaseCount } = this.#unsettled
    const retryCount = this.#unsettled.retryCount + (this.#lanes?.waiting ?? 0)
    if (leaseCount < inFlightEventsMax && retryCount < retriesMax) {
      if (leaseCount <= inFlightEventsMax / 2 && retryCount <= retriesMax / 2) this.#wasFull = false
      return false
    }
    if (!this.#wasFull) this.#on.full(leaseCount, retryCount)
    this.#wasFull = true
    return true
  }

  /** Returns the next event that is not settled, if it was already read. */
  #nextUpcoming(cursor: GroupCursor): NextDelivery | undefined {
    const { progress } = cursor
    const upcoming = this.#upcoming!
    while (!this.#isFull()) {
      const event = upcoming.take()
      if (event === undefined) return undefined
      this.#readId = event.id
      if (isCopyWithin(this.#topics.selector, event) || cursor.isSurplus(event)) {
        cursor.pass(event)
        continue
      }
      const task = progress.read(event)
      if (task === undefined) continue
      if (this.#lanes?.enter(task, event) === false) continue
      const attempt = progress.attempts(task) + 1
      const dueMs = progress.dueMs(task)
      // The delay of an ignored event matters only to those behind it.
      const isMoot = this.#context.ignores?.(event) && !this.#lanes?.has(task)
      if (dueMs === undefined || isMoot) return { event, task, attempt }
      // A nack or a timeout before a restart postponed this event.
      this.#unsettled.retry(task, attempt, dueMs)
    }
    return undefined
  }

  async #readAgain(cursor: GroupCursor, { task, attempt }: Retry): Promise<void> {
    const isReplay = ReplayProgress.isReplay(task)
    const forgotten = this.#forgotten
    const stored = await this.#context.readOne(task.topic, task.id)
    if (cursor.isOver || this.#closed) return
    if (forgotten !== this.#forgotten) return this.#unsettled.retry(task, attempt, 0)
    const event = stored !== undefined && isReplay ? originalOf(stored) : stored
    if (event !== undefined) {
      // Other events may have come before a dead letter since it was given up.
      if (isReplay && this.#lanes?.has(task) === false && !this.#lanes.enter(task, event)) return
      this.#ready.push({ event, task, attempt })
      return
    }
    // The event was trimmed meanwhile, so there is nothing left to handle.
    this.settle(cursor, task)
    await cursor.store()
  }
}
