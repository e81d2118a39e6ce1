/**
 * Has a program's function handle the deliveries of a consumer, for `ConsumerApi.run`: acknowledges
 * events that it has handled and returns those for which it throws. Acks are stored while the next
 * events are handled.
 */
import type { Delivery, EventHandler, RunOptions } from '../api/consumer-api.js'
import { checkNumber, checkOptions } from '../arguments/arguments.js'
import { describeValue } from '../arguments/names.js'
import { type Clock, systemClock } from '../clock.js'
import { ArgumentError, abortedError } from '../errors.js'
import { handlerTimeoutMsDefault } from '../limits.js'
import { ackTimeoutMsDefault } from './consumer-options.js'
import type { LogEvent } from '../api/log-event.js'
import type { HandlerTurn } from './running-handlers.js'
import { HandlerWatch } from './handler-watch.js'
import { type AbortSignalLike, onAbort } from '../api/abort-signal.js'

/** The consumer, as the loop sees it. */
interface HandledConsumer {
  /** Default: the clock of the machine. */
  readonly clock?: Clock
  /** Default: that of `ConsumerOptions`. */
  readonly ackTimeoutMs?: number
  next(): Promise<IteratorResult<Delivery, undefined>>
  /** Ends the consumer and gives its events to others. */
  end(): Promise<void>
  /** Default: no handler waits for another. */
  turnOf?(event: LogEvent): HandlerTurn | undefined
}

declare const console: { error(...values: unknown[]): void }

export class HandlerLoop {
  readonly #consumer: HandledConsumer
  readonly #handler: EventHandler
  readonly #concurrency: number
  readonly #onError: NonNullable<RunOptions['onError']>
  readonly #watch: HandlerWatch
  readonly #running = new Set<Promise<void>>()
  readonly #storing = new Set<Promise<void>>()
  #isStopped = false
  #hasEnded = false
  #wake: () => void = () => undefined
  #lateEnds = 0
  #failure: { readonly error: unknown } | undefined

  /** Throws ArgumentError for a wrong handler or wrong options. */
  constructor(consumer: HandledConsumer, handler: EventHandler, options: RunOptions = {}) {
    if (typeof handler !== 'function') {
      throw new ArgumentError(`run() needs a function; got ${describeValue(handler)}`)
    }
    checkOptions(options, ['concurrency', 'handlerTimeoutMs', 'onError'])
    const { concurrency, onError = printError } = options
    if (typeof onError !== 'function') {
      throw new ArgumentError(`'onError' must be a function; got ${describeValue(onError)}`)
    }
    this.#consumer = consumer
    this.#handler = handler
    this.#concurrency = checkNumber('concurrency', concurrency, { default: 1, min: 1 })
    this.#onError = onError
    const { clock = systemClock(), ackTimeoutMs = ackTimeoutMsDefault } = consumer
    const timeoutMs = checkNumber('handlerTimeoutMs', options.handlerTimeoutMs, {
      default: Math.max(handlerTimeoutMsDefault, ackTimeoutMs),
      min: 1,
    })
    this.#watch = new HandlerWatch(clock, ackTimeoutMs, timeoutMs)
  }

