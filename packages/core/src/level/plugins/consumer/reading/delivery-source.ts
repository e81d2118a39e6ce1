/**
 * Reads the events of a group, and gives it the next one to deliver; `waiting-jobs.ts` decides which that is. If it must
 * first read an event or take over the cursor, it has none until it calls `ready`.
 *
 * A *group* is the log's object for all workers of one consumer. A *task* names an event that it has to handle, and a
 * *job* is a task with its next attempt. An event goes from the live reader into `#upcoming`, and from there into
 * `jobs`. A job that waits may lack its event, which is then read again. It `isSuspect` if a crash may have ended its
 * previous attempt. `jobs.hasValues` is true while `limitEach` applies, and a *lane* keeps the order of `orderBy`.
 */
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { EventReader } from '../../../../contract/api/read-api.js'
import type { CursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import { textOfQuery } from '../../../../contract/arguments/event-match.js'
import type { CheckedQuery } from '../../../../contract/arguments/event-query.js'
import type { GivenBack } from '../../../cursor/cursor-news.js'
import type { GroupCursor } from '../position/group-cursor.js'
import { type Job, type NextDelivery, newJob, retryJob } from '../job.js'
import { inFlightEventsMax, retriesMax } from '../../../../contract/limits.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { CheckedPosition, CheckedTopics } from '../../../../contract/arguments/position.js'
import { isCopyWithin, originalOf } from '../../../../contract/format/dead-letter-origin.js'
import type { Task } from '../progress/progress.js'
import { ReplayProgress } from '../progress/replay-progress.js'
import { findReplays } from '../dead-letters/replay-search.js'
import { UpcomingEvents } from './upcoming-events.js'
import type { WaitingJobs } from '../waiting/waiting-jobs.js'

export interface DeliverySourceContext {
  elapsedMs(): number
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
  /** The error for damaged events right before this one, if there are any. */
  damageBefore(event: LogEvent): Promise<Error | undefined>
  /** True if memory knows that a trim has removed the event. */
  isTrimmed(task: Task): boolean
  /** Reads the event with this id, if it still exists. */
  readOne(topic: string, id: bigint): Promise<LogEvent | undefined>
}

interface DeliverySourceEvents {
  ready(): void
  /** The reader waits for new events. */
  caughtUp(): void
  failure(error: unknown): void
  full(inFlight: number, retries: number): void
  /**
   * Takes an event that an earlier group has delivered, and delays it if that group's process has crashed. Returns true
   * if a crash may have ended its previous attempt.
   */
  resume(cursor: GroupCursor, task: Task): boolean
}

export class DeliverySource {
  readonly jobs: WaitingJobs
  readonly #context: DeliverySourceContext
  readonly #topics: CursorTopics
  readonly #consumer: string
  readonly #from: CheckedPosition
  readonly #on: DeliverySourceEvents
  #match: CheckedQuery | undefined
  /** What the order of events depends on; see `ConsumerOptions.orderBy`. */
  readonly #orders = new Set<string>()
  #upcoming: UpcomingEvents | undefined
  /** The last event that was taken from `upcoming`, or the position before the first one. */
  #readId = 0n
  /** Its sequence, if the source reads one topic. */
  #readSequence = 0
  /**
   * Replayed dead letters that are not queued yet. Nothing starts until they are, because `orderBy` may put them first.
   */
  #pendingReplays: Job[] = []
  /** The jobs whose events a read has not found. */
  readonly #gone = new WeakSet<Job>()
  /** True while the source takes over the cursor or reads an event again; other deliveries wait. */
  #preparing = false
  /** True while a retry waits, because the reader may find a new event, which should go first. */
  #awaitsNew = false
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
    jobs: WaitingJobs,
    on: DeliverySourceEvents,
  ) {
    this.#context = context
    this.#topics = topics
    this.#consumer = consumer
    this.#from = from
    this.jobs = jobs
    this.#on = on
  }

  /** True if `next` may have an event soon, although none is appended or settled. */
  get isReading(): boolean {
    return this.#preparing || this.#upcoming?.isReading === true
  }

  /** About how many events in memory could be delivered now. */
  get readyCount(): number {
    return this.jobs.readyCount + (this.#upcoming?.count ?? 0)
  }

  /** The id of the last event that was read, also ahead. */
  get lastReadId(): bigint {
    return this.#upcoming?.lastId ?? this.#readId
  }

  /** Returns the next event to deliver, if it is available. It stays the next one until `jobs` starts or skips it. */
  next(cursor: GroupCursor): NextDelivery | undefined {
    this.start(cursor)
    if (this.#preparing) return undefined
    if (this.#pendingReplays.length > 0)
      return this.#prepare(cursor, () => this.#enqueueReplays(cursor))
    for (;;) {
      this.#readOn(cursor)
      const hadNew = this.jobs.hasNextNew
      const job = this.jobs.first()
      // A replayed dead letter may have got ahead of the next new event.
      if (job === undefined && hadNew) continue
      if (job === undefined) return this.#reportIfFull()
      this.#awaitsNew = this.jobs.lacksNextNew && this.#upcoming!.isReading
      if (this.#awaitsNew) return undefined
      if (!this.#isGone(job)) {
        if (job.event !== undefined) return job as NextDelivery
        return this.#prepare(cursor, () => this.#readAgain(cursor, job))
      }
      this.jobs.skip(job)
      this.settle(cursor, job.task)
      // An error while storing ends the group.
      cursor.store().catch(() => undefined)
    }
  }

  /** Takes over the cursor, unless that is done or in flight. */
  start(cursor: GroupCursor): void {
    if (!this.#preparing && !cursor.isOwned) this.#prepare(cursor, () => this.#begin(cursor))
  }

  /** Whether nothing is to be delivered at this moment. Reads on as `next` does. */
  async isDrained(cursor: GroupCursor): Promise<boolean> {
    let next = this.next(cursor)
    while (next !== undefined && this.#context.ignores?.(next.event)) {
      this.jobs.skip(next)
      this.settle(cursor, next.task)
      next = this.next(cursor)
    }
    // `countsUnread` is true while the stored record counts events that were not read again yet.
    if (this.jobs.hasDue || this.#preparing || cursor.progress.countsUnread) return false
    return !(await this.#context.hasAfter(this.#topics.selector, this.#readId, this.#match))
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
    if (this.#upcoming === undefined) this.jobs.reset(this.#orders)
    return this.#upcoming === undefined
  }

  /** Records that an event was acknowledged or no longer exists, and continues with those behind it. */
  settle(cursor: GroupCursor, task: Task): void {
    cursor.progressOf(task).settle(task)
    this.jobs.leave(task)
  }

  /** Drops the events that were read, because the next cursor has another position. */
  restart(): void {
    this.#pendingReplays = []
    this.jobs.reset(this.#orders)
    void this.#upcoming?.close()
    this.#upcoming = undefined
  }

  /** Drops what was read ahead, because these events were redacted or deleted. */
  forget(cursor: GroupCursor, isStale: (event: LogEvent) => boolean): void {
    this.#forgotten++
    this.jobs.forget(isStale)
    if (this.#upcoming !== undefined) this.#follow(cursor)
  }

  /** Stops reading. */
  async close(): Promise<void> {
    this.#closed = true
    await this.#upcoming?.close()
  }

  /** A trim may have removed an event since it was read ahead. */
  #isGone(job: Job): boolean {
    if (job.event === undefined && this.#gone.has(job)) return true
    return this.#context.isTrimmed(job.task)
  }

  /** Runs a step that the next delivery needs, and then continues. */
  #prepare(cursor: GroupCursor, step: () => Promise<void>): undefined {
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
    const { id, sequence } = await cursor.takeOver(this.#from)
    // The cursor was moved meanwhile: the source starts again with the next cursor.
    if (cursor.isOver || this.#closed) return
    this.#readId = id
    this.#readSequence = sequence
    this.#follow(cursor)
    const search = {
      replays: cursor.replays,
      topics: this.#topics.name,
      consumer: this.#consumer,
      isOver: () => cursor.isOver || this.#closed,
      found: (task: Task, letter: LogEvent) =>
        this.#enqueue(this.#replayJob(cursor, task), originalOf(letter)),
    }
    for (const letters of cursor.replays.topics) {
      await findReplays(search, letters, this.#context.readFrom(letters.topic, letters.firstId))
      if (search.isOver()) return
      await cursor.storeAttempts()
    }
  }

  /** Delivers dead letters that went back to the consumer. */
  replay(cursor: GroupCursor, { topic, letters }: Omit<GivenBack, 'isStored'>): void {
    for (const letter of letters) {
      const task = cursor.replays.begin(topic, letter)
      if (task !== undefined) this.#pendingReplays.push(this.#replayJob(cursor, task))
    }
  }

  #replayJob(cursor: GroupCursor, task: Task): Job {
    const { replays } = cursor
    const attempt = replays.attempts(task) + 1
    const isSuspect = attempt > 1 && this.#on.resume(cursor, task)
    const job = retryJob(task, attempt, replays.dueMs(task) ?? this.#context.elapsedMs())
    job.isSuspect = isSuspect
    return job
  }

  /** Reads the events if necessary, because only they have the values of `orderBy` and `limitEach`. */
  async #enqueueReplays(cursor: GroupCursor): Promise<void> {
    const needsEvents = this.jobs.isOrdered || this.jobs.hasValues
    for (const job of this.#pendingReplays.splice(0)) {
      const event = needsEvents ? await this.#read(job.task) : undefined
      if (cursor.isOver || this.#closed) return
      this.#enqueue(job, event)
    }
  }

  #enqueue(job: Job, event: LogEvent | undefined): void {
    if (event !== undefined) this.jobs.enter(job.task, event)
    this.jobs.add(job, event)
  }

  async #assertNoDamage(event: LogEvent): Promise<void> {
    const damage = await this.#context.damageBefore(event)
    if (damage !== undefined) throw damage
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
      // The reader may call this from within `next`.
      if (this.#awaitsNew) void Promise.resolve().then(this.#on.ready)
      this.#on.caughtUp()
    }
    const reader = this.#context.follow(selector, position, this.#match, onCaughtUp)
    const onArrival = (): void => {
      if (this.#looksAhead(cursor)) this.#readOn(cursor)
      this.#on.ready()
    }
    // A gap in the sequences comes from a trim or from damage, and damage must not be skipped.
    const checkFirst = (event: LogEvent): Promise<void> | undefined =>
      getsAll && event.sequence > this.#readSequence + 1 ? this.#assertNoDamage(event) : undefined
    const upcoming = new UpcomingEvents(reader, onArrival, this.#on.failure, checkFirst)
    this.#upcoming = upcoming
  }

  /** True while too many events are unsettled to read new ones. */
  #isFull(): boolean {
    const { leaseCount, count } = this.jobs
    if (leaseCount <= inFlightEventsMax / 2 && count <= retriesMax / 2) this.#wasFull = false
    return leaseCount >= inFlightEventsMax || count >= retriesMax
  }

  /** Call it when nothing can start. It reports only the start of this state. */
  #reportIfFull(): undefined {
    if (this.#wasFull || !this.#isFull()) return
    this.#wasFull = true
    this.#on.full(this.jobs.leaseCount, this.jobs.count)
  }

  /** Whether an unread event may start before those that wait: that of another value, or a retry. */
  #looksAhead({ progress }: GroupCursor): boolean {
    return this.jobs.hasValues || progress.hasUnreadRetries
  }

  /** Makes jobs of the events that the reader has, as far as the choice of the next job needs them. */
  #readOn(cursor: GroupCursor): void {
    while ((!this.jobs.hasNextNew || this.#looksAhead(cursor)) && !this.#isFull()) {
      const event = this.#upcoming!.take()
      if (event === undefined) return
      this.#readId = event.id
      this.#readSequence = event.sequence
      // It passes over the dead letters of its own topics, and events that are inherited as finished or not wanted.
      if (isCopyWithin(this.#topics.selector, event) || cursor.isSurplus(event)) cursor.pass(event)
      else this.#add(cursor, event)
    }
  }

  #add(cursor: GroupCursor, event: LogEvent): void {
    const { progress } = cursor
    const task = progress.read(event)
    if (task === undefined) return
    const hasLanes = this.jobs.enter(task, event)
    const attempt = progress.attempts(task) + 1
    const isSuspect = attempt > 1 && this.#on.resume(cursor, task)
    // The delay of an ignored event matters only to those behind it.
    const isMoot = !hasLanes && this.#context.ignores?.(event) === true
    // A trim may have removed the event since it was read ahead.
    const isNew = isMoot || !progress.isPostponed(task) || this.#context.isTrimmed(task)
    const dueMs = isNew ? undefined : progress.dueMs(task)
    const job = isNew ? newJob(task, attempt) : retryJob(task, attempt, dueMs ?? 0)
    job.isSuspect = isSuspect
    if (dueMs === undefined) this.jobs.load(job, event)
    this.jobs.add(job, event)
  }

  async #readAgain(cursor: GroupCursor, job: Job): Promise<void> {
    const forgotten = this.#forgotten
    const event = await this.#read(job.task)
    if (cursor.isOver || this.#closed || forgotten !== this.#forgotten) return
    if (event === undefined) this.#gone.add(job)
    else this.jobs.load(job, event)
  }

  async #read(task: Task): Promise<LogEvent | undefined> {
    const stored = await this.#context.readOne(task.topic, task.id)
    return stored !== undefined && ReplayProgress.isReplay(task) ? originalOf(stored) : stored
  }
}
