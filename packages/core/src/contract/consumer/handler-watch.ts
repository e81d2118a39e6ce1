/** Extends the deliveries whose handlers work, and gives up handlers that hang. One timer serves all. */
import type { Delivery } from '../api/consumer-api.js'
import { type Clock, elapsedMsOf } from '../clock.js'
import { GoetheError } from '../errors.js'
import type { LazySignal } from './lazy-signal.js'

interface Watched {
  sinceMs: number
  reject(error: unknown): void
  readonly handler: LazySignal | undefined
}

export class HandlerWatch {
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #intervalMs: number
  readonly #timeoutMs: number
  readonly #watched = new Map<Delivery, Watched>()
  #stopTimer: (() => void) | undefined

  constructor(clock: Clock, ackTimeoutMs: number, handlerTimeoutMs: number) {
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    // One extension may be lost or late.
    this.#intervalMs = Math.ceil(Math.min(ackTimeoutMs, handlerTimeoutMs) / 3)
    this.#timeoutMs = handlerTimeoutMs
  }

  /**
   * Settles as the work does, or rejects with GOETHE_DELIVERY_EXPIRED if that takes too long, and then aborts the
   * handler's signal. The time counts from `sinceMs`, so Infinity sets no limit.
   */
  watch(
    delivery: Delivery,
    work: unknown,
    handler?: LazySignal,
    sinceMs = this.#elapsedMs(),
  ): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#watched.set(delivery, { sinceMs, reject, handler })
      this.#schedule()
      Promise.resolve(work).then(resolve, reject)
    })
  }

  /** The handler shows that it does not hang, so its time begins again. */
  renew(delivery: Delivery): void {
    const watched = this.#watched.get(delivery)
    if (watched !== undefined) watched.sinceMs = this.#elapsedMs()
  }

  forget(delivery: Delivery): void {
    this.#watched.delete(delivery)
  }

  /** Stops waiting for all work, as a timeout does. */
  giveUp(reason: GoetheError): void {
    for (const watched of this.#watched.values()) abandon(watched, reason)
  }

  stop(): void {
    this.#stopTimer?.()
  }

  #schedule(): void {
    this.#stopTimer ??= this.#clock.setTimer(() => this.#look(), this.#intervalMs, 'background')
  }

  #look(): void {
    this.#stopTimer = undefined
    for (const [delivery, watched] of this.#watched) {
      try {
        delivery.extend()
      } catch {
        // The handler has settled the delivery, or its ack will report that it has ended.
      }
      if (this.#elapsedMs() - watched.sinceMs < this.#timeoutMs) continue
      const message = `The handler did not end within ${this.#timeoutMs} ms; if it needs longer, raise 'handlerTimeoutMs'`
      abandon(watched, new GoetheError('GOETHE_DELIVERY_EXPIRED', message))
    }
    if (this.#watched.size > 0) this.#schedule()
  }
}

/** Rejects first, so that a handler that returns at its signal does not count as a success. */
function abandon({ reject, handler }: Watched, reason: GoetheError): void {
  reject(reason)
  handler?.abort(reason)
}
