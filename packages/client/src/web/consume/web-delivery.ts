import type { ConsumerOptions, LogEvent } from '@goethe/core'
import { DeliveryShell, type SettlingAction } from '@goethe/core/internal/consumer'
import type { ContactWatch } from '../../consume/contact-watch.js'
import { sentAction } from '../../consume/sent-action.js'

/** An ack, nack, postponement, extension or release. */
export type DeliveryAction = SettlingAction | { readonly action: 'extend' | 'release' }

/** Resolves once the server has stored the action. */
export type SendAction = (delivery: WebDelivery, action: DeliveryAction) => Promise<void>

/** The worker, as its deliveries see it. */
export interface DeliveryOwner {
  readonly options: ConsumerOptions
  readonly contact: ContactWatch<WebDelivery>
  readonly send: SendAction
}

/** A delivery over HTTP. */
export class WebDelivery extends DeliveryShell {
  readonly token: string
  /** True while the server believes that it is only prefetched. */
  isAhead = true
  /** True until the server has counted an attempt that must not begin before that. */
  mustExtend = false
  lastAction: DeliveryAction | undefined
  readonly #owner: DeliveryOwner

  constructor(token: string, event: LogEvent, attempt: number, owner: DeliveryOwner) {
    super(event, attempt)
    this.token = token
    this.#owner = owner
  }

  protected sendSettlement(action: SettlingAction): Promise<void> {
    return this.#owner.send(this, sentAction(action, this, this.#owner.options))
  }

  protected sendExtension(): void {
    // If the delivery has ended, its ack reports that.
    this.#owner.send(this, { action: 'extend' }).catch(() => undefined)
  }

  protected override onSignalRead(): void {
    this.#owner.contact.add(this)
  }
}
