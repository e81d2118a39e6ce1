/**
 * All workers of one consumer. The group reads the events in order and gives each
 * one to a worker that asks. It delivers an event again if the acknowledgement timeout passes or
 * the worker releases the event. The stored position is the last event before the first one that
 * is not acknowledged; acknowledgements beyond it are stored as ranges. One change of the cursor
 * stores many acknowledgements: those that arrive during a commit go with the next one.
 * `group-deliveries.ts` shows the states of an event.
 *
 * An *instance* is one worker as the group sees it, and its *program* is the user's code with the handlers, which may
 * run in another process. A `Lease` is one delivery. An event is *settled* once it needs no further delivery.
 *
 * `source` reads the events, and `dispatcher.serve` hands them to waiting workers. `wanted` has the workers' queries.
 * `handover` holds events back after a failover while earlier handlers still run for their *keys*, the values of
 * `orderBy` or `limitEach`. To *bury* an event is to make it a dead letter. The group first *claims* its cursor, which
 * begins the takeover, and *owns* it once that is done.
 */
import type { LogEvent } from '../../../contract/api/log-event.js'
import type { CursorTopics } from '../../../contract/arguments/cursor-topics.js'
import { endedByOthersError } from '../../../contract/cursor/cursor-errors.js'
import type { EndedDelays, GivenBack } from '../../cursor/cursor-news.js'
import { CrashBackoff } from './delivery/crash-backoff.js'
import { Dispatcher } from './delivery/dispatcher.js'
import { DeliverySource } from './reading/delivery-source.js'
import type { GoetheError } from '../../../contract/errors.js'
import { GroupCursor } from './position/group-cursor.js'
import {
  type GroupInstance,
  type Lease,
  type InstanceProgram,
  isCounted,
  lose,
  newInstance,
} from './group-instance.js'
import type { InstanceOptions } from '../../../contract/consumer/consumer-options.js'
import { GroupDeliveries } from './delivery/group-deliveries.js'
import { GroupLimits } from './limits/group-limits.js'
import { Handover } from './handover/handover.js'
import { deliveriesPerTurn } from './tuning.js'
import type { GroupContext } from './group-context.js'
import type { CheckedPosition } from '../../../contract/arguments/position.js'
import { UnsettledEvents } from './waiting/unsettled-events.js'
import { returnedJob } from './job.js'
import { RemovedJobs } from './reading/removed-jobs.js'
import { ValueLimits } from './limits/value-limits.js'
import { WaitingJobs } from './waiting/waiting-jobs.js'
import { WantedEvents } from './queries/wanted-events.js'
import type { Redactor } from '../../../contract/format/redaction-mark.js'
import { IdleWaits } from './idle-waits.js'
import type { AbortSignalLike } from '../../../contract/api/abort-signal.js'

