/**
 * The deliveries that a worker with an order or a limit still handles. A restarted server does not know of them, so the
 * worker names them. It does so by their keys, which are their values of `orderBy` and `limitEach`. The server then
 * keeps their slots of a limit occupied, and delivers no other event with the same value of `orderBy`. Core's
 * `level/plugins/consumer/handover/handover.ts` describes a whole failover.
 */
import type { Clock, ConsumerOptions, Delivery } from '@goethe/core'
import { limitKeyOf, orderKeysOf } from '@goethe/core/internal/consumer'

/** A restarted server waits ten seconds for a worker, so it hears of a busy one in time. */
const tellMs = 3000

type KeyOptions = Pick<ConsumerOptions, 'orderBy' | 'limitEach'>

interface Timing {
  readonly clock: Clock
  nowMs(): number
}

export class BusyDeliveries<Busy extends Delivery = Delivery> {
  /** Sends the keys to the server. */
  readonly tell: () => void
  readonly #keyOptions: KeyOptions
  readonly #timeoutMs: () => number
  readonly #timing: Timing
  /** The busy deliveries, each with the time at which the program got it or last extended it. */
  readonly #sinceMs = new Map<Busy, number>()
  #stopTimer: (() => void) | undefined

  /** `timeoutMs` returns the timeout of a delivery on the server. */
  constructor(keyOptions: KeyOptions, timeoutMs: () => number, timing: Timing, tell: () => void) {
    this.#keyOptions = keyOptions
    this.#timeoutMs = timeoutMs
    this.#timing = timing
    this.tell = tell
  }

  get all(): Busy[] {
    return [...this.#sinceMs.keys()]
  }

  /**
   * `ahead` are the prefetched deliveries, which the program may begin at any time. The values of `limitEach` come first,
   * one for each delivery. The server counts them, so a value of both options must not come twice.
   */
  keys(ahead: readonly Delivery[], running: readonly Busy[] = this.all): string[] {
    const { orderBy, limitEach } = this.#keyOptions
    const events = [...running, ...ahead].map(({ event }) => event)
    const values = limitEach ? events.map((event) => limitKeyOf(event, limitEach.by)) : []
    if (orderBy === undefined) return values
    const ordered = events.flatMap((event, index) =>
      orderKeysOf(event, orderBy).filter((key) => key !== values[index]),
    )
    return [...values, ...ordered]
  }

  /** The program gets the delivery, or extends it. */
  renew(delivery: Busy): void {
    this.#sinceMs.set(delivery, this.#timing.nowMs())
    this.#watch()
  }

  /** The program settles the delivery. */
  delete(delivery: Busy & { readonly isOpen: boolean }): void {
    this.#sinceMs.delete(delivery)
    if (!delivery.isOpen) this.tell()
  }

  stop(): void {
    this.#stopTimer?.()
  }

  #watch(): void {
    this.#stopTimer ??= this.#timing.clock.setTimer(() => this.#tick(), tellMs, 'background')
  }

  #tick(): void {
    this.#stopTimer = undefined
    if (this.#sinceMs.size === 0) return
    // A program may drop a delivery without an ack.
    for (const [delivery, sinceMs] of this.#sinceMs) {
      if (this.#timing.nowMs() - sinceMs >= this.#timeoutMs()) this.#sinceMs.delete(delivery)
    }
    this.tell()
    this.#watch()
  }
}
