/**
 * Holds back events while handlers from before a restart or a failover still run; see `handover.ts`. A worker that
 * reconnects *claims* the keys of those handlers. A key is a value of `orderBy`, that is a topic or a tag, and nobody
 * gets an event with such a key. Or it is a value of `limitEach`, of which each handler uses a slot. A key can be both.
 *
 * A claim names keys and not events, because an earlier event of the key comes again if its ack was not stored.
 *
 * An *instance* is a worker, and the *group* is the consumer with all its workers. A claim ends unless it is renewed.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { Clock } from '../../../../contract/clock.js'
import { busyKeysMax, labelBytesMax, workerReturnMs } from '../../../../contract/limits.js'
import type { GroupInstance } from '../group-instance.js'
import { orderKeysOf } from '../../../../contract/consumer/order-keys.js'
import { setSilenceTimer } from '../../../../contract/consumer/silence-timer.js'
import type { NextDelivery } from '../job.js'

interface Claim {
  /** The number of running handlers for each key. */
  readonly keys: ReadonlyMap<string, number>
  readonly stopTimer: () => void
}

export class BusyKeys {
  readonly #clock: Clock
  readonly #onFree: (free: readonly NextDelivery[]) => void
  readonly #claims = new Map<GroupInstance, Claim>()
  /** The events that are held back. There is at most one for each key, because `lanes.ts` blocks the later ones. */
  #kept: NextDelivery[] = []

  /** `onFree` is called when a handler has ended, with the events that need not wait any more. */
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
    this.#set(
      instance,
      countsOf(keys.filter((key) => key.length <= labelBytesMax).slice(0, busyKeysMax)),
    )
  }

  /** Renews these keys of an instance, and frees its others. It adds none, so a late message blocks no free key. */
  renew(instance: GroupInstance, keys: readonly string[]): void {
    const claim = this.#claims.get(instance)
    if (claim === undefined) return
    claim.stopTimer()
    const named = countsOf(keys)
    const left = new Map<string, number>()
    let hasEnded = false
    for (const [key, before] of claim.keys) {
      const count = Math.min(before, named.get(key) ?? 0)
      if (count > 0) left.set(key, count)
      hasEnded ||= count < before
    }
    this.#set(instance, left)
    if (!hasEnded) return
    const all = this.#kept
    this.#kept = []
    this.#onFree(all.filter((next) => !this.keep(next)))
  }

  /** Number of handlers that run for this value of `limitEach`. */
  countOf(by: string, key: string): number {
    let count = 0
    for (const [{ options }, { keys }] of this.#claims)
      if (options.limitEach?.by === by) count += keys.get(key) ?? 0
    return count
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

  #set(instance: GroupInstance, keys: Claim['keys']): void {
    this.#claims.delete(instance)
    if (keys.size === 0) return
    const leaseMs = Math.max(instance.options.ackTimeoutMs, workerReturnMs)
    const stopTimer = setSilenceTimer(this.#clock, () => this.renew(instance, []), leaseMs)
    this.#claims.set(instance, { keys, stopTimer })
  }

  #isBusy(event: LogEvent): boolean {
    return [...this.#claims].some(
      ([{ options }, { keys }]) =>
        options.orderBy !== undefined &&
        orderKeysOf(event, options.orderBy).some((key) => keys.has(key)),
    )
  }
}

function countsOf(keys: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1)
  return counts
}
