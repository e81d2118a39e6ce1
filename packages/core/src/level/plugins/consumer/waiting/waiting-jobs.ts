/**
 * The jobs that a consumer group has read, and that no worker is handling. A `Job` is the next delivery of an event,
 * and its `Task` identifies the event across deliveries. Each job waits in one of three places:
 *
 *     delayed (`unsettled-events.ts`) ──▶ ready (`fair-job-queue.ts`) ◀──▶ blocked (`lanes.ts`)
 *
 * - A delayed job waits until its retry is due.
 * - A ready job waits for a worker, or for the limit of its key. The key is its value of `limitEach`, such as a tenant.
 * - A blocked job waits for another event in its lane. A lane is the queue of the events with one value of `orderBy`.
 *
 * A ready job can become blocked or get another key, so `first` checks both again.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import { type Job, type NextDelivery, endDelay } from '../job.js'
import { KeptEvents } from './kept-events.js'
import { Lanes } from './lanes.js'
import type { Task, TaskTest } from '../progress/progress.js'
import { FairJobQueue } from './fair-job-queue.js'
import type { UnsettledEvents } from './unsettled-events.js'

/** What the jobs need to know of `limitEach`. */
export interface JobLimits {
  /** The `by` of `limitEach`. Undefined while no worker has that option. */
  readonly by: string | undefined
  keyOf(event: LogEvent): string | undefined
  /** Whether a job with this key may start now. */
  allows(key: string): boolean
}

export class WaitingJobs {
  readonly #unsettled: UnsettledEvents
  readonly #limits: JobLimits
  readonly #ready: FairJobQueue
  /** Limits how many events of waiting jobs stay in memory. The group reads the others again. */
  #eventCache = new KeptEvents()
  /** Undefined without `orderBy`, when all events may be delivered at the same time. */
  #lanes: Lanes | undefined
  /** How many jobs each topic has, from `add` until `leave`. */
  readonly #topicCounts = new Map<string, number>()

  constructor(unsettled: UnsettledEvents, limits: JobLimits) {
    this.#unsettled = unsettled
    this.#limits = limits
    this.#ready = new FairJobQueue((key) => limits.allows(key))
  }

  get count(): number {
    return this.#unsettled.retryCount + this.#ready.size + (this.#lanes?.waiting ?? 0)
  }

  /** Number of events that are leased to workers. */
  get leaseCount(): number {
    return this.#unsettled.leaseCount
  }

  get readyCount(): number {
    return this.#ready.size
  }

  /** True if at least one job is ready. */
  get hasDue(): boolean {
    return this.#ready.size > 0
  }

  /** True if a new event is ready, so that no later new event can be next. Never true with `limitEach`. */
  get hasNextNew(): boolean {
    return !this.hasValues && this.#ready.hasNew
  }

  /**
   * Retries and new events alternate. True if a new event should be next, but none is ready. Never true with
   * `limitEach`.
   */
  get lacksNextNew(): boolean {
    return !this.hasValues && this.#ready.lacksNew
  }

  /** True while `limitEach` applies. */
  get hasValues(): boolean {
    return this.#limits.by !== undefined
  }

  get isOrdered(): boolean {
    return this.#lanes !== undefined
  }

  /** What removals may change of the lanes. Undefined without `orderBy`. */
  get lanes(): Pick<Lanes, 'removeAll' | 'untag' | 'untagAll'> | undefined {
    return this.#lanes
  }

  /** Whether a job of this topic waits or runs. */
  hasTopic(topic: string): boolean {
    return this.#topicCounts.has(topic)
  }

  /** Drops the ready and the blocked jobs. Later jobs are ordered by `orders`; see `ConsumerOptions.orderBy`. */
  reset(orders: ReadonlySet<string>): void {
    this.#ready.takeAll()
    this.#topicCounts.clear()
    this.#eventCache = new KeptEvents()
    this.#lanes = orders.size === 0 ? undefined : new Lanes(orders, (job) => this.#enqueue(job))
  }