export class ConsumerGroup {
  readonly deliveries: GroupDeliveries
  readonly handover: Handover
  readonly limits: GroupLimits
  readonly removed: RemovedJobs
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
  readonly #valueLimits: ValueLimits
  readonly #idleWaits = new IdleWaits({
    confirm: () => this.#context.confirm(),
    isIdle: (waitForRetries) => this.#isIdle(waitForRetries),
  })
  #failure: unknown
  #hasEndedCleanly = false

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
      freed: (free) => {
        for (const next of free) this.#unsettled.retry(returnedJob(next))
        jobs.wake()
        this.#dispatcher.serve()
      },
      serve: () => this.#dispatcher.serve(),
    })
    this.#cursor = this.#newCursor()
    this.#unsettled = new UnsettledEvents(context.clock, context.elapsedMs, {
      due: (expired) => this.deliveries.expire(expired),
      released: (lease) => {
        jobs.release(lease.task)
        this.#valueLimits.release(lease)
        this.removed.noteRelease(lease)
      },
    })
    this.#valueLimits = new ValueLimits(context, {
      topics: topics.name,
      consumer,
      leases: () => this.#unsettled.leases,
      busyCount: (by, key) => this.handover.keys.countOf(by, key),
      regroup: () => jobs.regroup(),
      wake: (key) => jobs.wake(key),
      serve: () => this.#dispatcher.serve(),
      fail: (error) => this.fail(error),
    })
    const jobs: WaitingJobs = new WaitingJobs(this.#unsettled, this.#valueLimits)
    this.removed = new RemovedJobs({
      jobs,
      elapsedMs: context.elapsedMs,
      cursor: () => this.#cursor,
      leases: () => this.#unsettled.leases,
      serve: () => this.#dispatcher.serve(),
    })
    const crashes = new CrashBackoff({
      interrupted: this.#wanted.interrupted,
      options: () => this.#instances.values().next().value?.options,
      elapsedMs: context.elapsedMs,
    })
    this.#source = new DeliverySource(context, topics, consumer, from, jobs, {
      ready: () => this.#dispatcher.serve(),
      caughtUp: () => this.#changed(),
      full: context.onFull,
      resume: (cursor, task) => crashes.resume(cursor, task),
      failure: (error) => this.fail(error),
    })
    this.deliveries = new GroupDeliveries(context, this.#unsettled, {
      topics: topics.name,
      consumer,
      source: this.#source,
      interrupted: this.#wanted.interrupted,
      cursor: () => this.#cursor,
      failure: () => this.#failure,
      serve: () => this.#dispatcher.serve(),
      begun: (lease) => {
        this.#valueLimits.begin(lease)
        this.limits.changed()
      },
    })
    this.#dispatcher = new Dispatcher({
      source: this.#source,
      wanted: this.#wanted,
      handover: this.handover,
      unsettled: this.#unsettled,
      valueLimits: this.#valueLimits,
      elapsedMs: context.elapsedMs,
      cursor: () => this.#cursor,
      hasEnded: () => this.#failure !== undefined,
      changed: () => this.#changed(),
      bury: (...given) => this.deliveries.bury(...given),
    })
    this.limits = new GroupLimits(context, this.#dispatcher, (error) => this.fail(error))
    this.#stopListening = context.cursors.listen(topics.name, consumer, (news) => {
      // The objects tell of delays that `retryNow` has ended, or of replayed dead letters.
      if (typeof news === 'object' && 'events' in news) this.#endDelays(news)
      else if (typeof news === 'object') this.#replay(news)
      else if (news === 'moved') this.#restart()
      else if (news === 'lost') void this.#cursor.reportLoss()
      else if (news === 'paused' || news === 'resumed') this.#setPaused(news === 'paused')
      // A consumer that inherits the progress may delete the cursor before this group has claimed it. The group then
      // waits for that consumer's workers.
      else if (this.#cursor.isClaimed || !context.isInheriting())
        this.fail(endedByOthersError(topics.name, consumer, news))
    })
  }

  /** The error that ended this group, if it has ended. */
  get failure(): unknown {
    return this.#failure
  }

  /** True if the group has ended without a fault, so that another one may go on. */
  get hasEndedCleanly(): boolean {
    return this.#hasEndedCleanly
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

  get limitsEach(): ValueLimits['definitions'] {
    return this.#valueLimits.definitions
  }

  /** What the group reads; undefined for all events. */
  get query(): InstanceOptions['match'] {
    return this.#wanted.query
  }

  join(options: InstanceOptions, program: InstanceProgram = {}): GroupInstance {
    const instance = newInstance(options, program)
    this.handover.join(instance, program)
    this.#valueLimits.join(instance)
    this.#instances.add(instance)
    this.#wanted.update(this.#instances, this.#cursor.progress.aheadId)
    const { orderBy } = options
    if (orderBy !== undefined && !this.#source.orderBy(orderBy)) void this.#reorder()
    this.limits.join(instance)
    return instance
  }

  /** Removes a worker; other workers get its unacknowledged events. */
  async leave(instance: GroupInstance, reason: GoetheError): Promise<void> {
    // The workers of a group that has ended hold nothing.
    if (!this.#instances.delete(instance) || this.#failure !== undefined) return
    this.#dispatcher.drop(instance, reason)
    this.handover.leave(instance)
    this.#idleWaits.fail(reason, instance)
    this.limits.leave(instance, reason)
    await this.deliveries.takeFrom(instance, reason)
    if (this.#instances.size === 0) await this.makeWay(reason)
    else {
      this.#valueLimits.leave(instance)
      this.#wanted.update(this.#instances, this.#cursor.progress.aheadId)
      this.#dispatcher.serve()
    }
  }

  /**
   * Reserves the next event for a worker. Resolves once there is an event and the worker may
   * hold one more.
   */
  take(instance: GroupInstance): Promise<Lease> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure as Error)
    return this.#dispatcher.take(instance)
  }

  /**
   * Reserves events that are available at once, without waiting. Reserves none if other workers
   * are already waiting, and only a few at a time if the group has several workers.
   */
  takeReady(instance: GroupInstance, countMax: number): Lease[] {
    const share = this.#instances.size > 1 ? Math.min(countMax, this.#shareOf(instance)) : countMax
    return this.#failure === undefined ? this.#dispatcher.takeReady(instance, share) : []
  }

  /** Like `take`, for a worker with a limit. Some of the deliveries may have ended already. */
  takeSlots(instance: GroupInstance, countMax: number): Promise<Lease[]> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure as Error)
    // `from: 'end'` must not wait for a free slot.
    this.#source.start(this.#cursor)
    return this.limits.ask(instance, countMax)
  }

  /** Resolves once the group has nothing to do, and has stored all that it did. */
  idle(owner: object, waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure as Error)
    return this.#idleWaits.add(owner, waitForRetries, signal)
  }

  /** Rejects the calls of `idle` that have this owner. */
  stopIdle(owner: object, reason: unknown): void {
    this.#idleWaits.fail(reason, owner)
  }

  reads(topic: string): boolean {
    const { selector } = this.#topics
    return selector.type === 'topic' ? selector.topic === topic : selector.matches(topic)
  }

  /** Redacts the events in memory, so that no later delivery or dead letter has their content. */
  redact(redact: Redactor): void {
    this.deliveries.redact(redact)
    this.#source.forget(this.#cursor, (event) => redact(event) !== undefined)
    this.#dispatcher.serve()
  }

  /** Takes redacted events out of the orders of the tags that they have lost. `keptTags` has their other tags by id. */
  untag(redact: Redactor, keptTags: ReadonlyMap<bigint, readonly string[]>): void {
    const { lanes } = this.#source.jobs
    if (lanes === undefined) return
    // Events that are running or were read ahead must not bring their tags back.
    this.redact(redact)
    lanes.untagAll(keptTags)
    this.#dispatcher.serve()
  }

  /** Ends the group with an error, which its workers receive. */
  fail(error: unknown): void {
    void this.end(error)
  }

  /** Ends the group as `end` does, because no worker needs it any more. */
  async makeWay(reason: GoetheError): Promise<void> {
    this.#hasEndedCleanly ||= this.#failure === undefined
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

  /** How many events the worker gets at a time. If only a few are left, all workers should end up with as many. */
  #shareOf(instance: GroupInstance): number {
    if (instance.inFlight === 0) instance.isCompeting = false
    // The others were busy or gone when the events came, so their shares would only wait.
    if (!instance.isCompeting) return deliveriesPerTurn
    const { readyCount } = this.#source
    const all = this.#unsettled.leaseCount + readyCount
    const lacking = Math.ceil(all / this.#instances.size) - instance.inFlight
    // The others may have no free handler for their shares, and then the events must not need a request each.
    const share = lacking > 0 ? lacking : Math.floor(readyCount / 3)
    return Math.max(1, Math.min(share, deliveriesPerTurn))
  }

  async #stop(reason: unknown): Promise<void> {
    this.handover.stop(reason)
    // An event that was only sent has not begun, so it gets back the attempt that the cursor has counted.
    const { leases } = this.#unsettled
    for (const { task, attempt } of leases.filter(
      (one) => one.stage === 'sent' && isCounted(one),
    )) {
      this.#cursor.progressOf(task).takeBack(task, attempt)
    }
    // The cursor needs a last write if it counts attempts that no program has received, if it has passed over events or
    // has several queries to store, if it must drop its mark of jobs that may have begun, or if acks wait for a sync.
    const { progress, hasPassed, isOwned, owesSync } = this.#cursor
    const hasMore =
      leases.length > 0 || progress.countsTooMany || hasPassed || (isOwned && this.#wanted.differ)
    const hasMark = this.#cursor.earlyStarts.end(progress.settledId)
    const stored = hasMore || hasMark || owesSync ? this.#cursor.store() : this.#cursor.storing
    for (const one of leases) lose(one, reason)
    this.#dispatcher.stop(reason)
    this.limits.stop(reason)
    this.#valueLimits.stop()
    this.#idleWaits.fail(reason)
    this.#unsettled.stop()
    this.#wanted.stop()
    const stores = Promise.allSettled([stored, ...this.deliveries.burials])
    try {
      await Promise.all([stores, this.#source.close()])
    } finally {
      this.#cursor.end()
      // If the group stopped listening earlier, its last writes would drop the dead letters that were replayed meanwhile.
      this.#stopListening()
    }
  }

  /** Whether the group has nothing to do at this moment. Says yes only once all that it did is stored. */
  async #isIdle(waitForRetries: boolean): Promise<boolean> {
    if (this.#unsettled.leaseCount + this.deliveries.burials.size > 0) return false
    if (this.handover.keys.keepsEvents) return false
    const cursor = this.#cursor
    const isDrained = this.#source.isDrained(cursor)
    // This check comes late, because the source may have found an event that was postponed before a restart.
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

  /**
   * Only a program knows which of its prefetched events it has begun, so a pause asks the programs to give the others
   * back.
   */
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

  #endDelays(ended: EndedDelays): void {
    const cursor = this.#cursor
    cursor.endDelays(ended)
    this.#source.jobs.endDelays(
      (task) => cursor.progressOf(task).dueMs(task) === undefined,
      this.#context.elapsedMs(),
    )
    // The news comes while a commit is being prepared.
    void Promise.resolve().then(() => this.#dispatcher.serve())
  }

  /** Tells the source which events the workers want, and looks at the parked events again. */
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

  /** Delivers all events again that are not settled, because another order applies to them. */
  async #reorder(): Promise<void> {
    const cursor = this.#cursor
    try {
      await cursor.store()
      // Acknowledgements that came meanwhile.
      while (cursor.storing !== undefined || cursor.owesSync) await cursor.store()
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
    for (const lease of this.#unsettled.leases) lose(lease, this.deliveries.lossOf(lease))
    this.#unsettled.clear()
    this.handover.keys.clear()
    this.#source.restart()
    this.#dispatcher.serve()
  }
}
