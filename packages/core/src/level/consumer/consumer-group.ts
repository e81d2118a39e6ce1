/**
 * All instances of one consumer. The group reads the events in order and gives each
 * one to an instance that asks. It delivers an event again if the acknowledgement timeout passes or
 * the instance releases the event. The stored position is the last event before the first one that
 * is not acknowledged; acknowledgements beyond it are stored as ranges. One change of the cursor
 * stores many acknowledgements: those that arrive during a commit go with the next one.
 *
 *     unread --read--> reserved --begin--> begun --ack--> settled --(none before it)--> committed
 *                       ^   |                |
 *    delivered again,   |   |not handed over |nack, timeout, close
 *            when due   |   v                v
 *                       +-- retry <----------+---(attempts used up)---> dead letter, settled
 *
 * An attempt counts, and its timeout starts, only when the program has received the event: an
 * instance may reserve events ahead of time. A postponed event goes back to `retry` without using its attempt.
 */
import type { SettlingAction } from '../../contract/consumer/base-delivery.js'
import type { LogEvent } from '../../contract/api/log-event.js'
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import { endedByOthersError } from '../../contract/cursor/cursor-errors.js'
import type { GivenBack } from '../cursor/cursor-store.js'
import { deadLetterPart, noAckText } from '../../contract/consumer/dead-letter.js'
import { Dispatcher } from './dispatcher.js'
import { DeliverySource } from './delivery-source.js'
import { type GoetheError, isGoetheError } from '../../contract/errors.js'
import { GroupCursor } from './group-cursor.js'
import {
  type GroupInstance,
  type Lease,
  type InstanceProgram,
  abortSignalOf,
  expiredError,
  failsAtEnd,
  isCounted,
  isCountedLastAttempt,
  isTakenBackAtEnd,
  lose,
  newInstance,
  reportLoss,
  retryDelayOf,
} from './group-instance.js'
import type { InstanceOptions } from '../../contract/consumer/consumer-options.js'
import { GroupLimits } from './group-limits.js'
import { Handover } from './handover.js'
import { deliveriesPerTurn } from '../tuning.js'
import type { GroupContext } from './group-context.js'
import type { CheckedPosition } from '../../contract/arguments/position.js'
import { type NextDelivery, UnsettledEvents } from './unsettled-events.js'
import { WantedEvents } from './wanted-events.js'
import type { Redactor } from '../../contract/format/redaction-mark.js'
import { IdleWaits } from './idle-waits.js'
import type { AbortSignalLike } from '../../contract/api/abort-signal.js'

type Nack = Extract<SettlingAction, { action: 'nack' }>

/** Why an attempt has failed. */
type Failure = Partial<Pick<Nack, 'error' | 'stack' | 'permanent'>>

