/**
 * The deliveries of a consumer group, from their reservation to their end.
 *
 *     unread --read--> reserved --begin--> begun --ack--> settled --(none before it)--> committed
 *                       ^   |                |
 *    delivered again,   |   |not handed over |nack, timeout, close
 *            when due   |   v                v
 *                       +-- retry <----------+---(attempts used up)---> dead letter, settled
 *
 * An attempt counts, and its timeout starts, only when the program has received the event: an
 * instance may reserve events ahead of time. A postponed event goes back to `retry` without using its attempt.
 * A last attempt begins only after its count is synced, and nothing but its program takes that count back.
 *
 * An *instance* is a worker as the group sees it, and its *program* is the user's code with the handlers. To *bury* an
 * event means to make it a dead letter. A job is *suspect* if its previous attempt may have ended in a crash.
 *
 * A `Lease` is one delivery. Between `reserved` and `begun`, it is `sent`: on its way to a program that waits for it.
 * A *remote* program uses a connection, and it *ends with the log* if it still runs in the log's process. `isCounted`
 * tells whether the cursor counts the lease's attempt.
 *
 * A first attempt may begin *early*, before its count is stored. For programs in this process, the cursor then needs a
 * *mark*: the id up to which jobs may have begun. After a crash, the jobs up to it are in *doubt*, and cannot begin
 * early again; see `position/early-starts.ts`.
 */
import { letterTopicOf } from '../../../../contract/consumer/letter-topic.js'
import type { SettlingAction } from '../../../../contract/consumer/base-delivery.js'
import { deadLetterPart, noAckText } from '../../../../contract/consumer/dead-letter.js'
import { delayAfterCloseMs } from '../../../../contract/consumer/retry-delay.js'
import { type GoetheError, isGoetheError } from '../../../../contract/errors.js'
import type { Redactor } from '../../../../contract/format/redaction-mark.js'
import type { DeliverySource } from '../reading/delivery-source.js'
import type { GroupContext } from '../group-context.js'
import type { GroupCursor } from '../position/group-cursor.js'
import {
  type GroupInstance,
  type Lease,
  abortSignalOf,
  expiredError,
  isCounted,
  isLastAttempt,
  reportLoss,
  retryDelayOf,
} from '../group-instance.js'
import { redactedDeliveryError } from '../../../../contract/consumer/redacted-delivery.js'
import type { InterruptedEvents } from '../queries/interrupted-events.js'
import { ReplayProgress } from '../progress/replay-progress.js'
import { type Job, type NextDelivery, retryJob, returnedJob } from '../job.js'
import type { UnsettledEvents } from '../waiting/unsettled-events.js'

interface GroupParts {
  /** The name of the consumer's topics. */
  readonly topics: string
  readonly consumer: string
  readonly source: DeliverySource
  readonly interrupted: InterruptedEvents
  cursor(): GroupCursor
  /** The error that has ended the group, if any. */
  failure(): unknown
  /** An instance may have room, or an event may be free. */
  serve(): void
  /** A program has received an event. */
  begun(lease: Lease): void
}

type Nack = Extract<SettlingAction, { action: 'nack' }>

/** Why an attempt has failed. */
type Failure = Partial<Pick<Nack, 'error' | 'stack' | 'permanent'> & Pick<Job, 'isSuspect'>>

export class GroupDeliveries {
  /** Dead letters that are being written. */
  readonly burials = new Set<Promise<unknown>>()
  readonly #context: GroupContext
  readonly #unsettled: UnsettledEvents
  readonly #group: GroupParts

  constructor(context: GroupContext, unsettled: UnsettledEvents, group: GroupParts) {
    this.#context = context
    this.#unsettled = unsettled
    this.#group = group
  }

  /**
   * Records that the event is on its way to a program that waits for it; its timeout starts now.
   */
  send(lease: Lease, nowMs?: number): void {
    if (lease.stage !== 'reserved' || lease.outcome !== undefined) return
    lease.stage = 'sent'
    const counted = isCounted(lease) ? lease.attempt : lease.attempt - 1
    const progress = this.#cursor.progressOf(lease.task)
    const wasPostponed = progress.isPostponed(lease.task)
    if (wasPostponed) this.#group.interrupted.notePostponed(lease, false)
    if (counted > 0 || wasPostponed) progress.delivered(lease.task, counted)
    // The stored cursor may still call the event delayed.
    if (lease.attempt > 1 || wasPostponed) this.#cursor.storeLater()
    this.#unsettled.setDeadline(lease, this.#deadlineMs(lease, nowMs))
  }

