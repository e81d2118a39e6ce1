/**
 * A small model of the event log, as the leader keeps it: it assigns ids and sequences, and knows
 * producers and cursors. As the real log does, it loads what is applied when the lead begins (rules
 * 8 and 14).
 */
import type { Ledger } from './ledger.js'
import type { AppendPayload, CursorPayload, Payload, WriteRequest } from './payload.js'

export class LogModel {
  #lastId = 0
  readonly #topics = new Map<number, number>()
  readonly #producers = new Map<number, AppendPayload>()
  readonly #cursors = new Map<number, CursorPayload>()
  readonly #numbers = new Map<number, AppendPayload>()

  /**
   * Loads the entries that are applied here. A mutation `forgetsNumbers`: it decides conditions only on the
   * events that it appends itself.
   */
  constructor(ledger: Ledger, appliedLsn: number, forgetsNumbers = false) {
    for (let lsn = 1; lsn <= appliedLsn; lsn++) {
      const payload = ledger.entry(lsn).payload as Payload | undefined
      if (payload !== undefined) this.add(payload)
    }
    if (forgetsNumbers) this.#numbers.clear()
  }

  /** The earlier write that this one repeats, or a later commit of the same cursor. */
  repeated(request: WriteRequest): Payload | undefined {
    if (request.type === 'batch') return undefined
    if (request.type === 'cursor') {
      const cursor = this.#cursors.get(request.consumer)
      return cursor !== undefined && cursor.topicSequence >= request.topicSequence
        ? cursor
        : undefined
    }
    const last = this.#producers.get(request.producer)
    return last?.producerSequence === request.producerSequence ? last : undefined
  }

  /** The event that prevents a conditional append. */
  conflict(request: WriteRequest): AppendPayload | undefined {
    return request.type === 'append' ? this.#numbers.get(request.number) : undefined
  }

  /** Returns the payload to replicate for a write. `clock` may have any value. */
  draft(request: WriteRequest, clock: number): Payload {
    if (request.type !== 'append') return { ...request }
    return {
      ...request,
      id: Math.max(clock, this.#lastId + 1),
      topicSequence: (this.#topics.get(request.topic) ?? 0) + 1,
    }
  }

  add(payload: Payload): void {
    if (payload.type === 'batch') return
    if (payload.type === 'cursor') {
      this.#cursors.set(payload.consumer, payload)
      return
    }
    this.#lastId = payload.id
    this.#topics.set(payload.topic, payload.topicSequence)
    this.#producers.set(payload.producer, payload)
    this.#numbers.set(payload.number, payload)
  }
}