  /**
   * Resolves after `stop`, when all events are handled that the program has received. Rejects with
   * the errors of the consumer, and with those that `onError` throws.
   */
  async run(): Promise<void> {
    try {
      while (!this.#isStopped) {
        const next = await this.#unlessStopped(this.#consumer.next())
        if (next === undefined || next.done === true) break
        this.#start(next.value)
        if (this.#running.size >= this.#concurrency) await Promise.race(this.#running)
      }
    } finally {
      await this.#finish()
      this.#watch.stop()
      this.#hasEnded = true
    }
    if (this.#failure !== undefined) throw this.#failure.error
  }

  /** The error with which `onError` has ended the loop. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure
  }

  /** Number of handlers that have ended after their own ack or nack. */
  get lateEnds(): number {
    return this.#lateEnds
  }

  /** Resolves when the handlers that run now have ended. Rejects with GOETHE_ABORTED. */
  handlersEnded(signal: AbortSignalLike | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) throw abortedError(signal)
      const stopListening = signal && onAbort(signal, () => reject(abortedError(signal)))
      void Promise.all(this.#running).then(() => {
        stopListening?.()
        resolve()
      })
    })
  }

  /** Takes no more events. Returns false if the loop has already ended. */
  stop(): boolean {
    this.#isStopped = true
    this.#wake()
    return !this.#hasEnded
  }

  /** Waits for the handlers that are running, and for their acks. Then ends the consumer. */
  async #finish(): Promise<void> {
    this.#isStopped = true
    await this.#drain()
    await this.#consumer.end()
    // An event may have come right before the end.
    await this.#drain()
  }

  async #drain(): Promise<void> {
    while (this.#running.size + this.#storing.size > 0) {
      await Promise.all([...this.#running, ...this.#storing])
    }
  }

  /** An event that arrives after `stop` is handled like the others. */
  #unlessStopped(
    next: Promise<IteratorResult<Delivery, undefined>>,
  ): Promise<IteratorResult<Delivery, undefined> | undefined> {
    return new Promise((resolve, reject) => {
      this.#wake = () => {
        resolve(undefined)
      }
      next.then((result) => {
        if (this.#isStopped && result.done !== true) this.#start(result.value)
        resolve(result)
      }, reject)
    })
  }

  #start(delivery: Delivery): void {
    const handled = this.#handle(delivery).finally(() => this.#running.delete(handled))
    this.#running.add(handled)
  }

  async #handle(delivery: Delivery): Promise<void> {
    const turn = this.#consumer.turnOf?.(delivery.event)
    let isSettled = false
    const own: Delivery = {
      event: delivery.event,
      attempt: delivery.attempt,
      extend: () => {
        delivery.extend()
        this.#watch.renew(delivery)
      },
      ack: () => {
        isSettled = true
        turn?.end()
        return delivery.ack()
      },
      nack: (options) => {
        isSettled = true
        turn?.end()
        return delivery.nack(options)
      },
    }
    try {
      if (turn?.ready !== undefined && !(await this.#staysUntil(turn.ready, delivery))) return
      const work = this.#handler(delivery.event, own)
      await (work === undefined ? work : this.#watch.watch(delivery, work))
      if (!isSettled) this.#store(delivery, delivery.ack())
    } catch (error) {
      this.#report(error, delivery)
      if (!isSettled) this.#store(delivery, delivery.nack({ error }))
    } finally {
      turn?.end()
      this.#watch.forget(delivery)
      if (isSettled) this.#lateEnds++
    }
  }

  /** Keeps a delivery while other handlers end. Resolves to false if the log has taken it back meanwhile. */
  async #staysUntil(ready: Promise<unknown>, delivery: Delivery): Promise<boolean> {
    // This wait needs no limit, because each handler before it has one.
    await this.#watch.watch(delivery, ready, Infinity)
    try {
      delivery.extend()
      return true
    } catch {
      return false
    }
  }

  /** Waits for an ack or nack. If it cannot be stored, the event is delivered again. */
  #store(delivery: Delivery, storing: Promise<void>): void {
    const stored = storing
      .catch((error: unknown) => {
        this.#report(error, delivery)
      })
      .finally(() => this.#storing.delete(stored))
    this.#storing.add(stored)
  }

  #report(error: unknown, delivery: Delivery): void {
    try {
      this.#onError(error, delivery)
    } catch (thrown) {
      this.#failure ??= { error: thrown }
      this.stop()
    }
  }
}

function printError(error: unknown, { event, attempt }: Delivery): void {
  console.error(
    `Attempt ${attempt} to handle event ${event.sequence} of topic '${event.topic}' failed:`,
    error,
  )
}
