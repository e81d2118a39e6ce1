/**
 * The option `limitEach` of one consumer: tells whether a value may start another job. `fair-job-queue.ts` asks, and
 * skips a value that may not until this class wakes it.
 *
 * Slots. Each delivery uses a slot of its value, whichever worker holds it. So do the handlers that returning workers
 * still run from before a restart (`handover.ts`).
 *
 * Rate. A delivery counts from its reservation, and its window begins when the program has received it
 * (`../shared-limits/value-starts.ts`).
 *
 * A `key` is a value, a `Lease` is a delivery, and `by` is 'topic' or the name of the tag that has the value.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import {
  limitEachDiffersWarning,
  tooManyValuesWarning,
} from '../../../../contract/consumer/consumer-warnings.js'
import type { CheckedLimitEach } from '../../../../contract/consumer/limit-options.js'
import { limitKeyOf } from '../../../../contract/consumer/order-keys.js'
import {
  type ReservedStart,
  type ValueRates,
  type ValueStarts,
  hashOf,
} from '../shared-limits/value-starts.js'
import { PriorityQueue } from '../../../priority-queue.js'
import { WakeTimer } from '../wake-timer.js'
import type { GroupContext } from '../group-context.js'
import type { GroupInstance, Lease } from '../group-instance.js'
import type { JobLimits } from '../waiting/waiting-jobs.js'

interface GroupParts {
  /** The name of the consumer's topics. */
  readonly topics: string
  readonly consumer: string
  leases(): Lease[]
  /** Number of handlers from before a restart that still run for the value. */
  busyCount(by: string, key: string): number
  /** `by` has changed. */
  regroup(): void
  /** The value, or any value, may be able to start a job. */
  wake(key?: string): void
  serve(): void
  fail(error: unknown): void
}

export class ValueLimits implements JobLimits {
  by: string | undefined
  readonly #group: GroupParts
  readonly #starts: ValueStarts
  readonly #elapsedMs: () => number
  /** The workers that have the option, the oldest first. */
  readonly #workers = new Map<GroupInstance, CheckedLimitEach>()
  #concurrency = Infinity
  /** Undefined without a rate. */
  #rates: ValueRates | undefined
  #areStartsLoaded = false
  /** Number of deliveries of each value that has any. */
  readonly #slots = new Map<string, number>()
  readonly #starting = new Map<Lease, ReservedStart>()
  /** When the values that wait for their rate may try again. */
  readonly #wakeMs = new Map<string, number>()
  readonly #wakes = new PriorityQueue<{ key: string; atMs: number }>(({ atMs }) => atMs)
  /** The values that wait for their rate without a time to wake, because all their starts are only reserved. */
  readonly #undated = new Set<string>()
  readonly #timer: WakeTimer
  #isStopped = false

  constructor({ clock, elapsedMs, limits }: GroupContext, group: GroupParts) {
    this.#group = group
    this.#starts = limits.values
    this.#elapsedMs = elapsedMs
    this.#timer = new WakeTimer(clock, elapsedMs, () => this.#wakeDue())
  }

  /** The definitions that hold; none without the option. */
  get definitions(): CheckedLimitEach[] {
    return this.#definitions().filter(({ by }) => by === this.by)
  }

  keyOf(event: LogEvent): string | undefined {
    return this.by === undefined ? undefined : limitKeyOf(event, this.by)
  }

