import type { LogEvent } from '@goethe/core'
import { DeliveryShell, type SettlingAction } from '@goethe/core/internal'

/** An ack, nack, extension or release. */
export type DeliveryAction = SettlingAction | { readonly action: 'extend' | 'release' }

/** Resolves once the server has stored the action. */
export type SendAction = (delivery: WebDelivery, action: DeliveryAction) => Promise<void>

/** A delivery over HTTP. */
export class WebDelivery extends DeliveryShell {
  readonly token: string
  lastAction: DeliveryAction | undefined
  readonly #send: SendAction

  constructor(token: string, event: LogEvent, attempt: number, send: SendAction) {
    super(event, attempt)
    this.token = token
    this.#send = send
  }

  protected sendSettlement(action: SettlingAction): Promise<void> {
    return this.#send(this, action)
  }

  protected sendExtension(): void {
    // If the delivery has ended, its ack reports that.
    this.#send(this, { action: 'extend' }).catch(() => undefined)
  }
}
