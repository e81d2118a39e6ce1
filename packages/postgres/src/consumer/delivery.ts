/**
 * The delivery that a program gets from a worker in its own process. It turns an ack, a nack or an extension into a
 * settlement, which goes with the worker's next call. It also keeps the timer of the timeout, and aborts the signal if the
 * lease is lost.
 */
import type { GoetheError } from '@goethe/core/internal/basics'
import {
  DeliveryShell,
  type SettlingAction,
  delayAfterCloseMs,
  deliveryEndedError,
  noAckText,
} from '@goethe/core/internal/consumer'
import type { ConsumerContext } from './consumer-context.js'
import { type LeaseClocks, type Moment, watchLease } from './lease-term.js'
import { type Lease, type Settlement, eventOf, settlementOf } from './leases.js'

/** The worker, as its deliveries see it. */
export interface DeliveryOwner extends LeaseClocks {
  readonly context: ConsumerContext
  /** The deliveries that the program holds. */
  readonly held: Set<LeasedDelivery>
  send(settlement: Settlement): void
  /** Called when the program reads the signal of a delivery. */
  watchForLosses(): void
}

/** An event that the program has got. The instance ends it after the timeout; the log does so only for a dead instance. */
export class LeasedDelivery extends DeliveryShell {
  readonly #owner: DeliveryOwner
  readonly #lease: Lease
  /** When the worker last asked for the lease, and the last of those requests that the log has confirmed. */
  #askedAt: Moment
  #renewedAt: Moment
  #cancelTimer: (() => void) | undefined
  #endWatch: (() => void) | undefined

  constructor(owner: DeliveryOwner, lease: Lease) {
    super(eventOf(lease), lease.attempt)
    this.#owner = owner
    this.#lease = lease
    const { logMs, realMs } = owner.now()
    this.#askedAt = { logMs: lease.askedAtMs, realMs: realMs - (logMs - lease.askedAtMs) }
    this.#renewedAt = this.#askedAt
    owner.held.add(this)
    // The answer with the lease may have waited for a blocked process.
    if (lease.isBegun && logMs - lease.askedAtMs < owner.timeoutMs / 2) this.#startTimer()
    else this.sendExtension()
  }

  /** Ends the delivery without the program. Its attempt counts. */
  giveBack(why: GoetheError): void {
    const { settings } = this.#owner.context
    const delayMs = delayAfterCloseMs(this.#lease.stored.sequence, this.#lease.attempt, settings)
    this.#endAttempt(why, delayMs, why.message)
  }

  /** The log has ended the lease. */
  lose(why: GoetheError): void {
    this.fail(why)
    this.#forget()
  }

  /** A program that ignores the signal cannot be stopped. It keeps a lapsed lease, because its ack may still succeed. */
  protected override onSignalRead(): void {
    if (!this.isOpen) return
    this.#owner.watchForLosses()
    this.#watchLease()
  }

  protected sendSettlement(action: SettlingAction): Promise<void> {
    this.#forget()
    const settlement = settlementOf(this.#owner.context, this.#lease, action)
    return new Promise((resolve, reject) => {
      const onEnd = (error: GoetheError | undefined): void => (error ? reject(error) : resolve())
      this.#owner.send({ onEnd, ...settlement })
    })
  }

  protected sendExtension(): void {
    this.#startTimer()
    const askedAt = (this.#askedAt = this.#owner.now())
    this.#owner.send({
      lease: this.#lease,
      action: 'extend',
      attempts: this.attempt,
      delayMs: this.#owner.timeoutMs,
      onEnd: (error) => {
        if (error === undefined) this.#renew(askedAt)
        // After an outage, the instance sends the extension again.
        if (error?.code === 'GOETHE_DELIVERY_EXPIRED') this.lose(error)
      },
    })
  }

  #renew(askedAt: Moment): void {
    this.#renewedAt = askedAt
    if (this.#endWatch !== undefined && this.isOpen) this.#watchLease()
  }

  /** A lapse uses up the attempt, because the job itself may be what keeps its extensions from the database. */
  #watchLease(): void {
    this.#endWatch?.()
    this.#endWatch = watchLease(this.#owner, this.#renewedAt, (error) => {
      if (this.#askedAt === this.#renewedAt) this.#expire()
      else this.#endAttempt(error, 0, error.message)
    })
  }

  #startTimer(): void {
    const { context, timeoutMs } = this.#owner
    this.#cancelTimer?.()
    this.#cancelTimer = context.clock.setTimer(() => this.#expire(), timeoutMs, 'background')
  }

  #expire(): void {
    this.#endAttempt(deliveryEndedError(), undefined, noAckText(this.#owner.timeoutMs))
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