  /**
   * Lets a program keep a prefetched event at least as long as a running one, because it may begin the event before it
   * tells the log.
   */
  lend(lease: Lease): void {
    if (lease.outcome !== undefined) return
    this.#unsettled.setDeadline(lease, Math.max(lease.deadlineMs, this.#deadlineMs(lease)))
  }

  /** Records that the program has received the event. */
  begin(lease: Lease): void {
    if (lease.stage === 'begun') return
    lease.begunMs = this.#context.elapsedMs()
    this.send(lease, lease.begunMs)
    const lacksCount = !isCounted(lease) && lease.outcome === undefined
    lease.stage = 'begun'
    if (lacksCount) {
      this.#cursor.progressOf(lease.task).delivered(lease.task, lease.attempt)
      if (!this.mustAwaitCount(lease)) this.#storeSoon()
      // An error while storing ends the group, and so the delivery.
      else lease.counted = this.#cursor.storeStart(isLastAttempt(lease)).catch(() => undefined)
    }
    this.#group.begun(lease)
  }

  /** Begins the attempt, and stores it with the next write. Returns false if the job must wait for `storeAttempt`. */
  beginEarly(lease: Lease): boolean {
    const { earlyStarts } = this.#cursor
    if (lease.outcome !== undefined || !earlyStarts.begins(lease, this.#context.elapsedMs()))
      return false
    this.begin(lease)
    this.#storeSoon()
    return true
  }

  /**
   * Stores the attempt before the program receives the event. If the event crashes the process each
   * time, its attempts still count.
   */
  async storeAttempt(lease: Lease): Promise<void> {
    if (lease.outcome !== undefined) return
    this.#cursor.earlyStarts.mark(this.#group.source.lastReadId)
    this.send(lease)
    lease.deadlineMs = Infinity
    await this.#cursor.storeStart(isLastAttempt(lease)).catch((error: unknown) => {
      // The cursor was moved meanwhile, and the event is not delivered.
      if (lease.outcome !== 'lost' || !isGoetheError(error, 'GOETHE_FENCED')) throw error
    })
    if (lease.outcome === undefined) this.#unsettled.setDeadline(lease, this.#deadlineMs(lease))
  }

