/**
 * The attempts to store one batch, which is the appends that go into one request. They end when the callers have their
 * results. A retry carries the same producer sequence, so that the server recognizes a batch that it has stored.
 */
import { GoetheError } from '@goethe/core'
import {
  harmless,
  isOfAllAttempts,
  isProducerForgotten,
  neverSent,
  noAnswerInTime,
  unknownOutcome,
} from '../../append/append-errors.js'
import { isRepeatable } from '../../append/append-traits.js'
import type { ProducerPool } from '../../append/producer-pool.js'
import { asThrown, isPassing, isUndone } from '../../connection/error-kinds.js'
import { isUnanswered } from '../answers.js'
import type { Requests } from '../requests.js'
import { Batch, type Call, type ReceiptJson } from './batch.js'

/** Refusals that may concern only some of the appends in a request. */
const partialRefusals: ReadonlySet<string> = new Set([
  'GOETHE_EVENT_TOO_LARGE',
  'GOETHE_FORBIDDEN',
  'GOETHE_FORMAT',
  'GOETHE_INVALID_ARGUMENT',
  'GOETHE_TIME_IN_FUTURE',
])

/**
 * A request gets this long for its response, even just before its deadline. If the client cut it off at once and sent
 * the next one, the server could store both, in the wrong order.
 */
const responseMsMin = 5000

export class BatchAttempts {
  readonly batch: Batch
  readonly #requests: Requests
  readonly #producers: ProducerPool | undefined
  /** Gives the producer back with the outcome; 'unknown' retires it. Undefined if the client has assigned none. */
  readonly #releaseProducer: ReturnType<ProducerPool['assign']>
  /** True once an attempt has failed without proof that it has stored nothing. */
  #mayBeStored = false
  #failures = 0

  constructor(calls: readonly Call[], requests: Requests, producers: ProducerPool | undefined) {
    this.batch = new Batch(calls)
    this.#requests = requests
    this.#producers = producers
    this.#releaseProducer = producers?.assign(this.batch)
  }

  /** False if another attempt could store the events twice. */
  get maySend(): boolean {
    // The log recognizes a repetition by a producer, an idempotency key or the keys of the events.
    return isRepeatable(this.batch.part) || !this.#mayBeStored
  }

  /** When a request that goes out now is cut off. */
  get cutOffMs(): number {
    const { nowMs, deadlineMs } = this.#requests.options
    return Math.max(this.batch.deadline, nowMs() + Math.min(responseMsMin, deadlineMs))
  }

  /** Rejects the appends if their deadline has passed. Returns true in that case. */
  expires(): boolean {
    if (this.#requests.options.nowMs() < this.batch.deadline) return false
    this.#releaseProducer?.(this.#mayBeStored ? 'unknown' : 'refused')
    const reason = this.#mayBeStored ? noAnswerInTime(undefined) : neverSent(undefined)
    for (const { reject } of this.batch.calls) reject(reason)
    return true
  }

  /** Repeats a request of its own until the outcome is certain, or the deadline has passed. */
  async sendAlone(): Promise<void> {
    if (this.expires()) return
    const { request } = this.batch
    const deadline = this.cutOffMs
    for (;;) {
      try {
        type Answer = { receipts: ReceiptJson[] } | ReceiptJson
        const answer = await this.#requests.answer<Answer>(request, { deadline, signal: undefined })
        return this.resolve('receipts' in answer ? answer.receipts : [answer])
      } catch (failure) {
        if (!(await this.awaitsRetry(failure))) return
      }
    }
  }

  resolve(receipts: readonly ReceiptJson[]): void {
    this.#releaseProducer?.('appended')
    this.batch.resolve(receipts)
  }

  noteFailure(failure: unknown): void {
    // Other errors are those of the function that returns the token.
    if (failure instanceof GoetheError)
      this.#mayBeStored ||= isUnanswered(failure) || !isUndone(failure)
  }

  /** True if the batch may go again without a pause, because another one has just waited after the same response. */
  joinsRetry(error: GoetheError): boolean {
    this.noteFailure(error)
    return isPassing(error) && this.maySend
  }

  /** Resolves with true when it is time for the next attempt, and with false when the callers have their results. */
  async awaitsRetry(failure: unknown): Promise<boolean> {
    const { batch } = this
    const { calls, part, deadline } = batch
    this.noteFailure(failure)
    const error = failure instanceof GoetheError ? failure : undefined
    if (error !== undefined && this.maySend) {
      const patience = { deadline, signal: undefined }
      if (await this.#requests.mayRepeat(error, this.#failures++, patience)) return true
    }
    // A `harmless` code guarantees that nothing was appended.
    const isRefused = !this.#mayBeStored && (error === undefined || harmless.has(error.code))
    this.#releaseProducer?.(isRefused ? 'refused' : 'unknown')
    if (error !== undefined && isProducerForgotten({ part, done: this.#releaseProducer }, error)) {
      // The server lacks this producer's earlier appends, as after a restore, and so also this one. The next producer
      // begins anew.
      await this.#sendAnew(calls)
    } else if (
      isRefused &&
      error !== undefined &&
      partialRefusals.has(error.code) &&
      calls.length > 1
    ) {
      // Halving the batch narrows the refusal down to the callers that it concerns.
      for (const half of batch.halves()) await this.#sendAnew(half)
    } else {
      const reason = lastError(failure, this.#mayBeStored)
      for (const { reject } of calls) reject(reason)
    }
    return false
  }

  #sendAnew(calls: readonly Call[]): Promise<void> {
    return new BatchAttempts(calls, this.#requests, this.#producers).sendAlone()
  }
}

/** Returns what the callers get when there is no further attempt. */
function lastError(failure: unknown, mayBeStored: boolean): unknown {
  if (failure instanceof GoetheError) {
    // `isOfAllAttempts` is true for a refusal which proves that no earlier attempt was stored either.
    if (!mayBeStored || isOfAllAttempts(failure)) return asThrown(failure)
    if (failure.code === 'GOETHE_INTERNAL') return failure
    if (failure.code === 'GOETHE_DEADLINE') return noAnswerInTime(failure)
  }
  return mayBeStored ? unknownOutcome(failure) : failure
}
