import {
  DeliveryShell,
  type GoetheError,
  type SettlingAction,
  deliveryEndedError,
  noAckText,
} from '@goethe/core/engine'
import type { ConsumerContext } from './consumer-context.js'
import { type LeaseClocks, type Moment, watchLease } from './lease-term.js'
import { type Lease, type Settlement, eventOf, release, settlementOf } from './leases.js'

/** The worker, as its deliveries see it. */
export interface DeliveryOwner extends LeaseClocks {
  readonly context: ConsumerContext
  /** The deliveries that the program holds. */
  readonly held: Set<LeasedDelivery>
  send(settlement: Settlement): void
  /** Whether a delivery keeps its attempt if the worker loses it. */
  comesAgain(delivery: LeasedDelivery): boolean
  /** Called when the program reads the signal of a delivery. */
  watchForLosses(): void
}

/** An event that the program has got. The instance ends it after the timeout; the log does so only for a dead instance. */
export class LeasedDelivery extends DeliveryShell {
  readonly #owner: DeliveryOwner
  readonly #lease: Lease
  #renewedAt: Moment
  #cancelTimer: (() => void) | undefined
  #endWatch: (() => void) | undefined

  constructor(owner: DeliveryOwner, lease: Lease) {
    super(eventOf(lease), lease.attempt)
    this.#owner = owner
    this.#lease = lease
    const { logMs, realMs } = owner.now()
    this.#renewedAt = { logMs: lease.askedAtMs, realMs: realMs - (logMs - lease.askedAtMs) }
    owner.held.add(this)
    if (lease.isBegun) this.#startTimer()
    else this.sendExtension()
  }

  /** Ends the delivery without the program. Its attempt counts, unless it `comesAgain` with the same number. */
  giveBack(why: GoetheError): void {
    if (!this.#owner.comesAgain(this)) return this.#endAttempt(why, 0, why.message)
    this.lose(why)
    this.#owner.send(release(this.#lease))
  }

  /** The log has ended the lease. */
  lose(why: GoetheError): void {
    this.fail(why)
    this.#forget()
  }

  /** A lapse only aborts the signal. The log still takes a late ack, unless another worker has got the event. */
  protected override onSignalRead(): void {
    if (!this.isOpen) return
    this.#owner.watchForLosses()
    this.#endWatch = watchLease(
      this.#owner,
      () => this.#renewedAt,
      (error) => this.abort(error),
    )
  }

  protected sendSettlement(action: SettlingAction): Promise<void> {
    this.#forget()
    // A handler that an outage has stopped must not make a dead letter.
    const isExcused = this.isAborted && action.action === 'nack' && this.#owner.comesAgain(this)
    const settlement = isExcused
      ? release(this.#lease)
      : settlementOf(this.#owner.context, this.#lease, action)
    return new Promise((resolve, reject) => {
      const onEnd = (error: GoetheError | undefined): void => (error ? reject(error) : resolve())
      this.#owner.send({ onEnd, ...settlement })
    })
  }

  protected sendExtension(): void {
    this.#startTimer()
    const sentAt = this.#owner.now()
    this.#owner.send({
      lease: this.#lease,
      action: 'extend',
      attempts: this.attempt,
      delayMs: this.#owner.timeoutMs,
      onEnd: (error) => {
        if (error === undefined) this.#renewedAt = sentAt
        // After an outage, the instance sends the extension again.
        if (error?.code === 'GOETHE_DELIVERY_EXPIRED') this.lose(error)
      },
    })
  }

  #startTimer(): void {
    const { context, timeoutMs } = this.#owner
    const expire = (): void =>
      this.#endAttempt(deliveryEndedError(), undefined, noAckText(timeoutMs))
    this.#cancelTimer?.()
    this.#cancelTimer = context.clock.setTimer(expire, timeoutMs, 'background')
  }

  #endAttempt(why: GoetheError, delayMs: number | undefined, error: string): void {
    this.lose(why)
    const nack = { action: 'nack', delayMs, error, permanent: undefined } as const
    this.#owner.send(settlementOf(this.#owner.context, this.#lease, nack))
  }

  #forget(): void {
    this.#cancelTimer?.()
    this.#endWatch?.()
    this.#owner.held.delete(this)
  }
}
