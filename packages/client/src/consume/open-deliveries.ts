import type { GoetheError } from '@goethe/core'
import { NumberMap } from '@goethe/core/internal/consumer'
import type { ConsumeCommand } from '@goethe/protocol'
import { Fifo } from '../append/fifo.js'
import type { RemoteDelivery } from './remote-delivery.js'

/**
 * The deliveries of an instance that are not settled, including prefetched ones that the program
 * has not taken yet. An instance is one worker of a consumer. To *settle* is to ack or nack. To *release* is to give
 * a delivery back without using an attempt. A command is the worker's next message to the server.
 */
export class OpenDeliveries {
  readonly #byNumber = new NumberMap<RemoteDelivery>()
  /** Prefetched deliveries, with the time of their arrival. */
  readonly #ahead = new Fifo<{ delivery: RemoteDelivery; sinceMs: number }>()
  readonly #releasedMax: number
  /**
   * The last releases that were sent. The server holds no more deliveries than this list can have.
   */
  #released: number[] = []
  /** Number of prefetched deliveries that the program has taken. */
  takenCount = 0

  constructor(maxInFlight: number) {
    this.#releasedMax = maxInFlight
  }

  /** Arrival time of the oldest prefetched delivery; undefined if there is none. */
  get aheadSinceMs(): number | undefined {
    return this.#ahead.at(0)?.sinceMs
  }

  /** Number of prefetched deliveries. */
  get aheadCount(): number {
    return this.#ahead.length
  }

  get ahead(): RemoteDelivery[] {
    return Array.from(this.#ahead, ({ delivery }) => delivery)
  }

  /** Those that the program has received and not settled. */
  get unsettled(): RemoteDelivery[] {
    return [...this.#byNumber.values()].filter(({ isDelivered, isOpen }) => isDelivered && isOpen)
  }

  get hasUnanswered(): boolean {
    for (const delivery of this.#byNumber.values()) if (delivery.isUnanswered) return true
    return false
  }

  /** Adds a delivery that the program gets at once. */
  addTaken(delivery: RemoteDelivery): void {
    this.#byNumber.set(delivery.number, delivery)
    delivery.markDelivered()
  }

  /** Adds a prefetched delivery. */
  addAhead(delivery: RemoteDelivery, sinceMs: number): void {
    this.#byNumber.set(delivery.number, delivery)
    this.#ahead.push({ delivery, sinceMs })
  }

  /** Takes the next prefetched delivery for the program. */
  take(): RemoteDelivery | undefined {
    const delivery = this.#ahead.shift()?.delivery
    if (delivery === undefined) return undefined
    delivery.markDelivered()
    this.takenCount++
    return delivery
  }

  /** Records the server's answer. A prefetched delivery that ends is dropped without a trace. */
  settled(number: number, error: GoetheError | undefined): void {
    const delivery = this.#byNumber.get(number)
    if (delivery === undefined) return
    this.#byNumber.delete(number)
    delivery.settled(error)
    if (!delivery.isDelivered) this.#ahead.filter((other) => other.delivery !== delivery)
  }

  /**
   * Releases the prefetched deliveries, and before them others whose attempts do not count.
   */
  release({ releases }: ConsumeCommand, others: Iterable<RemoteDelivery> = []): void {
    for (const { number } of [...others, ...this.ahead]) {
      if (!this.#byNumber.delete(number)) continue
      releases.push(number)
      this.#released.push(number)
    }
    this.#ahead.filter(() => false)
    const excess = this.#released.length - this.#releasedMax
    if (excess > 0) this.#released.splice(0, excess)
  }

  /** Repeats the commands that the server may not have received. */
  repeat(command: ConsumeCommand): void {
    for (const delivery of this.#byNumber.values()) delivery.addTo(command)
    for (const number of this.#released) command.releases.push(number)
  }

  /** Ends waits for answers that have timed out; returns true if others are still pending. */
  expire(askedBefore: number, why: () => GoetheError): boolean {
    let areWaiting = false
    for (const delivery of this.#byNumber.values()) {
      const isWaiting = delivery.expire(askedBefore, why)
      areWaiting ||= isWaiting
    }
    return areWaiting
  }

  /** Ends all deliveries, because the server will not answer any more. */
  end(error: GoetheError): void {
    for (const delivery of this.#byNumber.values()) delivery.settled(error)
    this.#byNumber.clear()
    this.#ahead.filter(() => false)
    this.#released = []
  }
}
