/**
 * One `Consume` stream of the original protocol as a worker of a consumer, for the setting `legacySharing`. Streams
 * with the same name get different events, and an unfinished event returns to the others when its stream ends.
 */
import { anyMatch } from '@goethe/core/internal/consumer'
import { withoutDefaultHold } from '@goethe/core/internal/cursor'
import { type Delivery, GoetheError, type LogEvent } from '@goethe/core'
import type { ServedConsumer, ServedCursor } from '../store/served-log.js'
import type { StreamCall } from './grpc-stream.js'

const ackTimeoutMs = 30_000

export class LegacyWorker {
  readonly #call: StreamCall
  readonly #cursor: ServedCursor
  #from: bigint | undefined
  #worker: ServedConsumer | undefined
  #deliveries: AsyncIterator<Delivery, undefined> | undefined
  #sent: Delivery | undefined
  #stopExtending: (() => void) | undefined

  /** Only a new consumer starts at `from`. Otherwise an instance that reconnects would skip the events of the others. */
  constructor(
    call: StreamCall,
    names: { topic: string; consumer: string },
    from: bigint | undefined,
  ) {
    this.#call = call
    this.#cursor = call.log.cursor(names.topic, names.consumer)
    this.#from = from
  }

  /** Returns the next event, or undefined once the instances have finished all events. */
  async next(): Promise<LogEvent | undefined> {
    if (this.#from !== undefined) await this.#cursor.saveStart?.(this.#from)
    this.#from = undefined
    // A client that polls an idle topic must not cause a write.
    if ((await this.#cursor.lag()) === 0) return undefined
    this.#sent = await this.#take()
    if (this.#sent !== undefined) this.#keepExtending(this.#sent)
    return this.#sent?.event
  }

  /** Acknowledges the event that this stream has sent last. */
  async commit(id: bigint): Promise<void> {
    if (this.#sent?.event.id !== id) {
      throw new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `With the setting legacySharing, a stream must commit the event that it has received last; got ${id}`,
      )
    }
    this.#stopExtending?.()
    await this.#sent.ack()
  }

  async close(): Promise<void> {
    this.#stopExtending?.()
    await this.#worker?.close()
  }

  async #take(): Promise<Delivery | undefined> {
    const { log, signal, context } = this.#call
    const { topic, consumer } = this.#cursor
    const onWarning = (message: string): void => context.logger.warn({ topic, consumer }, message)
    this.#worker ??= log.consumer(topic, consumer, {
      ...anyMatch,
      maxInFlight: 1,
      // The original protocol knows no dead letters, and no consumers of several topics.
      maxAttempts: Infinity,
      inheritProgress: false,
      ackTimeoutMs,
      signal,
      onWarning,
      ...withoutDefaultHold,
    })
    this.#deliveries ??= this.#worker[Symbol.asyncIterator]()
    const taken = new AbortController()
    try {
      return await Promise.race([
        this.#deliveries.next().then(({ value }) => value),
        this.#worker.idle({ waitForRetries: true, signal: taken.signal }).then(() => undefined),
      ])
    } finally {
      taken.abort()
    }
  }

  /** The protocol has no timeout, and no way to extend one. So a job may take as long as its stream is open. */
  #keepExtending(delivery: Delivery): void {
    const extend = (): void => {
      try {
        delivery.extend()
        this.#keepExtending(delivery)
      } catch {
        // The delivery has ended, and the commit tells the client why.
      }
    }
    this.#stopExtending = this.#call.context.clock.setTimer(extend, ackTimeoutMs / 3, 'background')
  }
}
