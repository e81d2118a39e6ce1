/**
 * The keys for which programs still run handlers that this group did not start. A key is a value of `orderBy`: a
 * topic or a tag. Nobody gets an event with such a key.
 *
 * A claim names keys and not events, because an earlier event of the key comes again if its ack was not stored.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import type { Clock } from '../../contract/clock.js'
import { busyKeysMax, labelBytesMax, workerReturnMs } from '../../contract/limits.js'
import type { GroupInstance } from './group-instance.js'
import { orderKeysOf } from '../../contract/consumer/order-keys.js'
import { setSilenceTimer } from '../../contract/consumer/silence-timer.js'
import type { NextDelivery } from './unsettled-events.js'

interface Claim {
  readonly keys: ReadonlySet<string>
  readonly stopTimer: () => void
}

export class BusyKeys {
  readonly #clock: Clock
  readonly #onFree: (free: readonly NextDelivery[]) => void
  readonly #claims = new Map<GroupInstance, Claim>()
  /** At most one for each key, because later events wait in their lanes. */
  #kept: NextDelivery[] = []

  /** `onFree` gets the events that need not wait any more. */
  constructor(clock: Clock, onFree: (free: readonly NextDelivery[]) => void) {
    this.#clock = clock
    this.#onFree = onFree
  }

  /** True if an event waits for a busy key. */
  get keepsEvents(): boolean {
    return this.#kept.length > 0
  }

  /** Takes the keys with which an instance begins. */
  claim(instance: GroupInstance, keys: readonly string[]): void {
    this.#set(instance, keys.filter((key) => key.length <= labelBytesMax).slice(0, busyKeysMax))
  }

  /** Renews these keys of an instance, and frees its others. It adds none, so a late message blocks no free key. */
  renew(instance: GroupInstance, keys: readonly string[]): void {
    const claim = this.#claims.get(instance)
    if (claim === undefined) return
    claim.stopTimer()
    this.#set(
      instance,
      keys.filter((key) => claim.keys.has(key)),
    )
    const all = this.#kept
    this.#kept = []
    const free = all.filter((next) => !this.keep(next))
    if (free.length > 0) this.#onFree(free)
  }

  /** Keeps the event back if one of its keys is busy, and returns whether it does. */
  keep(next: NextDelivery): boolean {
    if (this.#claims.size === 0 || !this.#isBusy(next.event)) return false
    this.#kept.push(next)
    return true
  }

  /** Drops the events, because the group reads them again. */
  clear(): void {
    this.#kept = []
  }

  stop(): void {
    for (const { stopTimer } of this.#claims.values()) stopTimer()
    this.#claims.clear()
    this.clear()
  }

  #set(instance: GroupInstance, keys: readonly string[]): void {
    this.#claims.delete(instance)
    if (keys.length === 0) return
    const leaseMs = Math.max(instance.options.ackTimeoutMs, workerReturnMs)
    const stopTimer = setSilenceTimer(this.#clock, () => this.renew(instance, []), leaseMs)
    this.#claims.set(instance, { keys: new Set(keys), stopTimer })
  }

  #isBusy(event: LogEvent): boolean {
    return [...this.#claims].some(([{ options }, { keys }]) =>
      orderKeysOf(event, options.orderBy!).some((key) => keys.has(key)),
    )
  }
}
