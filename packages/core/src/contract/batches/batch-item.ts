import type { Delivery } from '../api/consumer-api.js'

/** An event in `runBatches`. The worker's `run` waits for it, as it would for a handler. */
export interface BatchItem<Event> {
  readonly event: Event
  readonly delivery: Delivery
  /** When it stops waiting for a full batch. */
  readonly dueMs: number
  /** True for a retry that may make its call fail. */
  readonly isSuspect: boolean
  /** How the handler has settled the delivery itself, if it has. A call with invalid options does not count. */
  settledBy: 'ack' | 'nack' | 'postpone' | undefined
  /** These end the wait, as if a handler of `run` had returned or thrown. */
  resolve(): void
  reject(error: unknown): void
}

/** Requeues the event without using an attempt. */
export function giveBack({ delivery, resolve, reject }: BatchItem<unknown>): void {
  delivery.postpone({ delayMs: 0 }).then(resolve, reject)
}
