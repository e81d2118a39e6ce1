/** Runs a consumer until its work is done or the signal fires, and then waits for its handlers. */
import { type ConsumerApi, type Delivery, isGoetheError } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'

/**
 * Acknowledges or returns the delivery. Resolves with 'interrupted' instead if this program is ending, and that kept
 * the handler from handling the event. The attempt then counts. Once the handler has called `onHandled`, the next event
 * may begin before the ack is stored.
 */
export type DeliveryHandler = (
  delivery: Delivery,
  onHandled: () => void,
) => Promise<'interrupted' | void>

interface DeliveryLoopOptions {
  handle: DeliveryHandler
  /** How many deliveries are handled at the same time. */
  parallel: number
  /** How many deliveries to handle. Undefined means no limit. */
  limit: number | undefined
  /** How long the handlers may go on after `signal` has fired. Default: until they end. */
  stopTimeoutMs?: number | undefined
  /** Whether no work is left. Called only while no delivery is being handled. */
  isDrained?: (() => Promise<boolean>) | undefined
  /** Gets the error of an ack or nack that may be lost. The loop continues. */
  onUnsettled(error: unknown): Promise<void>
  signal: AbortSignal
}

/**
 * Events without attempts left move to the dead-letter topic without a notification, so the loop
 * has to ask `isDrained` regularly.
 */
const drainCheckMs = 500

/** `open` must pass its signal to the consumer. */
export async function runDeliveries(
  open: (signal: AbortSignal) => ConsumerApi,
  options: DeliveryLoopOptions,
): Promise<void> {
  return new DeliveryLoop(open, options).run()
}

class DeliveryLoop {
  readonly #consumer: ConsumerApi
  readonly #options: DeliveryLoopOptions
  readonly #leaving = new AbortController()
  readonly #running = new Set<Promise<unknown>>()
  #left: number
  #isStopped = false
  #failure: { error: unknown } | undefined

  constructor(open: (signal: AbortSignal) => ConsumerApi, options: DeliveryLoopOptions) {
    this.#consumer = open(this.#leaving.signal)
    this.#options = options
    this.#left = options.limit ?? Infinity
  }

  async run(): Promise<void> {
    const { parallel, isDrained, signal } = this.#options
    if (signal.aborted) return this.#consumer.close()
    const ended = this.#consumer.run((_, delivery) => this.#take(delivery), {
      concurrency: parallel,
      handlerTimeoutMs: Number.MAX_SAFE_INTEGER,
      onError: this.#fail,
    })
    const stopListening = onAbort(signal, () => this.#stopInTime())
    const timer = isDrained && setInterval(() => this.#stopIfDrained(), drainCheckMs)
    this.#stopIfDrained()
    await ended.catch(this.#fail)
    await this.#settled()
    clearInterval(timer)
    stopListening()
    if (this.#failure !== undefined) throw this.#failure.error
  }

  async #take(delivery: Delivery): Promise<void> {
    if (this.#left === 0 || this.#leaving.signal.aborted) return returnUnused(delivery)
    if (--this.#left === 0) this.#stop()
    if ((await this.#handle(delivery)) === 'interrupted') await this.#giveBack(delivery)
    // The consumer closes after its last handler, and would then stop resending acks.
    else if (this.#isStopped) await this.#settled()
  }

  #handle(delivery: Delivery): ReturnType<DeliveryHandler> {
    return new Promise((resolve, reject) => {
      const work = this.#options
        .handle(delivery, resolve)
        .catch((error: unknown) => this.#onError(error, delivery))
        .then(resolve, reject)
        .finally(() => {
          this.#running.delete(work)
          this.#stopIfDrained()
        })
      this.#running.add(work)
    })
  }

  async #onError(error: unknown, delivery: Delivery): Promise<void> {
    // The client resends an unanswered ack, but only while the consumer runs.
    const isResent = isOutage(error) && !this.#isStopped
    if (isResent || isGoetheError(error, 'GOETHE_DELIVERY_EXPIRED'))
      return this.#options.onUnsettled(error)
    this.#fail(error)
    await returnUnused(delivery)
  }

  /** Ends the consumer through its signal, so that the event keeps its place in the queue. */
  async #giveBack(delivery: Delivery): Promise<void> {
    this.#stop()
    await this.#settled()
    this.#leaving.abort()
    // Keeps `run` from acknowledging the event. It rejects if the consumer has already returned it.
    await delivery.nack({ delayMs: 0 }).catch(() => undefined)
  }

  async #settled(): Promise<void> {
    while (this.#running.size > 0) await Promise.allSettled(this.#running)
  }

  #stopIfDrained(): void {
    if (this.#isStopped || this.#running.size > 0) return
    this.#options.isDrained?.().then((isDrained) => isDrained && this.#stop(), this.#fail)
  }

  /** The loop may have stopped before, and still wait for its last handlers. */
  #stopInTime(): void {
    const { stopTimeoutMs: timeoutMs } = this.#options
    this.#stop()
    if (timeoutMs !== undefined) this.#consumer.close({ timeoutMs }).catch(this.#fail)
  }

  #stop(): void {
    if (this.#isStopped) return
    this.#isStopped = true
    this.#consumer.close().catch(this.#fail)
  }

  readonly #fail = (error: unknown): void => {
    this.#failure ??= { error }
    this.#stop()
  }
}

/** Gives back an event whose command has not begun. It does nothing if the delivery is settled. */
function returnUnused(delivery: Delivery): Promise<void> {
  return delivery.postpone({ delayMs: 0 }).catch(() => undefined)
}

function isOutage(error: unknown): boolean {
  return isGoetheError(error, 'GOETHE_DEADLINE') || isGoetheError(error, 'GOETHE_UNAVAILABLE')
}
