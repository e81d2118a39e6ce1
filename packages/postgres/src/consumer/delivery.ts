import {
  DeliveryShell,
  type GoetheError,
  type SettlingAction,
  deliveryEndedError,
  noAckText,
} from '@goethe/core/engine'
import type { ConsumerContext } from './consumer-context.js'
import { type Lease, type Settlement, eventOf, release, settlementOf } from './leases.js'

/** The worker, as its deliveries see it. */
export interface DeliveryOwner {
  readonly context: ConsumerContext
  readonly timeoutMs: number
  /** The deliveries that the program holds. */
  readonly held: Set<LeasedDelivery>
  send(settlement: Settlement): void
}

/** An event that the program has got. The instance ends it after the timeout; the log does so only for a dead instance. */
export class LeasedDelivery extends DeliveryShell {
  readonly #owner: DeliveryOwner
  readonly #lease: Lease
  #cancelTimer: (() => void) | undefined

  constructor(owner: DeliveryOwner, lease: Lease) {
    super(eventOf(lease), lease.attempt)
    this.#owner = owner
    this.#lease = lease
    owner.held.add(this)
    if (lease.isBegun) this.#startTimer()
    else this.sendExtension()
  }

  /** Ends the delivery without the program. Its attempt counts, unless it `comesAgain` with the same number. */
  giveBack(why: GoetheError, comesAgain: boolean): void {
    if (!comesAgain) return this.#endAttempt(why, 0, why.message)
    this.lose(why)
    this.#owner.send(release(this.#lease))
  }

  /** The log has ended the lease. */
  lose(why: GoetheError): void {
    this.fail(why)
    this.#forget()
  }

  protected sendSettlement(action: SettlingAction): Promise<void> {
    this.#forget()
    return new Promise((resolve, reject) => {
      const onEnd = (error: GoetheError | undefined): void => (error ? reject(error) : resolve())
      this.#owner.send({ ...settlementOf(this.#owner.context, this.#lease, action), onEnd })
    })
  }

  protected sendExtension(): void {
    this.#startTimer()
    this.#owner.send({
      lease: this.#lease,
      action: 'extend',
      attempts: this.attempt,
      delayMs: this.#owner.timeoutMs,
      onEnd: (error) => {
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
    this.#owner.held.delete(this)
  }
}