  /** Adds an event to its lanes, and returns whether it is in any. Call it before `add`. */
  enter(task: Task, event: LogEvent): boolean {
    this.#lanes?.enter(task, event)
    return this.#lanes?.has(task) === true
  }

  /** Adds a job. `event` only supplies its key; call `load` to keep the event in memory. */
  add(job: Job, event: LogEvent | undefined): void {
    this.#count(job.task, 1)
    job.key = event && this.#limits.keyOf(event)
    // `keep` stores the job in its lane if another event comes first there.
    const isBlocked = this.#lanes?.keep(job) === true
    // A job that may wait for long keeps its event in memory only if the cache has room.
    if (isBlocked || this.hasValues || this.hasNextNew || job.dueMs !== undefined)
      this.#eventCache.dropIfFull(job)
    if (!isBlocked) this.#enqueue(job)
  }

  /** Returns the job that starts next, without removing it. If its event is not in memory, call `load`. */
  first(): Job | undefined {
    for (const job of this.#unsettled.takeDue()) this.#enqueue(job)
    for (let job = this.#ready.first(); job !== undefined; job = this.#ready.first()) {
      // A redaction or a change of `by` can change the key.
      const key = job.event === undefined ? job.key : this.#limits.keyOf(job.event)
      const isBlocked = this.#lanes?.keep(job) === true
      if (!isBlocked && key === job.key) return job
      this.#ready.removeFirst(false)
      job.key = key
      this.#eventCache.dropIfFull(job)
      if (!isBlocked) this.#ready.add(job)
    }
    return undefined
  }

  /** Attaches the event to its job, and keeps it in memory. */
  load(job: Job, event: LogEvent): void {
    this.#eventCache.keep(job, event)
  }

  /** Removes the job that `first` has just returned, because a worker gets it. */
  start(job: NextDelivery): void {
    this.#ready.removeFirst(true)
    this.#eventCache.release(job)
    this.#lanes?.hold(job.task)
  }

  /** Removes the job that `first` has just returned, although no worker gets it. */
  skip(job: Job): void {
    this.#ready.removeFirst(false)
    this.#eventCache.release(job)
  }

  /** Records that a delivery has ended. The event stays in its lanes until `leave`, because it may be retried. */
  release(task: Task): void {
    this.#lanes?.release(task)
  }

  /** Removes a finished event from its lanes, which unblocks the next jobs. */
  leave(task: Task): void {
    this.#count(task, -1)
    this.#lanes?.leave(task)
  }

  /** Makes the retries due that `isOver` selects, also those that are blocked. */
  endDelays(isOver: TaskTest, nowMs: number): void {
    this.#unsettled.endDelays(isOver, nowMs)
    this.#lanes?.forEachBlocked((job) => endDelay(job, isOver, nowMs))
  }

  /** Has the ready queue check the limit of this key again, or those of all keys. */
  wake(key?: string): void {
    this.#ready.wake(key)
  }

  /**
   * Updates the keys of the ready jobs after `by` has changed. A job without its event gets its key later, in `first`.
   */
  regroup(): void {
    for (const job of this.#ready.takeAll()) {
      job.key = job.event && this.#limits.keyOf(job.event)
      this.#ready.add(job)
    }
  }

  /** Drops these events from memory, so that they are read again. Their jobs keep their places. */
  forget(isStale: (event: LogEvent) => boolean): void {
    this.#eventCache.dropAll(isStale)
  }

  #count({ topic }: Task, change: number): void {
    const count = (this.#topicCounts.get(topic) ?? 0) + change
    if (count > 0) this.#topicCounts.set(topic, count)
    else this.#topicCounts.delete(topic)
  }

  /** Adds a job to the delayed or the ready ones. A retry has no `rank` until it is due. */
  #enqueue(job: Job): void {
    if (!this.hasValues) job.key = undefined
    if (job.rank === undefined) this.#unsettled.retry(job)
    else this.#ready.add(job)
  }
}
