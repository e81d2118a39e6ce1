/**
 * The jobs that a group has read, and that no worker holds. Each waits in one of three places:
 *
 *     for its time (`unsettled-events.ts`) ──▶ for its turn (`fair-job-queue.ts`) ◀──▶ for other events (`lanes.ts`)
 *
 * A job may have lost its right to start since it got its turn, so `first` checks the lanes and the job's value again.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import type { Job, NextDelivery } from './job.js'
import { KeptEvents } from './kept-events.js'
import { Lanes } from './lanes.js'
import type { Task } from './progress.js'
import { FairJobQueue } from './fair-job-queue.js'
import type { UnsettledEvents } from './unsettled-events.js'

/** What the jobs need to know of `limitEach`. */
export interface JobLimits {
  /** Undefined while no worker has the option. */
  readonly by: string | undefined
  keyOf(event: LogEvent): string | undefined
  allows(key: string): boolean
}

export class WaitingJobs {
  readonly #unsettled: UnsettledEvents
  readonly #limits: JobLimits
  readonly #turns: FairJobQueue
  #kept = new KeptEvents()
  /** Undefined if all events may be delivered at the same time. */
  #lanes: Lanes | undefined

  constructor(unsettled: UnsettledEvents, limits: JobLimits) {
    this.#unsettled = unsettled
    this.#limits = limits
    this.#turns = new FairJobQueue((key) => limits.allows(key))
  }

  get count(): number {
    return this.#unsettled.retryCount + this.#turns.size + (this.#lanes?.waiting ?? 0)
  }

  /** Number of events that workers hold. */
  get leaseCount(): number {
    return this.#unsettled.leaseCount
  }

  /** True if a job waits only for a worker or for its limit. */
  get hasDue(): boolean {
    return this.#turns.size > 0
  }

  /** True if a new event waits for a worker, so that no later one can be next. Never true with `limitEach`. */
  get hasNextNew(): boolean {
    return !this.hasValues && this.#turns.hasNew
  }

  /** True if a retry would take the turn of a new event, because none was read. Never true with `limitEach`. */
  get lacksNextNew(): boolean {
    return !this.hasValues && this.#turns.lacksNew
  }

  /** True while `limitEach` applies. */
  get hasValues(): boolean {
    return this.#limits.by !== undefined
  }

  get isOrdered(): boolean {
    return this.#lanes !== undefined
  }

  /** Drops all jobs. The next ones keep the order of these names; see `ConsumerOptions.orderBy`. */
  reset(orders: ReadonlySet<string>): void {
    this.#turns.takeAll()
    this.#kept = new KeptEvents()
    this.#lanes = orders.size === 0 ? undefined : new Lanes(orders, (job) => this.#queue(job))
  }

  /** Gives an event its places in the lanes, and returns whether it has any. Call it before `add`. */
  enter(task: Task, event: LogEvent): boolean {
    this.#lanes?.enter(task, event)
    return this.#lanes?.has(task) === true
  }

  /** `event` tells the job's value. It stays in memory only if `load` has got it. */
  add(job: Job, event: LogEvent | undefined): void {
    job.key = event && this.#limits.keyOf(event)
    const isKept = this.#lanes?.keep(job) === true
    if (isKept || this.hasValues || this.hasNextNew || job.dueMs !== undefined)
      this.#kept.dropIfFull(job)
    if (!isKept) this.#queue(job)
  }

  /** The job that starts next. If it lacks its event, call `load`. */
  first(): Job | undefined {
    for (const job of this.#unsettled.takeDue()) this.#queue(job)
    for (let job = this.#turns.first(); job !== undefined; job = this.#turns.first()) {
      // A redaction or another `by` changes the value.
      const key = job.event === undefined ? job.key : this.#limits.keyOf(job.event)
      const isKept = this.#lanes?.keep(job) === true
      if (!isKept && key === job.key) return job
      this.#turns.removeFirst(false)
      job.key = key
      this.#kept.dropIfFull(job)
      if (!isKept) this.#turns.add(job)
    }
    return undefined
  }

  /** Gives a job its event. */
  load(job: Job, event: LogEvent): void {
    this.#kept.keep(job, event)
  }

  /** Removes the job that `first` has just returned, because a worker gets it. */
  start(job: NextDelivery): void {
    this.#turns.removeFirst(true)
    this.#kept.release(job)
    this.#lanes?.hold(job.task)
  }

  /** Removes the job that `first` has just returned, although no worker gets it. */
  skip(job: Job): void {
    this.#turns.removeFirst(false)
    this.#kept.release(job)
  }

  /** Records that the delivery of an event has ended. */
  release(task: Task): void {
    this.#lanes?.release(task)
  }

  /** Frees the events that have waited for a settled one. */
  leave(task: Task): void {
    this.#lanes?.leave(task)
  }

  /** See `FairJobQueue.wake`. */
  wake(key?: string): void {
    this.#turns.wake(key)
  }

  /** Call it when `by` has changed. A job whose event is not in memory finds its value when it comes first. */
  regroup(): void {
    for (const job of this.#turns.takeAll()) {
      job.key = job.event && this.#limits.keyOf(job.event)
      this.#turns.add(job)
    }
  }

  /** Drops these events from memory, so that they are read again. Their jobs keep their places. */
  forget(isStale: (event: LogEvent) => boolean): void {
    this.#kept.dropAll(isStale)
  }

  #queue(job: Job): void {
    if (!this.hasValues) job.key = undefined
    if (job.rank === undefined) this.#unsettled.retry(job)
    else this.#turns.add(job)
  }
}
