/** One call of the handler of `runBatches`, with its signal and its timeout. */
import type { Batch, BatchHandler } from '../api/batch-api.js'
import type { NackOptions } from '../api/consumer-api.js'
import { checkNack, checkPostpone } from '../consumer/consumer-options.js'
import { LazySignal } from '../consumer/lazy-signal.js'
import { GoetheError } from '../errors.js'
import type { BatchItem } from './batch-item.js'
import type { BatchSettings } from './batch-settings.js'

export class BatchCall<Event> extends LazySignal {
  readonly #items: readonly BatchItem<Event>[]
  readonly #settings: BatchSettings
  /** Set while the call lasts. */
  #giveUp: ((reason: unknown) => void) | undefined
  #stopTimer: (() => void) | undefined

  constructor(items: readonly BatchItem<Event>[], settings: BatchSettings) {
    super()
    this.#items = items
    this.#settings = settings
  }

  /** Like `run`, it stops waiting for the handler after a timeout, but not after the loss of an event. */
  async run(handler: BatchHandler<Event>): Promise<void> {
    const items = this.#items
    const stops = items.map((item) =>
      LazySignal.listen(item.delivery, (reason) => {
        if (item.settledBy === undefined) this.abort(reason)
      }),
    )
    const batch = { signal: this.signal, deliveries: items.map((item) => this.#deliveryOf(item)) }
    try {
      await new Promise((resolve, reject) => {
        this.#giveUp = reject
        this.#restartTimer()
        const events = items.map(({ event }) => event)
        Promise.resolve(handler(events, batch)).then(resolve, reject)
      })
      // A handler that returns at its signal has not handled all events.
      if (this.isAborted) throw this.signal.reason
    } catch (cause) {
      // A handler with `Promise.all` throws while its other work goes on, which must not overtake the repetition.
      const message = 'The handler has failed, so the rest of its call must stop'
      if (!this.isAborted)
        this.abort(new GoetheError('GOETHE_DELIVERY_EXPIRED', message, { cause }))
      throw cause
    } finally {
      this.#giveUp = undefined
      this.#stopTimer?.()
      for (const stopListening of stops) stopListening()
    }
  }

  #restartTimer(): void {
    if (this.#giveUp === undefined) return
    const { clock, handlerTimeoutMs } = this.#settings
    const expire = (): void => {
      const message = `The handler did not end within ${handlerTimeoutMs} ms; if it needs longer, raise 'handlerTimeoutMs'`
      const reason = new GoetheError('GOETHE_DELIVERY_EXPIRED', message)
      this.#giveUp?.(reason)
      this.abort(reason)
    }
    this.#stopTimer?.()
    this.#stopTimer = clock.setTimer(expire, handlerTimeoutMs, 'background')
  }

  /** After the signal, `nack` and `postpone` change nothing, because the event is not to blame and is repeated. */
  #deliveryOf(item: BatchItem<Event>): Batch<Event>['deliveries'][number] {
    const { event, delivery } = item
    const settle = (by: typeof item.settledBy, call: () => Promise<void>): Promise<void> => {
      item.settledBy = by
      return call()
    }
    return {
      event,
      attempt: delivery.attempt,
      signal: this.signal,
      ack: () => settle('ack', () => delivery.ack()),
      nack: async (options: NackOptions = {}) => {
        checkNack(options)
        if (!this.isAborted) await settle('nack', () => delivery.nack(options))
      },
      postpone: async (options) => {
        checkPostpone(options)
        if (!this.isAborted) await settle('postpone', () => delivery.postpone(options))
      },
      extend: () => {
        delivery.extend()
        this.#restartTimer()
      },
    }
  }
}
