import type { Delivery, NackOptions, PostponeOptions } from '../api/consumer-api.js'
import type { LogEvent } from '../api/log-event.js'
import { checkNack, checkPostpone } from './consumer-options.js'
import { LazySignal } from './lazy-signal.js'
import type { HandlerLock } from './running-handlers.js'

/** The loop of `run`, as its deliveries see it. */
export interface HandlerOwner {
  extend(delivery: Delivery): void
}

/** The delivery that a handler of `run` gets. Its signal follows that of the log, and `run` may abort it too. */
export class HandledDelivery extends LazySignal implements Delivery {
  readonly event: LogEvent
  readonly attempt: number
  /** True once the handler has settled the delivery itself. A call with invalid options does not count. */
  isSettled = false
  /** True once the signal has told the handler that the log has ended the delivery. */
  isLost = false
  #settlement: Promise<void> | undefined
  readonly #delivery: Delivery
  readonly #owner: HandlerOwner
  readonly #lock: HandlerLock | undefined
  // Properties instead of methods, so that `(event, { ack }) => …` works.
  readonly extend = (): void => this.#owner.extend(this.#delivery)
  readonly ack = (): Promise<void> => {
    this.#settle()
    return this.#note(this.#delivery.ack())
  }
  readonly nack = (options: NackOptions = {}): Promise<void> => this.#note(this.#nack(options))
  readonly postpone = (options: PostponeOptions): Promise<void> =>
    this.#note(this.#postpone(options))

  constructor(delivery: Delivery, owner: HandlerOwner, lock: HandlerLock | undefined) {
    super()
    this.event = delivery.event
    this.attempt = delivery.attempt
    this.#delivery = delivery
    this.#owner = owner
    this.#lock = lock
  }

  /** What the first valid call of `ack`, `nack` or `postpone` has returned. */
  get settlement(): Promise<void> | undefined {
    return this.#settlement
  }

  protected override onSignalRead(): void {
    LazySignal.listen(this.#delivery, (reason) => {
      this.isLost = true
      this.abort(reason)
    })
  }

  async #nack(options: NackOptions): Promise<void> {
    checkNack(options)
    this.#settle()
    await this.#delivery.nack(options)
  }

  async #postpone(options: PostponeOptions): Promise<void> {
    checkPostpone(options)
    this.#settle()
    await this.#delivery.postpone(options)
  }

  #note(settlement: Promise<void>): Promise<void> {
    if (this.isSettled) this.#settlement ??= settlement
    return settlement
  }

  #settle(): void {
    this.isSettled = true
    this.#lock?.end()
  }
}
