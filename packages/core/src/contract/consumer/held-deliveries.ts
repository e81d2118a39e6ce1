import type { GoetheError } from '../errors.js'
import type { BaseDelivery, DeliveryHolder } from './base-delivery.js'

/** The deliveries that a program's own loop has received and not settled. `close({ timeoutMs })` waits for them. */
export class HeldDeliveries implements DeliveryHolder {
  /** Each delivery knows its place here, which costs less than a Set. */
  readonly #places: (BaseDelivery | undefined)[] = []
  readonly #free: number[] = []
  readonly #waiting: (() => void)[] = []

  add(delivery: BaseDelivery): void {
    const place = this.#free.pop() ?? this.#places.length
    this.#places[place] = delivery
    delivery.holdIn(this, place)
  }

  ended(place: number): void {
    this.#places[place] = undefined
    this.#free.push(place)
    while (this.#waiting.length > 0 && this.#isEmpty) this.#waiting.pop()!()
  }

  /** Resolves when the program holds no delivery. */
  async drained(): Promise<void> {
    if (!this.#isEmpty) await new Promise<void>((resolve) => this.#waiting.push(resolve))
  }

  /** Aborts all deliveries; see `BaseDelivery.giveUp`. */
  giveUp(reason: GoetheError, maxAttempts?: number): void {
    for (const delivery of this.#places) delivery?.giveUp(reason, maxAttempts)
  }

  get #isEmpty(): boolean {
    return this.#free.length === this.#places.length
  }
}
