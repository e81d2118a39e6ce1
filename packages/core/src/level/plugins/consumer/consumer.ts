/**
 * The object that `log.consume` returns in an embedded log: one worker. It joins the `ConsumerGroup` of its name when
 * it first asks for an event, and wraps the group's leases as deliveries. A server uses one such object for each remote
 * worker. The worker's *program* is the user's code with the handlers, wherever that runs.
 *
 * The *group* has the shared state of all workers with one name, and calls each worker an *instance*. A *lease* gives
 * one event to one instance. A *place* is a slot of a limit. A program `endsWithLog` if it uses a socket, but runs in
 * the log's process. An attempt begins *early* if the handler starts before the log has stored the count.
 */
import { type AbortSignalLike, onAbort } from '../../../contract/api/abort-signal.js'
import type { Delivery } from '../../../contract/api/consumer-api.js'
import type { Clock } from '../../../contract/clock.js'
import type { ConsumerSettings } from '../../../contract/consumer/consumer-options.js'
import type { ConsumerGroup } from './consumer-group.js'
import { type GoetheError, abortedError } from '../../../contract/errors.js'
import { ConsumerShell, consumerClosedError } from '../../../contract/consumer/consumer-shell.js'
import {
  type GroupInstance,
  type Lease,
  type InstanceProgram,
  isLastAttempt,
} from './group-instance.js'
import type { GroupDeliveries } from './delivery/group-deliveries.js'
import type { Attendance } from './handover/handover.js'
import { IdleWatcher, type WatchedConsumer } from './idle-watcher.js'
import { BaseDelivery, type SettlingAction } from '../../../contract/consumer/base-delivery.js'
import type { RunningHandlers } from '../../../contract/consumer/running-handlers.js'
import { StartTurns } from '../../../contract/consumer/start-turns.js'
import { ownEvents } from '../../../contract/format/own-events.js'

/** How an instance gets to the others with its name. */
interface GroupAccess {
  readonly handlers: RunningHandlers
  /** Returns the group to join; the first delivery calls it. */
  group(): ConsumerGroup
  watch(): Promise<WatchedConsumer>
}

/** One instance of a consumer; see `ConsumerApi`. */
export class Consumer extends ConsumerShell<OwnDelivery> {
  readonly #settings: ConsumerSettings
  readonly #access: GroupAccess
  readonly #turns = new StartTurns()
  #watcher: IdleWatcher | undefined
  #joined: { group: ConsumerGroup; instance: GroupInstance } | undefined
  #closed = false
  #endsWithLog = false
  readonly #stopListening: (() => void) | undefined

  /** @internal */
  constructor(
    topic: string,
    consumer: string,
    settings: ConsumerSettings,
    clock: Clock,
    access: GroupAccess,
  ) {
    const order = { handlers: access.handlers, orderBy: settings.orderBy }
    super(topic, consumer, clock, settings.ackTimeoutMs, order, settings)
    this.#settings = settings
    this.#access = access
    const { signal } = settings
    this.#stopListening = signal && onAbort(signal, () => void this.#leave(abortedError(signal)))
  }

  protected override stopAsking(): void {
    this.withdraw()
  }

