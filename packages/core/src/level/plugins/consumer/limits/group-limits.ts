/**
 * Connects the instances of a group that have a limit with that limit; see `../shared-limits/shared-limit.ts`. A
 * *group* has all workers of one consumer, and an *instance* is one of them. Consumers share a limit by its name, so it
 * decides whose turn it is: it peeks at each worker's next event, and takes that event when it gives the worker a slot.
 */
import type { LimitDescription } from '../../../../contract/api/consumer-api.js'
import { workerIdMax } from '../tuning.js'
import { LimitedWorker, type WorkSource } from '../shared-limits/limited-worker.js'
import type { SharedLimit } from '../shared-limits/shared-limit.js'
import type { GroupContext } from '../group-context.js'
import { type GroupInstance, type Lease, outlivesLog } from '../group-instance.js'
import type { Attendance } from '../handover/handover.js'
import type { NextDelivery } from '../job.js'

/** What a limit needs of the group's `Dispatcher`. */
interface EventSupply {
  peek(instance: GroupInstance): NextDelivery | 'reading' | 'none'
  reserve(instance: GroupInstance, next: NextDelivery): Lease
}

interface Member {
  readonly limit: SharedLimit
  readonly worker: LimitedWorker<Lease>
}

export class GroupLimits {
  readonly #context: GroupContext
  readonly #dispatcher: EventSupply
  readonly #fail: (error: unknown) => void
  readonly #members = new Map<GroupInstance, Member>()

  constructor(context: GroupContext, dispatcher: EventSupply, fail: (error: unknown) => void) {
    this.#context = context
    this.#dispatcher = dispatcher
    this.#fail = fail
  }

  /** Does nothing for an instance without a limit. */
  join(instance: GroupInstance): void {
    const { options } = instance
    if (options.limit === undefined) return
    let next: ReturnType<EventSupply['peek']> = 'none'
    const source: WorkSource<Lease> = {
      consumer: this,
      maxInFlight: options.maxInFlight,
      inFlight: () => instance.inFlight,
      awaitsAck: () => instance.unstoredAcks > 0,
      // True if the worker's handlers go on when the process of the log ends.
      outlivesLog: () => outlivesLog(instance),
      peek: () => (typeof (next = this.#dispatcher.peek(instance)) === 'string' ? next : 'ready'),
      take: () => this.#dispatcher.reserve(instance, next as NextDelivery),
      warn: (message: string) => options.onWarning?.(message),
      fail: this.#fail,
    }
    const worker = new LimitedWorker(options.limit, source, this.#context.elapsedMs)
    const limit = this.#context.limits.named(options.limit.name)
    this.#members.set(instance, { limit, worker })
    limit.join(worker)
  }

  /** Resolves with at least one delivery. It may have ended while the use of the limit was being stored. */
  ask(instance: GroupInstance, countMax: number): Promise<Lease[]> {
    const { limit, worker } = this.#members.get(instance)!
    limit.changed()
    return worker.ask(countMax)
  }

  /** Takes a remote worker's report of how many handlers from before a restart still occupy its slots. */
  attend(instance: GroupInstance, { workerId, busyCount = 0 }: Attendance): void {
    const member = this.#members.get(instance)
    if (member === undefined || !workerId) return
    member.worker.id ||= workerId.slice(0, workerIdMax)
    member.limit.attend(member.worker, busyCount, instance.options.ackTimeoutMs)
  }

  /** The instance only finishes its jobs, and gets no more slots. */
  withdraw(instance: GroupInstance): void {
    this.#members.get(instance)?.worker.withdraw()
    this.changed()
  }

  /** The instance is closing because its server stops, so its program is expected to reconnect. */
  interrupt(instance: GroupInstance): void {
    const member = this.#members.get(instance)
    member?.limit.interrupt(member.worker)
  }

  leave(instance: GroupInstance, reason: unknown): void {
    const member = this.#members.get(instance)
    this.#members.delete(instance)
    member?.worker.rejectRequests(reason)
    member?.limit.leave(member.worker)
  }

  stop(reason: unknown): void {
    for (const instance of this.#members.keys()) this.leave(instance, reason)
  }

  /** Tells the limits that a slot may be free, or that the group may have work. */
  changed(): void {
    if (this.#members.size > 0) for (const { limit } of this.#members.values()) limit.changed()
  }

  /** If the instances name different limits or priorities, this describes those of the newest one. */
  describe(): LimitDescription | undefined {
    const newest = [...this.#members.values()].at(-1)
    return newest?.limit.describe(newest.worker.definition)
  }
}
