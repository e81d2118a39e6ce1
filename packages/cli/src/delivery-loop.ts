/**
 * Takes deliveries from a consumer and handles a few at a time, until the work is done or the
 * signal fires. The loop then waits for the deliveries that are being handled, and returns the
 * others.
 */
import type { ConsumerApi, Delivery } from '@goethe/core'

interface DeliveryLoopOptions {
  /** Handles one delivery completely. */
  handle(delivery: Delivery): Promise<void>
  /** How many deliveries are handled at the same time. */
  parallel: number
  /** How many deliveries to take. Undefined means no limit. */
  limit: number | undefined
  /** Whether no work is left. Called only while no delivery is being handled. */
  isDrained?: (() => Promise<boolean>) | undefined
  signal: AbortSignal
}

/**
 * Events without attempts left move to the dead-letter topic without a notification, so the loop
 * has to ask `isDrained` regularly.
 */
const drainCheckMs = 500

export async function runDeliveries(
  consumer: ConsumerApi,
  { handle, parallel, limit = Infinity, isDrained, signal }: DeliveryLoopOptions,
): Promise<void> {
  const running = new Set<Promise<void>>()
  const enough = new Enough(signal)
  const checkDrained = async (): Promise<void> => {
    if (isDrained !== undefined && running.size === 0 && (await isDrained())) enough.say()
  }
  const check = (): void => void checkDrained().catch((error: unknown) => enough.fail(error))
  const timer = isDrained === undefined ? undefined : setInterval(check, drainCheckMs)
  check()
  let isClosing = false
  // An event that arrives after the stop is handled too, because closing would count its attempt as failed.
  const start = (next: IteratorResult<Delivery, unknown>): boolean => {
    if (next.done === true || isClosing) return false
    const work = handle(next.value)
      .catch((error: unknown) => enough.fail(error))
      .finally(() => {
        running.delete(work)
        check()
      })
    running.add(work)
    return true
  }
  try {
    const deliveries = consumer[Symbol.asyncIterator]()
    for (let taken = 0; taken < limit && !enough.isSaid; taken++) {
      if ((await enough.or(deliveries.next().then(start))) !== true) break
      if (running.size >= parallel) await Promise.race(running)
    }
  } finally {
    clearInterval(timer)
    while (running.size > 0) await Promise.all(running)
    isClosing = true
    await consumer.close()
  }
  enough.rethrow()
}

/** Tells a loop to stop: its signal fired, its work is done, or something failed. */
class Enough {
  isSaid = false
  readonly #said: Promise<undefined>
  #say: () => void = () => undefined
  #failure: { error: unknown } | undefined

  constructor(signal: AbortSignal) {
    this.#said = new Promise((resolve) => {
      this.#say = () => {
        this.isSaid = true
        resolve(undefined)
      }
    })
    if (signal.aborted) this.#say()
    signal.addEventListener('abort', this.#say, { once: true })
  }

  say(): void {
    this.#say()
  }

  fail(error: unknown): void {
    this.#failure ??= { error }
    this.#say()
  }

  /** Resolves with the value of `coming`, or with undefined once the loop should stop. */
  or<Value>(coming: Promise<Value>): Promise<Value | undefined> {
    // Prevents an unhandled rejection after the loop has stopped waiting.
    coming.catch(() => undefined)
    return Promise.race([this.#said, coming])
  }

  rethrow(): void {
    if (this.#failure !== undefined) throw this.#failure.error
  }
}
