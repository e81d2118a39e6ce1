/**
 * A worker that is cut off cannot hear that others get its events. So while it holds deliveries, it asks its server for a
 * confirmation each second, and gives them up shortly before the log would. That applies only to deliveries with a limit,
 * or whose signal the program has read. Other handlers cannot stop anyway, and their acks may still succeed.
 */
import { type Clock, GoetheError } from '@goethe/core'

/**
 * A step is one tick of the watch's timer. The watch counts steps and not time, so that a stall of this process counts
 * once.
 */
const stepMs = 1000

/** A server waits ten seconds for a worker whose stream has broken, and so does a server that takes over. */
export const contactMs = 9000

/** The worker, as the watch sees it. */
interface WatchedWorker<Watched> {
  /** How long the deliveries may go without a confirmation. */
  silenceMsMax(): number
  /** The timeout of a delivery on the server. */
  timeoutMs(): number
  /** Asks the server. After its answer, the worker calls `confirm` with this step. */
  ask(step: number, deliveries: Watched[]): void
  /** Fails the deliveries, and releases them once the server can be reached. */
  giveUp(deliveries: Watched[], error: GoetheError): void
}

export class ContactWatch<Watched extends { readonly isOpen: boolean }> {
  readonly #clock: Clock
  readonly #worker: WatchedWorker<Watched>
  /** The watched deliveries, each with the step in which its timeout began. */
  readonly #watched = new Map<Watched, number>()
  #step = 0
  #confirmed = 0
  #stopTimer: (() => void) | undefined

  constructor(clock: Clock, worker: WatchedWorker<Watched>) {
    this.#clock = clock
    this.#worker = worker
  }

  add(delivery: Watched): void {
    if (!delivery.isOpen || this.#watched.has(delivery)) return
    if (this.#watched.size === 0) this.#confirmed = this.#step
    this.#watched.set(delivery, this.#step)
    this.#schedule()
  }

  /** The program has extended or settled the delivery. */
  update(delivery: Watched, action: string): void {
    if (this.#watched.size > 0 && this.#watched.delete(delivery) && action === 'extend') {
      this.#watched.set(delivery, this.#step)
    }
  }

  confirm(step: number): void {
    this.#confirmed = Math.max(this.#confirmed, step)
  }

  stop(): void {
    this.#stopTimer?.()
  }

  #schedule(): void {
    this.#stopTimer ??= this.#clock.setTimer(() => this.#tick(), stepMs, 'background')
  }

  #tick(): void {
    this.#stopTimer = undefined
    const silentMs = (++this.#step - this.#confirmed) * stepMs
    const lost: Watched[] = []
    for (const [delivery, since] of this.#watched) {
      // A server that answers reports a timeout itself.
      const isDue =
        silentMs > 2 * stepMs && (this.#step - since) * stepMs > this.#worker.timeoutMs()
      const isLost = isDue || silentMs >= this.#worker.silenceMsMax()
      if (isLost && delivery.isOpen) lost.push(delivery)
      if (isLost || !delivery.isOpen) this.#watched.delete(delivery)
    }
    if (lost.length > 0) {
      const message = `The server has not confirmed the delivery for ${silentMs} ms, so another worker may get the event`
      this.#worker.giveUp(lost, new GoetheError('GOETHE_DELIVERY_EXPIRED', message))
    }
    if (this.#watched.size === 0) return
    this.#schedule()
    this.#worker.ask(this.#step, [...this.#watched.keys()])
  }
}