  /** Does nothing for an instance without the option. */
  join(instance: GroupInstance): void {
    const { limitEach } = instance.options
    if (limitEach === undefined) return
    this.#workers.set(instance, limitEach)
    this.#redefine()
    if (this.#definitions().length > 1) this.#warn(limitEachDiffersWarning(this.#group.consumer))
  }

  leave(instance: GroupInstance): void {
    if (this.#workers.delete(instance)) this.#redefine()
  }

  allows(key: string): boolean {
    if (this.#isStopped) return false
    const slots = (this.#slots.get(key) ?? 0) + this.#group.busyCount(this.by!, key)
    if (slots >= this.#concurrency) return false
    if (this.#rates === undefined) return true
    if (!this.#areStartsLoaded) return false
    const untilMs = this.#starts.waitUntilMs(this.#rates, key)
    if (untilMs === undefined) return true
    if (this.#starts.isFull(this.#rates)) this.#warn(tooManyValuesWarning(this.#group.consumer))
    this.#wakeAt(key, untilMs)
    return false
  }

  /** Counts a delivery that was just reserved. */
  take(lease: Lease): void {
    if (lease.key === undefined) return
    this.#countSlot(lease.key, 1)
    if (this.#rates === undefined) return
    const start = this.#starts.reserve(this.#rates, lease.key)
    this.#starting.set(lease, start)
    lease.startStored = start.stored.catch(this.#group.fail)
  }

  /** Records that the program has received the event, or never will. */
  begin(lease: Lease): void {
    const start = this.#starting.size === 0 ? undefined : this.#starting.get(lease)
    if (start === undefined) return
    this.#starting.delete(lease)
    // The start counts for the rate, unless the program has certainly not received the event.
    start.end(lease.isUnused === undefined)
    // A value whose starts were all reserved learns only now how long it must wait.
    if (lease.key === undefined || !this.#undated.delete(lease.key)) return
    this.#group.wake(lease.key)
    void Promise.resolve().then(this.#group.serve)
  }

  /** Frees the slot of a delivery that has ended. */
  release(lease: Lease): void {
    this.begin(lease)
    if (lease.key === undefined) return
    this.#countSlot(lease.key, -1)
    this.#group.wake(lease.key)
  }

  stop(): void {
    this.#isStopped = true
    for (const lease of this.#starting.keys()) this.begin(lease)
    this.#timer.stop()
  }

  /** The different definitions of the present workers. */
  #definitions(): CheckedLimitEach[] {
    const byText = new Map<string, CheckedLimitEach>()
    for (const one of this.#workers.values())
      byText.set([one.concurrency, one.count, one.perMs, one.by].join(), one)
    return [...byText.values()]
  }

  #redefine(): void {
    const all = this.#definitions()
    const by = all.some((one) => one.by === this.by) ? this.by : all[0]?.by
    const definitions = all.filter((one) => one.by === by)
    this.#concurrency = Math.min(...definitions.map(({ concurrency = Infinity }) => concurrency))
    const hasRate = by !== undefined && definitions.some(({ count }) => count !== undefined)
    const consumerHash = hashOf(`${this.#group.topics}:${this.#group.consumer}`)
    this.#rates = hasRate ? { consumerHash, by, definitions } : undefined
    if (hasRate && !this.#areStartsLoaded) this.#loadStarts().catch(this.#group.fail)
    if (by === this.by) this.#group.wake()
    else this.#regroup(by)
  }

  async #loadStarts(): Promise<void> {
    await this.#starts.load()
    this.#areStartsLoaded = true
    this.#group.wake()
    this.#group.serve()
  }

  /** Running jobs go on, and use the slots of their new values. */
  #regroup(by: string | undefined): void {
    this.by = by
    this.#slots.clear()
    this.#undated.clear()
    for (const lease of this.#group.leases()) {
      lease.key = this.keyOf(lease.event)
      if (lease.key !== undefined) this.#countSlot(lease.key, 1)
    }
    this.#group.regroup()
  }

  #countSlot(key: string, change: number): void {
    const count = (this.#slots.get(key) ?? 0) + change
    if (count > 0) this.#slots.set(key, count)
    else this.#slots.delete(key)
  }

  #wakeAt(key: string, atMs: number): void {
    if (atMs === Infinity) return void this.#undated.add(key)
    if ((this.#wakeMs.get(key) ?? Infinity) <= atMs) return
    this.#wakeMs.set(key, atMs)
    this.#wakes.add({ key, atMs })
    this.#timer.wakeAt(atMs)
  }

  #wakeDue(): void {
    const nowMs = this.#elapsedMs()
    while ((this.#wakes.first?.atMs ?? Infinity) <= nowMs) {
      const { key, atMs } = this.#wakes.take()!
      if (this.#wakeMs.get(key) === atMs) this.#wakeMs.delete(key)
      this.#group.wake(key)
    }
    this.#timer.wakeAt(this.#wakes.first?.atMs ?? Infinity)
    this.#group.serve()
  }

  #warn(message: string): void {
    for (const { options } of this.#workers.keys()) options.onWarning?.(message)
  }
}
