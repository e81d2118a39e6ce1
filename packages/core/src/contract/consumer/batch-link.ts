/**
 * Connects `runBatches` with the worker below it. The link is a member of the options of `run`, which wrappers pass
 * on. Other copies and releases of this package may run in the same process, so the key must not change.
 */
import type { Delivery, RunOptions } from '../api/consumer-api.js'
import type { Clock } from '../clock.js'
import type { CheckedLimit, CheckedLimitEach } from './limit-options.js'

export const batchLinkKey: unique symbol = Symbol.for('goethe.batchLink')

export interface LinkedWorker {
  readonly clock: Clock
  readonly ackTimeoutMs: number
  readonly orderBy?: string | undefined
  readonly settings?:
    | {
        readonly maxInFlight: number
        readonly maxAttempts?: number
        readonly retryDelayMs?: number
        readonly limit?: CheckedLimit | undefined
        readonly limitEach?: CheckedLimitEach | undefined
        /** It gives each warning once. */
        readonly onWarning?: (text: string) => void
      }
    | undefined
  /** The name that stands for the worker's topics. */
  readonly topic?: string
}

export interface BatchLink {
  /** How many calls of the program's handler run at once. The `concurrency` of `run` counts their events. */
  readonly concurrency: number
  /** Called before the first delivery. Throws ArgumentError if the worker can never fill a batch. */
  start(worker: LinkedWorker): void
  /** Called when the worker takes no more events. */
  stop(): void
  /** Called before a close aborts the handlers, with the test of whether that makes a dead letter of a delivery. */
  giveUp?(isLastAttempt: (delivery: Delivery) => boolean): void
}

export type LinkedOptions = RunOptions & { readonly [batchLinkKey]?: BatchLink }
