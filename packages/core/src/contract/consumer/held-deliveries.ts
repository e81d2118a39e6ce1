import type { GoetheError } from '../errors.js'
import type { BaseDelivery, DeliveryHolder } from './base-delivery.js'

/** The deliveries that a program's own loop has received and not settled. `close({ timeoutMs })` waits for them. */
export class HeldDeliveries implements DeliveryHolder {
  /** Each delivery knows its index here, which costs less than a Set. */
  readonly #deliveries: (BaseDelivery | undefined)[] = []
  readonly #free: number[] = []
  readonly #waiting: (() => void)[] = []

  add(delivery: BaseDelivery): void {
    const index = this.#free.pop() ?? this.#deliveries.length
    this.#deliveries[index] = delivery
    delivery.holdIn(this, index)
  }

  ended(index: number): void {
    this.#deliveries[index] = undefined
    this.#free.push(index)
    while (this.#waiting.length > 0 && this.#isEmpty) this.#waiting.pop()!()
  }

  /** Resolves when the program holds no delivery. */
  async drained(): Promise<void> {
    if (!this.#isEmpty) await new Promise<void>((resolve) => this.#waiting.push(resolve))
  }

  /** Aborts all deliveries; see `BaseDelivery.giveUp`. */
  giveUp(reason: GoetheError, maxAttempts?: number): void {
    for (const delivery of this.#deliveries) delivery?.giveUp(reason, maxAttempts)
  }

  get #isEmpty(): boolean {
    return this.#free.length === this.#deliveries.length
  }
}