  /** For a remote program that ends with the log: resolves when it may get these events, unless they are lost by then. */
  async storeMark(leases: readonly Lease[]): Promise<void> {
    const cursor = this.#cursor
    cursor.earlyStarts.mark(this.#group.source.lastReadId)
    if (leases.some((lease) => cursor.earlyStarts.lacksMark(lease)))
      await cursor.storeAttempts().catch(() => undefined)
  }

  /** Whether a remote program may begin the event before it tells the log. */
  mayBeginEarly(lease: Lease): boolean {
    return this.#cursor.earlyStarts.allows(lease)
  }

  /** Whether a remote program must wait until the log has stored the attempt. */
  mustAwaitCount(lease: Lease): boolean {
    return isLastAttempt(lease) || (lease.instance.endsWithLog && !this.mayBeginEarly(lease))
  }

  /** Ends the delivery of a remote program that has not come back. */
  abandon(lease: Lease): void {
    if (lease.outcome !== undefined) return
    this.#doubt(lease)
    if (lease.stage !== 'begun') return this.release(lease)
    // A job that crashes each process would keep all others from running, so its second interruption delays it.
    const delayMs = lease.isSuspect ? retryDelayOf(lease) : 0
    const error = 'The worker has lost its connection before an ack'
    // An error while storing ends the group.
    this.#interrupt(lease, delayMs, error).catch(() => undefined)
    void Promise.resolve().then(() => this.#group.serve())
  }

  /** Resolves when the acknowledgement is stored. */
  ack(lease: Lease): Promise<void> {
    if (lease.outcome === 'lost') return Promise.reject(this.lossOf(lease))
    lease.outcome ??= this.#settle(lease)
    return lease.outcome
  }

  /** The default delay depends on the number of attempts. */
  async nack(lease: Lease, { delayMs, ...failure }: Nack): Promise<void> {
    if (lease.outcome === 'lost') throw this.lossOf(lease)
    if (lease.outcome !== undefined) return lease.outcome
    this.begin(lease)
    await this.#giveBack(lease, delayMs ?? retryDelayOf(lease), failure)
    this.#group.serve()
  }

  /** Delivers the event again after the delay, as the same attempt. Resolves when that is stored. */
  async postpone(lease: Lease, delayMs: number): Promise<void> {
    if (lease.outcome === 'lost') throw this.lossOf(lease)
    if (lease.outcome !== undefined) return lease.outcome
    this.begin(lease)
    const dueMs = this.#context.elapsedMs() + delayMs
    const job = retryJob(lease.task, lease.attempt, dueMs, lease.key)
    job.isSuspect = lease.isSuspect
    this.release(lease, job)
    this.#group.interrupted.notePostponed(lease, delayMs > 0)
    if (delayMs > 0) this.#cursor.progressOf(lease.task).postpone(lease.task, dueMs)
    await this.#cursor.store()
  }

  /** Delivers the event again without counting this attempt. By default, it keeps its position in the queue. */
  release(lease: Lease, job: Job = returnedJob(lease)): void {
    if (lease.outcome !== undefined) throw this.lossOf(lease)
    lease.outcome = 'lost'
    this.#unsettled.release(lease)
    const { task, attempt } = lease
    if (isCounted(lease)) this.#cursor.progressOf(task).takeBack(task, attempt)
    this.#unsettled.retry(job)
    // Instances release many events at once. This waits until all are released, so that the first
    // one is delivered first.
    void Promise.resolve().then(() => {
      this.#group.serve()
    })
  }

  extend(lease: Lease): void {
    if (lease.outcome !== undefined) throw this.lossOf(lease)
    this.begin(lease)
    lease.deadlineMs = this.#deadlineMs(lease)
  }

  /** Ends the deliveries of an instance that leaves. */
  async takeFrom(instance: GroupInstance, reason: GoetheError): Promise<void> {
    const all = this.#unsettled.leases.filter((lease) => lease.instance === instance)
    for (const lease of all) abortSignalOf(lease, reason)
    for (const lease of all) if (lease.stage !== 'begun') this.release(lease)
    // If storing fails, the group has failed and its instances hold nothing any more.
    const failed = all.filter(({ stage }) => stage === 'begun')
    await Promise.allSettled(
      failed.map((lease) => {
        const delayMs = delayAfterCloseMs(lease.task.sequence, lease.attempt, instance.options)
        return this.#interrupt(lease, delayMs, 'The consumer was closed before an ack')
      }),
    )
  }

  /** Redacts the events that instances hold. */
  redact(redact: Redactor): void {
    for (const lease of this.#unsettled.leases) {
      const event = redact(lease.event)
      if (event === undefined) continue
      lease.event = event
      lease.isRedacted = true
      if (lease.stage !== 'reserved') continue
      // A client drops the event if it has fetched it ahead.
      this.release(lease)
      reportLoss(lease, this.lossOf(lease))
    }
  }

  /** Ends deliveries that timed out, and continues with events whose retry is due. */
  expire(expired: readonly Lease[]): void {
    for (const lease of expired) {
      this.#doubt(lease)
      if (lease.stage === 'reserved') this.release(lease)
      // An error while storing has already ended the group.
      else {
        const { options, isRemote } = lease.instance
        const why = { error: noAckText(options.ackTimeoutMs), isSuspect: isRemote }
        this.#giveBack(lease, retryDelayOf(lease), why).catch(() => undefined)
      }
      reportLoss(lease, this.lossOf(lease))
    }
    this.#group.serve()
  }

  /** Makes the event a dead letter in the named topic, or else in the default one. */
  async bury(
    { event, task }: Pick<NextDelivery, 'event' | 'task'>,
    named: string | undefined,
    attempts: number,
    error: string | undefined,
    stack?: string,
  ): Promise<void> {
    const cursor = this.#cursor
    const given = {
      consumer: this.#group.consumer,
      topics: this.#group.topics,
      attempts,
      error,
      stack,
      isNamed: named !== undefined,
    }
    const deadLetter = named ?? letterTopicOf(event.topic)
    const buried = cursor.write({ task, letter: deadLetterPart(event, deadLetter, given) })
    this.burials.add(buried)
    try {
      await buried
    } finally {
      this.burials.delete(buried)
    }
    if (!cursor.isOver) this.#group.source.jobs.leave(task)
    this.#group.serve()
    this.#context.onDeadLetter(event, deadLetter, attempts, error)
  }

  /** The reason why a delivery can no longer be acknowledged. */
  lossOf(lease: Lease): unknown {
    const { consumer } = this.#group
    const wasTakenBack = lease.isRedacted && lease.stage === 'reserved'
    return (
      this.#group.failure() ??
      (wasTakenBack ? redactedDeliveryError(lease.event, consumer) : expiredError(lease, consumer))
    )
  }

  get #cursor(): GroupCursor {
    return this.#group.cursor()
  }

  /** The program of a delivery is lost. If it is a remote one, it may have begun the event without telling the log. */
  #doubt(lease: Lease): void {
    const { isRemote, options } = lease.instance
    if (!isRemote || options.maxAttempts === Infinity) return
    if (this.#cursor.earlyStarts.doubt(lease)) this.#storeSoon()
  }

  #storeSoon(): void {
    // An error while storing ends the group.
    if (this.#cursor.storing === undefined) this.#cursor.storeAttempts().catch(() => undefined)
  }

  #settle(lease: Lease): Promise<void> {
    this.#group.interrupted.settle(lease.event)
    this.#unsettled.release(lease)
    this.#group.source.settle(this.#cursor, lease.task)
    lease.instance.unstoredAcks++
    lease.instance.nextAcks++
    this.#group.serve()
    return this.#cursor.storeAck()
  }

