/**
 * The two records that all parts of a consumer group share. A `GroupInstance` is one worker, and a `Lease` is one
 * delivery to it. The worker's *program* is the user's code with the handlers, which may run in another process.
 */
import { GoetheError } from '../../../contract/errors.js'
import type { InstanceOptions } from '../../../contract/consumer/consumer-options.js'
import type { Job, NextDelivery } from './job.js'
import { retryDelayMs } from '../../../contract/consumer/retry-delay.js'

/** One instance of a consumer, as its group sees it. */
export interface GroupInstance {
  readonly options: InstanceOptions
  /** True if its program is at the other end of a connection. */
  isRemote: boolean
  /** True if its program uses a socket, but runs in the process of the log. */
  readonly endsWithLog: boolean
  /** True if `run` handles its events in the process of the log. */
  usesRun: boolean
  /**
   * True if its last wait ended together with that of another instance, and it has held events ever since. It then gets
   * only its share of the ready events.
   */
  isCompeting: boolean
  /** True if it only finishes its jobs, and must use no more starts of `limitEach`. */
  hasWithdrawn: boolean
  /** True while it holds a job that must run alone. */
  hasLoneJob: boolean
  /**
   * True if it was offered the jobs that busy instances have passed over because a job must run alone, and has got no
   * job since.
   */
  hadOffer: boolean
  /** Number of unacknowledged deliveries. */
  inFlight: number
  /** Its acknowledgements that are not stored yet, and how many of them go with the next commit. */
  unstoredAcks: number
  nextAcks: number
}

/** What is known of the program when its instance joins. */
export interface InstanceProgram extends Partial<Pick<GroupInstance, 'isRemote' | 'endsWithLog'>> {
  /** The values of `orderBy` or `limitEach` for which its handlers still run from before it reconnected. */
  readonly busyKeys?: readonly string[]
  /** The name of its instance before it reconnected. */
  readonly formerName?: string | undefined
}

export function newInstance(
  options: InstanceOptions,
  { isRemote = false, endsWithLog = false }: InstanceProgram,
): GroupInstance {
  return {
    options,
    isRemote,
    endsWithLog,
    usesRun: false,
    isCompeting: false,
    hasWithdrawn: false,
    hasLoneJob: false,
    hadOffer: false,
    inFlight: 0,
    unstoredAcks: 0,
    nextAcks: 0,
  }
}

/** True if the program's handlers go on when the log's process ends. */
export function outlivesLog({ isRemote, endsWithLog }: GroupInstance): boolean {
  return isRemote && !endsWithLog
}

/** True if the next log must know for which keys its handlers run; see `handover.ts`. */
export function namesKeys({ options }: GroupInstance): boolean {
  return (options.orderBy ?? options.limitEach?.concurrency) !== undefined
}

export function mayTakeMore({ inFlight, options, hasWithdrawn }: GroupInstance): boolean {
  return inFlight < options.maxInFlight && !hasWithdrawn
}

/** True for the last attempt of a job that may have crashed its worker; see `lone-jobs.ts`. */
export function mustRunAlone(
  { isSuspect, attempt }: Job,
  { options, usesRun }: GroupInstance,
): boolean {
  return isSuspect && attempt === options.maxAttempts && (options.lastAttemptAlone ?? usesRun)
}

/** True if the job may have caused a crash, or if another crash would make it a dead letter. */
export function isRisky({ isSuspect, attempt }: Job, { options }: GroupInstance): boolean {
  return isSuspect || attempt === options.maxAttempts
}

/**
 * The state of a delivery. `reserved`: the event is set aside for the instance; no attempt counts.
 * `sent`: the event is on its way to a program that waits for it; the attempt counts if the timeout
 * passes, but not if the instance ends first. `begun`: the program has received the event, and the
 * attempt counts.
 */
type DeliveryStage = 'reserved' | 'sent' | 'begun'

/** Gives an event to one instance, until that settles it or the deadline passes. */
export interface Lease extends NextDelivery {
  /** True if the event was redacted during the lease. */
  isRedacted?: true
  readonly instance: GroupInstance
  stage: DeliveryStage
  /**
   * Time at which another instance gets the event unless the delivery has ended, in monotonic time.
   */
  deadlineMs: number
  /** When the instance has got the lease, in monotonic time. */
  readonly leasedMs: number
  /** When the program has received the event, in monotonic time. */
  begunMs: number
  /** With a rate of `limitEach`, the event may leave only when this has resolved. */
  startStored: Promise<void> | undefined
  /** Set once a remote program has asked for a count for which it waits. It also resolves if the delivery is lost. */
  counted: Promise<void> | undefined
  /** True if it was given back before it was on its way to a program. */
  isUnused?: true
  /** True once its deadline was extended by `stallGraceMs`, because the log's process was blocked. */
  hadGrace?: true
  /** How the delivery ended, if it has ended. */
  outcome: Promise<void> | 'lost' | undefined
  /** Called if the delivery ends without an action of its instance. */
  onLost: ((why: unknown) => void) | undefined
  /** Called if the consumer is paused before the program has received the event. */
  onRecall: (() => void) | undefined
  /** What the program holds, with the signal that tells it of a loss. */
  delivery: { abort(reason: unknown): void } | undefined
}

/** True if the event becomes a dead letter when this attempt fails. */
export function isLastAttempt({ attempt, instance }: Lease): boolean {
  return attempt >= instance.options.maxAttempts
}

/**
 * Whether the cursor counts the attempt. A remote program waits for the count if that must outlast a crash of the log, so
 * an event that is only on its way to that program has not begun.
 */
export function isCounted(lease: Lease): boolean {
  if (lease.stage !== 'sent') return lease.stage === 'begun'
  const { isRemote, endsWithLog } = lease.instance
  return !isRemote || !(endsWithLog || isLastAttempt(lease))
}

export function retryDelayOf({ task, attempt, instance }: Lease): number {
  return retryDelayMs(task.sequence, attempt, instance.options)
}

export function expiredError({ event }: Lease, consumer: string): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    `The delivery of sequence ${event.sequence} of topic '${event.topic}' to consumer ` +
      `'${consumer}' has ended: it was returned, it timed out, a seek moved its consumer, ` +
      'or its worker was closed. For slow work, extend the delivery or raise ackTimeoutMs',
    { details: { topic: event.topic, consumer } },
  )
}

/** Ends a delivery without an action of its instance. */
export function lose(lease: Lease, why: unknown): void {
  if (lease.outcome !== undefined) return
  lease.outcome = 'lost'
  reportLoss(lease, why)
}

/** Tells the server or the program that a delivery has ended without it. */
export function reportLoss(lease: Lease, why: unknown): void {
  lease.onLost?.(why)
  abortSignalOf(lease, why)
}

/** The program's listeners may call the group, so they run after the group has finished its change. */
export function abortSignalOf({ delivery }: Lease, why: unknown): void {
  if (delivery !== undefined) void Promise.resolve().then(() => delivery.abort(why))
}