  /** For a worker that only finishes its jobs: its open requests get no more places, and so use none of the rate. */
  withdraw(): void {
    if (this.#joined === undefined) return
    const { group, instance } = this.#joined
    instance.hasWithdrawn = this.#settings.limitEach !== undefined
    group.limits.withdraw(instance)
  }

  protected async closeNow(): Promise<void> {
    this.#closed = true
    this.#stopListening?.()
    await this.#leave(consumerClosedError())
  }

  /**
   * Waits for the next delivery and returns it with all others that are available at once, up to
   * `countMax`. Returns none if the consumer is closed. For programs in other processes: of these attempts, the log
   * stores only the last ones before it returns them.
   */
  async take(countMax: number): Promise<OwnDelivery[]> {
    const taken = await this.reserve(countMax)
    for (const delivery of taken) delivery.begin()
    for (const { counted } of taken) if (counted !== undefined) await counted
    return taken
  }

  /**
   * Like `take`, for deliveries that the program receives later: the attempt counts and the timeout
   * starts only with `send` or `begin`.
   */
  async reserve(countMax: number): Promise<OwnDelivery[]> {
    const joined = this.#join({ isRemote: true, endsWithLog: this.#endsWithLog })
    if (joined === undefined) return []
    const { group, instance } = joined
    instance.isRemote = true
    const hasLimit = this.#settings.limit !== undefined
    let leases = hasLimit ? await this.#takeSlots(countMax) : group.takeReady(instance, countMax)
    if (leases.length === 0) {
      if (hasLimit) return []
      const lease = await this.#unlessClosed(group.take(instance))
      if (lease === undefined) return []
      // Events often arrive together.
      leases = [lease, ...(countMax > 1 ? group.takeReady(instance, countMax - 1) : [])]
    }
    // With a rate of `limitEach`, an event may leave only when its start is stored, so that a restart keeps the rate.
    if (leases.some(({ startStored }) => startStored !== undefined)) {
      leases = await this.#afterStoredStarts(group, leases)
      if (leases.length === 0) return this.reserve(countMax)
    }
    // An event that crashes this program takes the log with it; see `early-starts.ts`.
    if (instance.endsWithLog) {
      // The mark in the cursor tells the next log which events may have begun without a count.
      await group.deliveries.storeMark(leases)
      leases = leases.filter((lease) => keepUnlessPaused(group, lease))
      if (leases.length === 0) return this.reserve(countMax)
    }
    return leases.map((lease) => new GroupDelivery(group, lease))
  }

  /**
   * For a remote worker with `orderBy`: reports that it is alive, and the keys whose handlers still run from
   * before a restart. Events with these keys wait until a later call leaves the keys out, or until
   * `ackTimeoutMs` passes without a call. A worker with a limit reports its busy places in the same way.
   * Throws the error that has ended the consumer.
   */
  attend(attendance: Attendance): void {
    const { busyKeys, formerName, endsWithLog = false } = attendance
    this.#endsWithLog ||= endsWithLog
    const { orderBy, limit, limitEach } = this.#settings
    if ((orderBy ?? limit ?? limitEach) === undefined) return
    const joined = this.#join({ isRemote: true, endsWithLog, busyKeys, formerName })
    if (joined === undefined) return
    const { group, instance } = joined
    if (group.failure !== undefined) throw group.failure as Error
    group.handover.attend(instance, attendance)
    group.limits.attend(instance, attendance)
  }

  /** Marks the instance as closing because its server stops. The log then expects its program to reconnect. */
  interrupt(): void {
    this.#joined?.group.handover.workers.interrupt(this.#joined.instance)
    this.#joined?.group.limits.interrupt(this.#joined.instance)
  }

  protected async nextDelivery(): Promise<IteratorResult<OwnDelivery, undefined>> {
    for (;;) {
      const joined = this.#join()
      if (joined === undefined) return { done: true, value: undefined }
      const { group, instance } = joined
      instance.usesRun = this.usesRun
      const lease =
        this.#settings.limit === undefined
          ? (group.takeReady(instance, 1)[0] ?? (await this.#unlessClosed(group.take(instance))))
          : (await this.#takeSlots(1))[0]
      if (lease === undefined) return { done: true, value: undefined }
      if (lease.startStored && (await this.#afterStoredStarts(group, [lease])).length === 0)
        continue
      // An event that crashes this process each time must use up its attempts; see `early-starts.ts`.
      if (this.#turns.isTaken || !group.deliveries.beginEarly(lease)) {
        await this.#unlessClosed(this.#count(group, lease))
        if (!keepUnlessPaused(group, lease)) continue
        // The worker may end before the event reaches its handler, and that would cost the attempt.
        if (this.isEnding) {
          group.deliveries.release(lease)
          return { done: true, value: undefined }
        }
      }
      group.deliveries.begin(lease)
      // A dead letter must not have what the program changes in its event.
      const [event] = ownEvents([lease.event])
      return { done: false, value: new GroupDelivery(group, lease, event) }
    }
  }

  protected async waitUntilIdle(
    waitForRetries: boolean,
    signal: AbortSignalLike | undefined,
  ): Promise<void> {
    const workerSignal = this.#settings.signal
    if (workerSignal?.aborted) throw abortedError(workerSignal)
    if (this.#closed) throw consumerClosedError()
    const joined = this.#joined
    if (joined !== undefined) return joined.group.idle(joined.instance, waitForRetries, signal)
    this.#watcher ??= new IdleWatcher(this.#access.watch)
    await this.#watcher.idle(waitForRetries, signal)
  }

  /**
   * Counts the attempt, and resolves when the job may begin. The jobs of a batch begin together, so they share their
   * write.
   */
  #count({ deliveries }: ConsumerGroup, lease: Lease): Promise<void> {
    if (this.usesBatches) return deliveries.storeAttempt(lease)
    return this.#turns.run(async () => {
      if (!deliveries.beginEarly(lease)) await deliveries.storeAttempt(lease)
    })
  }

  /** Waits for slots of the limit. Resolves with none if the consumer is closed. */
  async #takeSlots(countMax: number): Promise<Lease[]> {
    for (let joined = this.#join(); joined !== undefined; joined = this.#join()) {
      const { group, instance } = joined
      const taken = (await this.#unlessClosed(group.takeSlots(instance, countMax))) ?? []
      const leases = taken.filter((lease) => keepUnlessPaused(group, lease))
      if (leases.length > 0) return leases
    }
    return []
  }

  /** Waits until a restart cannot forget these starts. Returns the deliveries that may still go to the program. */
  async #afterStoredStarts(group: ConsumerGroup, leases: Lease[]): Promise<Lease[]> {
    for (const { startStored } of leases) await startStored
    return this.#closed ? [] : leases.filter((lease) => keepUnlessPaused(group, lease))
  }

  /** Joins the group with this instance; undefined if the consumer is closed. */
  #join(program?: InstanceProgram): { group: ConsumerGroup; instance: GroupInstance } | undefined {
    const { signal } = this.#settings
    if (signal?.aborted) throw abortedError(signal)
    if (this.#closed) return undefined
    if (this.#joined === undefined) {
      const group = this.#access.group()
      this.#joined = { group, instance: group.join(this.#settings, program) }
    }
    return this.#joined
  }

  /**
   * Resolves with the value of the promise, or with undefined if the consumer was closed meanwhile.
   */
  async #unlessClosed<Value>(promise: Promise<Value>): Promise<Value | undefined> {
    try {
      const value = await promise
      return this.#closed ? undefined : value
    } catch (error) {
      if (this.#closed) return undefined
      throw error
    }
  }

  async #leave(reason: GoetheError): Promise<void> {
    this.#watcher?.end(reason)
    await this.#joined?.group.leave(this.#joined.instance, reason)
  }
}

/** Whether a delivery that has waited for a write may go to its program. Gives it back if a pause came meanwhile. */
function keepUnlessPaused(group: ConsumerGroup, lease: Lease): boolean {
  if (lease.outcome === undefined && group.isPaused) {
    lease.isUnused = true
    group.deliveries.release(lease)
  }
  return lease.outcome === undefined
}

/** A delivery of an embedded log. */
export interface OwnDelivery extends Delivery {
  /** True if the program has received the event, and a failure would make it a dead letter. */
  readonly isLastAttempt?: boolean
  /** True if a remote program may begin the event before it says so. */
  readonly mayBeginEarly?: boolean
  /** True if a remote program must not begin the event until `counted` has resolved. */
  readonly mustAwaitCount?: boolean
  /** After `begin` of such an event, this resolves when the log has stored the attempt, or the delivery is lost. */
  readonly counted?: Promise<void> | undefined
  /** Records that the program may begin the event at any time. Its timeout starts, but costs no attempt before `begin`. */
  lend?(): void
  /** Ends the delivery, because its program has not come back. The attempt counts only after `begin`. */
  abandon?(): void
  /**
   * Records that the event is on its way to a program that waits for it; its timeout starts now.
   * The attempt counts when the timeout has passed, but not if the instance ends before `begin`.
   */
  send(): void
  /** Records that the program has received the event: the attempt counts and the timeout runs. */
  begin(): void
  /** The program did not receive the event: it is delivered again without counting this attempt. */
  release(): void
  /**
   * Calls back when the delivery ends without the program: it timed out, or its cursor was moved or
   * taken over.
   */
  onLost(callback: (why: unknown) => void): void
  /** Calls back if the consumer is paused before `begin`. The program should then release the event. */
  onRecall?(callback: () => void): void
}

class GroupDelivery extends BaseDelivery implements OwnDelivery {
  readonly #deliveries: GroupDeliveries
  readonly #lease: Lease
  readonly extend = (): void => {
    this.#deliveries.extend(this.#lease)
  }

  constructor({ deliveries }: ConsumerGroup, lease: Lease, event = lease.event) {
    super(event, lease.attempt)
    this.#deliveries = deliveries
    this.#lease = lease
    lease.delivery = this
    // It may have ended between its reservation and this turn.
    if (lease.outcome === 'lost') this.abort(deliveries.lossOf(lease))
  }

  get isLastAttempt(): boolean {
    return this.#lease.stage === 'begun' && isLastAttempt(this.#lease)
  }

  get mayBeginEarly(): boolean {
    return this.#deliveries.mayBeginEarly(this.#lease)
  }

  get mustAwaitCount(): boolean {
    return this.#deliveries.mustAwaitCount(this.#lease)
  }

  get counted(): Promise<void> | undefined {
    return this.#lease.counted
  }

  lend(): void {
    this.#deliveries.lend(this.#lease)
  }

  abandon(): void {
    this.#deliveries.abandon(this.#lease)
  }

  send(): void {
    this.#deliveries.send(this.#lease)
  }

  begin(): void {
    this.#deliveries.begin(this.#lease)
  }

  release(): void {
    const lease = this.#lease
    if (lease.stage === 'reserved' && lease.outcome === undefined) lease.isUnused = true
    this.#deliveries.release(lease)
  }

  onLost(callback: (why: unknown) => void): void {
    this.#lease.onLost = callback
  }

  onRecall(callback: () => void): void {
    this.#lease.onRecall = callback
  }

  protected settle(action: SettlingAction): Promise<void> {
    if (action.action === 'ack') return this.#deliveries.ack(this.#lease)
    if (action.action === 'nack') return this.#deliveries.nack(this.#lease, action)
    return this.#deliveries.postpone(this.#lease, action.delayMs)
  }
}
