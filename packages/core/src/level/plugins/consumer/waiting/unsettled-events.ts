/**
 * Events that a consumer has read and not settled: instances hold them until their deadlines, or
 * they wait for a retry. One timer fires at the earliest of these times. An *instance* is one worker, a `Lease` is one
 * delivery, and an event is *settled* once it needs no further delivery.
 */
import type { Clock } from '../../../../contract/clock.js'
import { type GroupInstance, type Lease, isRisky, mustRunAlone } from '../group-instance.js'
import { reservedMsMax } from '../../../../contract/limits.js'
import { NumberMap } from '../../../../contract/consumer/number-map.js'
import { type Job, type NextDelivery, returnedJob } from '../job.js'
import type { TaskTest } from '../progress/progress.js'
import { RetryQueue } from './retry-queue.js'
import { silenceStepMs } from '../../../../contract/consumer/silence-timer.js'
import { lateTimerMs, stallGraceMs } from '../tuning.js'
import { WakeTimer } from '../wake-timer.js'

interface UnsettledListener {
  /** Gets the deliveries that timed out. It is also called when a retry is due. */
  due(expired: Lease[]): void
  /** A delivery has ended. */
  released(lease: Lease): void
}

const noJobs: readonly Job[] = []

export class UnsettledEvents {
  readonly #elapsedMs: () => number
  readonly #on: UnsettledListener
  readonly #leases = new NumberMap<Lease>()
  readonly #retries = new RetryQueue()
  /** Events that no present instance wants. */
  #parked: Job[] = []
  /**
   * Jobs that must not run beside a *risky* one, which may have caused a crash or is on its last attempt; see
   * `lone-jobs.ts`.
   */
  #apart: Job[] = []
  readonly #timer: WakeTimer
  #stopped = false

  /** `elapsedMs` is the monotonic time of the clock. */
  constructor(clock: Clock, elapsedMs: () => number, on: UnsettledListener) {
    this.#elapsedMs = elapsedMs
    this.#on = on
    this.#timer = new WakeTimer(clock, elapsedMs, (dueMs) => {
      this.#wake(dueMs)
    })
  }

  get leaseCount(): number {
    return this.#leases.size
  }

  /** Number of events that wait for a retry or for an instance. */
  get retryCount(): number {
    return this.#retries.size + this.#parked.length + this.#apart.length
  }

  get hasApart(): boolean {
    return this.#apart.length > 0
  }

  /** Deliveries that instances hold. */
  get leases(): Lease[] {
    return [...this.#leases.values()]
  }

  /** Reserves the event for an instance, whose program has not received it yet. */
  lease(instance: GroupInstance, next: NextDelivery, deadlineMs: number): Lease {
    const { event, task, attempt, isSuspect, dueMs, rank, key } = next
    const lease: Lease = {
      event,
      task,
      attempt,
      isSuspect,
      dueMs,
      rank,
      key,
      instance,
      stage: 'reserved',
      deadlineMs,
      outcome: undefined,
      leasedMs: deadlineMs - reservedMsMax,
      begunMs: 0,
      startStored: undefined,
      counted: undefined,
      onLost: undefined,
      onRecall: undefined,
      delivery: undefined,
    }
    instance.inFlight++
    // It has got a job, so it may again be offered those that busy instances have passed over.
    instance.hadOffer = false
    instance.hasLoneJob ||= mustRunAlone(next, instance)
    this.#leases.set(task.sequence, lease)
    this.#timer.wakeAt(nextLookMs(lease, lease.leasedMs))
    return lease
  }

  /** Starts the timeout of the instance, which ends at `deadlineMs`. */
  setDeadline(lease: Lease, deadlineMs: number): void {
    lease.deadlineMs = deadlineMs
    this.#timer.wakeAt(nextLookMs(lease, deadlineMs - lease.instance.options.ackTimeoutMs))
  }

  /** Removes a delivery from its instance. */
  release(lease: Lease): void {
    lease.instance.inFlight--
    if (isRisky(lease, lease.instance)) {
      lease.instance.hasLoneJob = false
      this.returnApart()
    }
    this.#leases.delete(lease.task.sequence)
    if (this.#leases.size + this.#retries.size === 0) this.#timer.stop()
    this.#on.released(lease)
  }

  /** Delivers the event again when the job is due. */
  retry(job: Job): void {
    this.#retries.add(job)
    if (!this.#stopped) this.#timer.wakeAt(job.dueMs ?? 0)
  }

  /** Keeps an event back until `unpark`. */
  park(job: Job): void {
    this.#parked.push(returnedJob(job))
  }

  /** Keeps a job back until a risky one ends. */
  keepApart(job: Job): void {
    this.#apart.push(returnedJob(job))
  }

  /** Makes the jobs of `keepApart` due. */
  returnApart(): void {
    for (const job of this.#apart.splice(0)) this.#retries.add(job)
  }

  /** Calls `due` at this time, or earlier. */
  wakeAt(timeMs: number): void {
    if (!this.#stopped) this.#timer.wakeAt(timeMs)
  }

  /** Makes the parked events due. */
  unpark(): void {
    for (const job of this.#parked.splice(0)) this.#retries.add(job)
  }

  /** Makes the delayed jobs due that `isOver` selects. If it selects a parked job, those become due too. */
  endDelays(isOver: TaskTest, nowMs: number): void {
    this.#retries.endDelays(isOver, nowMs)
    if (this.#parked.some(({ task }) => isOver(task))) this.unpark()
  }

  /** Removes and returns the jobs that are due. */
  takeDue(): readonly Job[] {
    return this.#retries.size === 0 ? noJobs : this.#retries.takeDue(this.#elapsedMs())
  }

  /** Drops all events; instances hold nothing any more. */
  clear(): void {
    for (const lease of this.leases) this.release(lease)
    this.#retries.clear()
    this.#parked = []
  }

  /** Stops the timer. */
  stop(): void {
    this.#stopped = true
    this.#timer.stop()
  }

  #wake(dueMs: number): void {
    const nowMs = this.#elapsedMs()
    const expired: Lease[] = []
    for (const lease of this.#leases.values()) {
      if (nowMs - dueMs >= lateTimerMs && suffersStalls(lease)) allowForStall(lease, dueMs, nowMs)
      if (lease.deadlineMs <= nowMs) expired.push(lease)
      else this.#timer.wakeAt(nextLookMs(lease, nowMs))
    }
    this.#timer.wakeAt(this.#retries.nextDueMs(nowMs))
    this.#on.due(expired)
  }
}

/** True if its ack or extension waits while this process is blocked; see `silence-timer.ts`. */
function suffersStalls({ instance }: Lease): boolean {
  // `usesRun` means that `run` handles its events in this process.
  return instance.isRemote || instance.usesRun
}

/** When the timer must fire for a delivery. If stalls matter, it fires in steps, because a late timer reveals them. */
function nextLookMs(lease: Lease, nowMs: number): number {
  if (!suffersStalls(lease)) return lease.deadlineMs
  return Math.min(lease.deadlineMs, nowMs + silenceStepMs(lease.instance.options.ackTimeoutMs))
}

/** Gives a delivery the time that it had left when the late timer was due. */
function allowForStall(lease: Lease, dueMs: number, nowMs: number): void {
  let leftMs = lease.deadlineMs - dueMs
  if (leftMs <= 0 && lease.hadGrace === undefined) {
    lease.hadGrace = true
    leftMs = stallGraceMs
  }
  const { ackTimeoutMs } = lease.instance.options
  lease.deadlineMs = Math.max(lease.deadlineMs, nowMs + Math.min(leftMs, ackTimeoutMs))
}
