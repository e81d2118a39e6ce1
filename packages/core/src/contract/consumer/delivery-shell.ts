import type { Delivery, NackOptions } from '../api/consumer-api.js'
import type { LogEvent } from '../api/log-event.js'
import { GoetheError } from '../errors.js'
import { checkNack } from './consumer-options.js'
import { textOfError } from './dead-letter.js'
import { isPermanent } from './permanent-error.js'

/** The deliveries on which the program of an ordered consumer still works. */
interface BusyDeliveries {
  renew(delivery: DeliveryShell): void
  delete(delivery: DeliveryShell): void
}

/** An ack or a nack. */
export type SettlingAction =
  | { readonly action: 'ack' }
  | {
      readonly action: 'nack'
      readonly delayMs: number | undefined
      readonly error: string | undefined
      readonly permanent: true | undefined
    }

/** The state of a delivery whose log is in another process. A subclass sends its actions. */
export abstract class DeliveryShell implements Delivery {
  readonly event: LogEvent
  readonly attempt: number
  #busy: BusyDeliveries | undefined
  #outcome: Promise<void> | undefined
  #failure: GoetheError | undefined
  // Properties instead of methods, so that `const { event, ack } = delivery` works as with the
  // embedded log.
  readonly ack = (): Promise<void> => this.#settle({ action: 'ack' })
  readonly nack = async (options: NackOptions = {}): Promise<void> => {
    checkNack(options)
    const { delayMs } = options
    const permanent = isPermanent(options) || undefined
    await this.#settle({ action: 'nack', delayMs, error: textOfError(options.error), permanent })
  }
  readonly extend = (): void => {
    this.#busy?.renew(this)
    if (this.#failure !== undefined) throw this.#failure
    if (this.#outcome !== undefined) throw deliveryEndedError()
    this.sendExtension()
  }

  constructor(event: LogEvent, attempt: number) {
    this.event = event
    this.attempt = attempt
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

  /** Ends the delivery without the program, whose later calls get this error. Returns the error. */
  fail(error: GoetheError): GoetheError {
    this.#failure ??= error
    return error
  }

  /** Called at most once. Resolves when the log has stored the action. */
  protected abstract sendSettlement(action: SettlingAction): Promise<void>

  protected abstract sendExtension(): void

  #settle(action: SettlingAction): Promise<void> {
    this.#busy?.delete(this)
    this.#busy = undefined
    this.#outcome ??=
      this.#failure === undefined ? this.sendSettlement(action) : Promise.reject(this.#failure)
    return this.#outcome
  }
}

export function deliveryEndedError(): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    'The delivery has ended: it was acknowledged or returned, it timed out, or its consumer was closed',
  )
}
