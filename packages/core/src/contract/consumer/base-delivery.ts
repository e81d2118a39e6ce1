import type { Delivery, NackOptions, PostponeOptions } from '../api/consumer-api.js'
import type { LogEvent } from '../api/log-event.js'
import { GoetheError } from '../errors.js'
import { checkNack, checkPostpone } from './consumer-options.js'
import { stackOfError, textOfError } from './dead-letter.js'
import { LazySignal } from './lazy-signal.js'
import { isPermanent } from './permanent-error.js'

/** How a program ends a delivery, with checked arguments. */
export type SettlingAction =
  | { readonly action: 'ack' }
  | { readonly action: 'postpone'; readonly delayMs: number }
  | {
      readonly action: 'nack'
      readonly delayMs: number | undefined
      readonly error: string | undefined
      readonly stack?: string | undefined
      readonly permanent: true | undefined
    }

/** Hears once that a delivery has ended. */
export interface DeliveryHolder {
  ended(index: number): void
}

const ack: SettlingAction = { action: 'ack' }

/** What the deliveries of all logs share. A subclass stores the actions, and calls `abort` if the delivery is lost. */
export abstract class BaseDelivery extends LazySignal implements Delivery {
  readonly event: LogEvent
  readonly attempt: number
  #hasEnded = false
  #isGivenUp = false
  #holder: DeliveryHolder | undefined
  #index = 0
  // Properties instead of methods, so that `const { event, ack } = delivery` works.
  readonly ack = (): Promise<void> => this.#settle(ack)
  readonly nack = async (options: NackOptions = {}): Promise<void> => {
    checkNack(options)
    await this.#settle({
      action: 'nack',
      delayMs: options.delayMs && Math.ceil(options.delayMs),
      error: textOfError(options.error),
      stack: stackOfError(options.error),
      permanent: isPermanent(options) || undefined,
    })
  }
  readonly postpone = async (options: PostponeOptions): Promise<void> => {
    await this.#settle({ action: 'postpone', delayMs: checkPostpone(options) })
  }
  abstract readonly extend: () => void

  constructor(event: LogEvent, attempt: number) {
    super()
    this.event = event
    this.attempt = attempt
  }

  /** Tells the program that the delivery is lost. Does nothing if the program has settled it. */
  override abort(reason: unknown): void {
    if (this.#end()) super.abort(reason)
  }

  /**
   * Takes the delivery from the program, and gives its event back without an attempt. A last attempt must not start
   * again, so it stays open until the end of its worker makes a dead letter of it.
   */
  giveUp(reason: GoetheError, maxAttempts = Infinity): void {
    if (this.#hasEnded) return
    this.#isGivenUp = true
    this.abort(reason)
    if (this.attempt >= maxAttempts) return
    // If the log cannot store this, the event comes again all the same.
    this.settle({ action: 'postpone', delayMs: 0 }).catch(() => undefined)
  }

  /** Tells the holder when the delivery ends, or at once if it has ended. */
  holdIn(holder: DeliveryHolder, index: number): void {
    this.#holder = holder
    this.#index = index
    if (this.#hasEnded) holder.ended(index)
  }

  /** Gets each action of the program, also a repeated or late one. Resolves when the log has stored it. */
  protected abstract settle(action: SettlingAction): Promise<void>

  #settle(action: SettlingAction): Promise<void> {
    if (this.#isGivenUp) return Promise.reject(deliveryEndedError())
    this.#end()
    return this.settle(action)
  }

  /** Returns false if the delivery had ended before. */
  #end(): boolean {
    if (this.#hasEnded) return false
    this.#hasEnded = true
    this.#holder?.ended(this.#index)
    return true
  }
}

export function deliveryEndedError(): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    'The delivery has ended: it was acknowledged or returned, it timed out, a seek moved its consumer, or its worker was closed',
  )
}
