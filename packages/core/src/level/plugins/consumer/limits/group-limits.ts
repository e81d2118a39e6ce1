/** Connects the instances of a group that have a limit with that limit; see `../shared-limits/shared-limit.ts`. */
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

  /** See `LimitedWorker.ask`. */
  ask(instance: GroupInstance, countMax: number): Promise<Lease[]> {
    const { limit, worker } = this.#members.get(instance)!
    limit.changed()
    return worker.ask(countMax)
  }

  attend(instance: GroupInstance, { workerId, busyCount = 0 }: Attendance): void {
    const member = this.#members.get(instance)
    if (member === undefined || !workerId) return
    member.worker.id ||= workerId.slice(0, workerIdMax)
    member.limit.attend(member.worker, busyCount, instance.options.ackTimeoutMs)
  }

  withdraw(instance: GroupInstance): void {
    this.#members.get(instance)?.worker.withdraw()
    this.changed()
  }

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