export class ConsumerGroup {
  readonly handover: Handover
  readonly limits: GroupLimits
  readonly #context: GroupContext
  readonly #topics: CursorTopics
  readonly #consumer: string
  readonly #instances = new Set<GroupInstance>()
  readonly #wanted: WantedEvents
  readonly #dispatcher: Dispatcher
  readonly #stopListening: () => void
  #cursor: GroupCursor
  readonly #unsettled: UnsettledEvents
  readonly #source: DeliverySource
  /** Dead letters that are being written. */
  readonly #burials = new Set<Promise<void>>()
  readonly #idleWaits = new IdleWaits({
    confirm: () => this.#context.confirm(),
    isIdle: (waitForRetries) => this.#isIdle(waitForRetries),
  })
  #failure: unknown
  #hasMadeWay = false

  constructor(
    context: GroupContext,
    topics: CursorTopics,
    consumer: string,
    from: CheckedPosition,
  ) {
    this.#context = context
    this.#topics = topics
    this.#consumer = consumer
    this.#wanted = new WantedEvents(context.clock, context.elapsedMs, {
      changed: () => {
        this.#selectWanted()
      },
      narrowed: context.onNarrowed,
    })
    this.handover = new Handover(context.clock, {
      start: () => this.#source.start(this.#cursor),
      storeWorkers: (count) => this.#cursor.storeWorkers(count),
      retry: ({ task, attempt }) => this.#unsettled.retry(task, attempt, 0),
      serve: () => this.#dispatcher.serve(),
    })
    this.#cursor = this.#newCursor()
    this.#unsettled = new UnsettledEvents(context.clock, context.elapsedMs, (expired) => {
      this.#onDue(expired)
    })
    this.#source = new DeliverySource(context, topics, consumer, from, this.#unsettled, {
      ready: () => this.#dispatcher.serve(),
      caughtUp: () => this.#changed(),
      full: context.onFull,
      failure: (error) => this.fail(error),
    })
    this.#dispatcher = new Dispatcher({
      source: this.#source,
      wanted: this.#wanted,
      handover: this.handover,
      unsettled: this.#unsettled,
      elapsedMs: context.elapsedMs,
      cursor: () => this.#cursor,
      hasEnded: () => this.#failure !== undefined,
      changed: () => this.#changed(),
      bury: (...given) => this.#bury(...given),
    })
    this.limits = new GroupLimits(context, this.#dispatcher, (error) => this.fail(error))
    this.#stopListening = context.cursors.listen(topics.name, consumer, (news) => {
      if (typeof news === 'object') this.#replay(news)
      else if (news === 'moved') this.#restart()
      else if (news === 'paused' || news === 'resumed') this.#setPaused(news === 'paused')
      // An heir may delete the cursor before this group has claimed it. The group then waits for the heir's workers.
      else if (this.#cursor.isClaimed || !context.isInheriting())
        this.fail(endedByOthersError(topics.name, consumer, news))
    })
  }

  /** The error that ended this group, if it has ended. */
  get failure(): unknown {
    return this.#failure
  }

  /** True if the group has ended without a fault, so that another one may go on. */
  get hasMadeWay(): boolean {
    return this.#hasMadeWay
  }

  /** True once the group has claimed its cursor. */
  get hasCursor(): boolean {
    return this.#cursor.isClaimed
  }

  /** True if the group knows all its queries, and none of them matches the event. */
  rejects(event: LogEvent): boolean {
    return this.#cursor.isOwned && this.#wanted.whoWants(event) === 'nobody'
  }

  get consumer(): string {
    return this.#consumer
  }

  get instanceCount(): number {
    return this.#instances.size
  }

  get isPaused(): boolean {
    return this.#cursor.isPaused === true
  }

  /** The deliveries that programs have received and not settled. */
  get running(): Lease[] {
    return this.#unsettled.leases.filter(({ stage }) => stage === 'begun')
  }

  join(options: InstanceOptions, program: InstanceProgram = {}): GroupInstance {
    const instance = newInstance(options, program)
    this.handover.join(instance, program)
    this.#instances.add(instance)
    this.#wanted.update(this.#instances, this.#cursor.progress.aheadId)
    const { orderBy } = options
    if (orderBy !== undefined && !this.#source.orderBy(orderBy)) void this.#reorder()
    this.limits.join(instance)
    return instance
  }

  /** Removes an instance; other instances get its unacknowledged events. */
  async leave(instance: GroupInstance, reason: GoetheError): Promise<void> {
    // The instances of a group that has ended hold nothing.
    if (!this.#instances.delete(instance) || this.#failure !== undefined) return
    this.#dispatcher.drop(instance, reason)
    this.handover.leave(instance)
    this.#idleWaits.fail(reason, instance)
    const all = this.#unsettled.leases.filter((lease) => lease.instance === instance)
    for (const lease of all) abortSignalOf(lease, reason)
    this.limits.leave(instance, reason)
    for (const lease of all) this.#wanted.interrupted.note(lease)
    for (const lease of all) if (!failsAtEnd(lease)) this.release(lease)
    // If storing fails, the group has failed and its instances hold nothing any more.
    const failed = all.filter(failsAtEnd)
    const why = { error: 'The consumer was closed before an ack' }
    await Promise.allSettled(failed.map((lease) => this.#giveBack(lease, 0, why)))
    if (this.#instances.size === 0) await this.makeWay(reason)
    else {
      this.#wanted.update(this.#instances, this.#cursor.progress.aheadId)
      this.#dispatcher.serve()
    }
  }

  /**
   * Reserves the next event for an instance. Resolves once there is an event and the instance may
   * hold one more.
   */
  take(instance: GroupInstance): Promise<Lease> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure as Error)
    return this.#dispatcher.take(instance)
  }

  /**
   * Reserves events that are available at once, without waiting. Reserves none if other instances
   * are already waiting, and only a few at a time if the group has several instances.
   */
  takeReady(instance: GroupInstance, countMax: number): Lease[] {
    const share = this.#instances.size > 1 ? Math.min(countMax, deliveriesPerTurn) : countMax
    return this.#failure === undefined ? this.#dispatcher.takeReady(instance, share) : []
  }

  /** Like `take`, for an instance with a limit. Some of the deliveries may have ended already. */
  takePlaces(instance: GroupInstance, countMax: number): Promise<Lease[]> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure as Error)
    // `from: 'end'` must not wait for a free place.
    this.#source.start(this.#cursor)
    return this.limits.ask(instance, countMax)
  }

  /** See `ConsumerApi.idle`. */
  idle(owner: object, waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure as Error)
    return this.#idleWaits.add(owner, waitForRetries, signal)
  }

  /** Rejects the calls of `idle` that have this owner. */
  stopIdle(owner: object, reason: unknown): void {
    this.#idleWaits.fail(reason, owner)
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
    if (wasPostponed) this.#wanted.interrupted.notePostponed(lease, false)
    if (counted > 0 || wasPostponed) progress.delivered(lease.task, counted)
    // The stored cursor may still call the event delayed.
    if (lease.attempt > 1 || wasPostponed) this.#cursor.storeLater()
    this.#unsettled.setDeadline(lease, this.#deadlineMs(lease, nowMs))
  }

  /** Records that the program has received the event. */
  begin(lease: Lease): void {
    if (lease.stage === 'begun') return
    lease.begunMs = this.#context.elapsedMs()
    this.send(lease, lease.begunMs)
    lease.stage = 'begun'
    this.limits.changed()
  }

  /**
   * Stores the attempt before the program receives the event. If the event crashes the process each
   * time, its attempts still count.
   */
  async storeAttempt(lease: Lease): Promise<void> {
    if (lease.outcome !== undefined) return
    this.send(lease)
    lease.deadlineMs = Infinity
    await this.#cursor.storeAttempts().catch((error: unknown) => {
      // The cursor was moved meanwhile, and the event is not delivered.
      if (lease.outcome !== 'lost' || !isGoetheError(error, 'GOETHE_FENCED')) throw error
    })
    if (lease.outcome === undefined) this.#unsettled.setDeadline(lease, this.#deadlineMs(lease))
  }

  /** Resolves when the acknowledgement is stored. */
  ack(lease: Lease): Promise<void> {
    if (lease.outcome === 'lost') return Promise.reject(this.#lost(lease))
    lease.outcome ??= this.#settle(lease)
    return lease.outcome
  }

  /** The default delay depends on the number of attempts. */
  async nack(lease: Lease, { delayMs, ...failure }: Nack): Promise<void> {
    if (lease.outcome === 'lost') throw this.#lost(lease)
    if (lease.outcome !== undefined) return lease.outcome
    this.begin(lease)
    await this.#giveBack(lease, delayMs ?? retryDelayOf(lease), failure)
    this.#dispatcher.serve()
  }

  /** Delivers the event again after the delay, as the same attempt. Resolves when that is stored. */
  async postpone(lease: Lease, delayMs: number): Promise<void> {
    if (lease.outcome === 'lost') throw this.#lost(lease)
    if (lease.outcome !== undefined) return lease.outcome
    this.begin(lease)
    const dueMs = this.#context.elapsedMs() + delayMs
    this.release(lease, dueMs)
    this.#wanted.interrupted.notePostponed(lease, delayMs > 0)
    if (delayMs > 0) this.#cursor.progressOf(lease.task).postpone(lease.task, dueMs)
    await this.#cursor.store()
  }

  /** Delivers the event again without counting this attempt, by default at once. */
  release(lease: Lease, dueMs = 0): void {
    if (lease.outcome !== undefined) throw this.#lost(lease)
    lease.outcome = 'lost'
    this.#unsettled.release(lease)
    const { task, attempt, stage } = lease
    if (stage !== 'reserved' && isCounted(lease))
      this.#cursor.progressOf(task).takeBack(task, attempt)
    this.#unsettled.retry(task, attempt, dueMs)
    // Instances release many events in one turn. Waits until all are released, so that the first
    // one is delivered first.
    void Promise.resolve().then(() => {
      this.#dispatcher.serve()
    })
  }

  extend(lease: Lease): void {
    if (lease.outcome !== undefined) throw this.#lost(lease)
    this.begin(lease)
    lease.deadlineMs = this.#deadlineMs(lease)
  }

  reads(topic: string): boolean {
    const { selector } = this.#topics
    return selector.type === 'topic' ? selector.topic === topic : selector.matches(topic)
  }

  /** Redacts the events in memory, so that no later delivery or dead letter has their content. */
  redact(redact: Redactor): void {
    for (const lease of this.#unsettled.leases) {
      const event = redact(lease.event)
      if (event === undefined) continue
      lease.event = event
      lease.isRedacted = true
      if (lease.stage !== 'reserved') continue
      // A client drops the event if it has fetched it ahead.
      this.release(lease)
      reportLoss(lease, this.#lost(lease))
    }
    this.#source.forget(this.#cursor, (event) => redact(event) !== undefined)
    this.#dispatcher.serve()
  }

  /** Ends the group with an error, which its instances receive. */
  fail(error: unknown): void {
    void this.end(error)
  }

  /** Ends the group as `end` does, because no instance needs it any more. */
  async makeWay(reason: GoetheError): Promise<void> {
    this.#hasMadeWay ||= this.#failure === undefined
    await this.end(reason)
  }

  /**
   * Ends the group as `fail` does. Resolves when the acknowledgements are stored and the group has
   * stopped reading the topic.
   */
  async end(reason: unknown): Promise<void> {
    if (this.#failure !== undefined) return
    this.#failure = reason
    const stored = this.#stop(reason)
    this.#context.onEnd(stored)
    await stored
  }

  async #stop(reason: unknown): Promise<void> {
    this.handover.stop(reason)
    const { leases } = this.#unsettled
    for (const one of leases) this.#wanted.interrupted.note(one)
    for (const { task, attempt } of leases.filter(isTakenBackAtEnd)) {
      this.#cursor.progressOf(task).takeBack(task, attempt)
    }
    const { progress, hasPassed, isOwned } = this.#cursor
    const hasMore =
      leases.length > 0 || progress.countsTooMany || hasPassed || (isOwned && this.#wanted.differ)
    const stored = hasMore ? this.#cursor.store() : this.#cursor.storing
    for (const one of leases) lose(one, reason)
    this.#dispatcher.stop(reason)
    this.limits.stop(reason)
    this.#idleWaits.fail(reason)
    this.#unsettled.stop()
    this.#wanted.stop()
    const stores = Promise.allSettled([stored, ...this.#burials])
    try {
      await Promise.all([stores, this.#source.close()])
    } finally {
      this.#cursor.end()
      // Only now, or the last writes would drop the dead letters that have gone back meanwhile.
      this.#stopListening()
    }
  }

  /** Whether the group has nothing to do at this moment. Says yes only once all that it did is stored. */
  async #isIdle(waitForRetries: boolean): Promise<boolean> {
    if (this.#unsettled.leaseCount + this.#burials.size > 0) return false
    if (this.handover.keys.keepsEvents) return false
    const cursor = this.#cursor
    const isDrained = this.#source.isDrained(cursor)
    // Only now, because the source may have found an event that was postponed before a restart.
    const isDelayed = waitForRetries && this.#unsettled.retryCount > 0
    if (!(await isDrained) || isDelayed) return false
    // Events that the group has passed over count as lag until that is stored.
    const stored = cursor.hasPassed && !cursor.isOver ? cursor.storeAttempts() : cursor.lastWrite
    // A failure ends the group, unless the cursor was moved.
    await stored?.catch(() => undefined)
    return !cursor.isOver
  }

  #changed(): void {
    this.#idleWaits.changed()
    this.limits.changed()
  }

  /** Only a program knows which of its prefetched events it has begun, so the group asks for them and takes none. */
  #setPaused(isPaused: boolean): void {
    this.#cursor.isPaused = isPaused
    for (const lease of isPaused ? this.#unsettled.leases : [])
      if (lease.stage !== 'begun') lease.onRecall?.()
    this.#dispatcher.serve()
  }

  /** Delivers dead letters that went back to the consumer, once that is stored. */
  #replay(given: GivenBack): void {
    if (!given.isStored) {
      this.#cursor.give(given)
      return
    }
    if (this.#failure !== undefined) return
    this.#source.replay(this.#cursor, given)
    this.#dispatcher.serve()
  }

  /** Has the source read what the instances want, and looks at the parked events again. */
  #selectWanted(): void {
    this.#source.select(this.#cursor, this.#wanted.query)
    this.#unsettled.unpark()
    // The next group must know of a second query, even if this one delivers nothing.
    if (this.#wanted.differ && this.#cursor.isOwned) {
      this.#cursor.storeAttempts().catch(() => undefined)
    }
    this.#dispatcher.serve()
  }

  #newCursor(): GroupCursor {
    return new GroupCursor(
      this.#context,
      this.#topics,
      this.#consumer,
      this.#instances,
      this.#wanted,
      (workers) => this.handover.workers.restore(workers),
      (error) => this.fail(error),
    )
  }

  #settle(lease: Lease): Promise<void> {
    this.#wanted.interrupted.settle(lease.event)
    this.#unsettled.release(lease)
    this.#source.settle(this.#cursor, lease.task)
    lease.instance.unstoredAcks++
    lease.instance.nextAcks++
    this.#dispatcher.serve()
    return this.#cursor.store()
  }

  /**
   * Schedules a retry after a delay, or moves the event to the dead-letter topic if its attempts
   * are used up.
   */
  async #giveBack(lease: Lease, delayMs: number, failure: Failure): Promise<void> {
    const { error, stack, permanent: isLast } = failure
    const { task, attempt, instance } = lease
    lease.outcome = 'lost'
    this.#unsettled.release(lease)
    const { maxAttempts, deadLetter } = instance.options
    // The error may quote what the program has received.
    const why = lease.isRedacted ? undefined : error
    if (deadLetter !== undefined && (isLast || attempt >= maxAttempts)) {
      await this.#bury(lease, deadLetter, attempt, why, stack)
      return
    }
    if (delayMs > 0) this.#context.onDelayed(lease.event.id, attempt, why)
    const dueMs = this.#context.elapsedMs() + delayMs
    if (delayMs > 0) this.#cursor.progressOf(task).postpone(task, dueMs)
    this.#unsettled.retry(task, attempt + 1, dueMs)
    // Makes the number of attempts and the delay survive a restart.
    await this.#cursor.store()
  }

  async #bury(
    { event, task }: Pick<NextDelivery, 'event' | 'task'>,
    deadLetter: string,
    attempts: number,
    error: string | undefined,
    stack?: string,
  ): Promise<void> {
    const cursor = this.#cursor
    const given = { consumer: this.#consumer, topics: this.#topics.name, attempts, error, stack }
    const buried = cursor.write({ task, letter: deadLetterPart(event, deadLetter, given) })
    this.#burials.add(buried)
    try {
      await buried
    } finally {
      this.#burials.delete(buried)
    }
    if (!cursor.isOver) this.#source.continueAfter(cursor, task)
    this.#dispatcher.serve()
    this.#context.onDeadLetter(event, deadLetter, attempts, error)
  }

  /** Delivers all events again that are not settled, because another order applies to them. */
  async #reorder(): Promise<void> {
    const cursor = this.#cursor
    // A last attempt comes again, because its job has not failed.
    const spared = new WeakSet<Lease>()
    const lastAttempts = (): Lease[] =>
      this.#unsettled.leases.filter((lease) => isCountedLastAttempt(lease) && !spared.has(lease))
    try {
      do {
        for (const lease of lastAttempts()) {
          spared.add(lease)
          cursor.progressOf(lease.task).takeBack(lease.task, lease.attempt)
        }
        await cursor.store()
        // Acknowledgements that came meanwhile.
        while (cursor.storing !== undefined) await cursor.storing
      } while (!cursor.isOver && lastAttempts().length > 0)
    } catch {
      // The error has ended the group, or the cursor was moved.
    }
    if (cursor === this.#cursor) this.#restart()
  }

  /** Restarts at the new position of a moved cursor; current deliveries have ended. */
  #restart(): void {
    if (this.#failure !== undefined) return
    this.#cursor.end()
    this.#cursor = this.#newCursor()
    for (const lease of this.#unsettled.leases) lose(lease, this.#lost(lease))
    this.#unsettled.clear()
    this.handover.keys.clear()
    this.#source.restart()
    this.#dispatcher.serve()
  }

  /** Ends deliveries that timed out, and continues with events whose retry is due. */
  #onDue(expired: readonly Lease[]): void {
    for (const lease of expired) {
      if (lease.stage === 'reserved') this.release(lease)
      // An error while storing has already ended the group.
      else {
        const why = { error: noAckText(lease.instance.options.ackTimeoutMs) }
        this.#giveBack(lease, retryDelayOf(lease), why).catch(() => undefined)
      }
      reportLoss(lease, this.#lost(lease))
    }
    this.#dispatcher.serve()
  }

  #deadlineMs({ instance }: Lease, nowMs = this.#context.elapsedMs()): number {
    return nowMs + instance.options.ackTimeoutMs
  }

  /** The reason why a delivery can no longer be acknowledged. */
  #lost(lease: Lease): unknown {
    return this.#failure ?? expiredError(lease, this.#consumer)
  }
}
