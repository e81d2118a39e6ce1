import type { GoetheError } from '../errors.js'
import { BaseDelivery, type SettlingAction, deliveryEndedError } from './base-delivery.js'

/** The deliveries on which the program of a consumer with `orderBy` still works. */
interface BusyDeliveries {
  renew(delivery: DeliveryShell): void
  delete(delivery: DeliveryShell): void
}

/** The state of a delivery whose log is in another process. A subclass sends its actions. */
export abstract class DeliveryShell extends BaseDelivery {
  #busy: BusyDeliveries | undefined
  #outcome: Promise<void> | undefined
  /** True after a nack or a postponement. */
  #wentBack = false
  #failure: GoetheError | undefined
  readonly extend = (): void => {
    this.#busy?.renew(this)
    if (this.#failure !== undefined) throw this.#failure
    if (this.#outcome !== undefined) throw deliveryEndedError()
    this.sendExtension()
  }

  /** True until the program or the log has ended it. */
  get isOpen(): boolean {
    return this.#failure === undefined && this.#outcome === undefined
  }

  /** Records that the program of an ordered consumer gets the delivery. */
  beginIn(busy: BusyDeliveries | undefined): void {
    this.#busy = busy
    busy?.renew(this)
  }

  /** Ends the delivery without the program, whose signal and later calls get this error. Returns the error. */
  fail(error: GoetheError): GoetheError {
    this.#failure ??= error
    this.abort(error)
    return error
  }

  /** Called at most once. Resolves when the log has stored the action. */
  protected abstract sendSettlement(action: SettlingAction): Promise<void>

  protected abstract sendExtension(): void

  protected settle(action: SettlingAction): Promise<void> {
    this.#busy?.delete(this)
    this.#busy = undefined
    if (action.action !== 'ack') this.#wentBack ||= this.#outcome === undefined
    else if (this.#wentBack) return this.#refuseAck()
    this.#outcome ??=
      this.#failure === undefined ? this.sendSettlement(action) : Promise.reject(this.#failure)
    return this.#outcome
  }

  /**
   * `run` gives back the event of a handler that takes too long, and its late ack must not look like a success. The rejection
   * reaches only a program that awaits the ack. Other programs keep running, and their event comes again or is a dead letter.
   */
  #refuseAck(): Promise<void> {
    const refusal = Promise.reject(this.#failure ?? deliveryEndedError())
    refusal.catch(() => undefined)
    return refusal
  }
}
