import type { RemoteDelivery } from './remote-delivery.js'

/** The deliveries that the program gets only when the server has confirmed that their attempts are stored. */
export class AwaitedCounts {
  readonly #waits = new Map<RemoteDelivery, () => void>()

  /** Resolves after the confirmation, or when the delivery has ended. */
  wait(delivery: RemoteDelivery): Promise<void> {
    // The server reports a failed extension, and each new stream repeats it. So no loss goes unnoticed.
    delivery.extend()
    return new Promise((resolve) => this.#waits.set(delivery, resolve))
  }

  /** Ends the waits up to this number, and those of the deliveries that have ended. */
  end(countedTo = 0): void {
    for (const [delivery, resolve] of this.#waits) {
      if (delivery.number > countedTo && delivery.isOpen) continue
      this.#waits.delete(delivery)
      resolve()
    }
  }
}