  /** Ends an attempt whose program is gone. A stored delay alone would look like an ordinary failure. */
  #interrupt(lease: Lease, delayMs: number, error: string): Promise<void> {
    const stored = this.#giveBack(lease, delayMs || undefined, { error, isSuspect: true })
    // Among the interrupted events, the job stays suspect after a restart.
    if (delayMs > 0 && !ReplayProgress.isReplay(lease.task))
      this.#group.interrupted.ids.add(lease.task.id)
    return stored
  }

  /**
   * Schedules a retry after a delay, or moves the event to the dead-letter topic if its attempts
   * are used up. Without a delay, the event keeps its position in the queue.
   */
  async #giveBack(lease: Lease, delayMs: number | undefined, failure: Failure): Promise<void> {
    const { error, stack, permanent: isLast, isSuspect = false } = failure
    const { task, attempt, instance } = lease
    lease.outcome = 'lost'
    this.#unsettled.release(lease)
    const { maxAttempts, deadLetter } = instance.options
    // The error may quote what the program has received.
    const why = lease.isRedacted ? undefined : error
    if (isLast || attempt >= maxAttempts) {
      await this.bury(lease, deadLetter, attempt, why, stack)
      return
    }
    if (!isCounted(lease)) this.#cursor.progressOf(task).delivered(task, attempt)
    this.#group.interrupted.settle(lease.event)
    let job: Job
    if (delayMs === undefined) job = returnedJob(lease, attempt + 1)
    else {
      if (delayMs > 0) this.#context.onDelayed(lease.event.id, attempt, why)
      const dueMs = this.#context.elapsedMs() + delayMs
      if (delayMs > 0) this.#cursor.progressOf(task).postpone(task, dueMs)
      job = retryJob(task, attempt + 1, dueMs, lease.key)
    }
    job.isSuspect = isSuspect
    this.#unsettled.retry(job)
    // Makes the number of attempts and the delay survive a restart.
    await this.#cursor.store()
  }

  #deadlineMs({ instance }: Lease, nowMs = this.#context.elapsedMs()): number {
    return nowMs + instance.options.ackTimeoutMs
  }
}
