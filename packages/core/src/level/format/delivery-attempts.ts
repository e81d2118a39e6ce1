/**
 * Counts the deliveries of a consumer's events. Each commit of the cursor stores these counts, and
 * thousands of events may be in flight. Most events were delivered once, so one sequence
 * (`deliveredTo`) covers all of them, and only the exceptions have a count of their own.
 */
import type { CursorRecord } from '../../contract/format/cursor-record.js'

export class DeliveryAttempts {
  readonly #others: Map<number, number>
  #deliveredTo: number

  constructor({ attempts, deliveredTo }: Pick<CursorRecord, 'attempts' | 'deliveredTo'>) {
    this.#others = new Map(attempts)
    this.#deliveredTo = deliveredTo
  }

  /** Number of deliveries so far, for an event that is not acknowledged. */
  of(sequence: number): number {
    return this.#others.get(sequence) ?? (sequence <= this.#deliveredTo ? 1 : 0)
  }

  /** No event after this one was delivered yet. */
  get deliveredTo(): number {
    return this.#deliveredTo
  }

  /**
   * Records a delivery with its attempt number. `undelivered` are the events between `deliveredTo`
   * and this one that still wait for their first delivery.
   */
  delivered(sequence: number, attempt: number, undelivered: Iterable<number> = []): void {
    for (const before of undelivered) {
      if (!this.#others.has(before)) this.#others.set(before, 0)
    }
    this.#deliveredTo = Math.max(this.#deliveredTo, sequence)
    this.#note(sequence, attempt)
  }

  /** Removes the delivery from the count. */
  takeBack(sequence: number, attempt: number): void {
    this.#note(sequence, attempt - 1)
  }

  /** Drops the count of an event. */
  settled(sequence: number): void {
    if (this.#others.size > 0) this.#others.delete(sequence)
  }

  /** Drops the counts of all events up to this one. */
  settledTo(sequence: number): void {
    for (const noted of this.#others.keys()) if (noted <= sequence) this.#others.delete(noted)
  }

  toRecord(): Pick<CursorRecord, 'attempts' | 'deliveredTo'> {
    const attempts = new Map(this.#others)
    let deliveredTo = this.#deliveredTo
    // Events at the end whose only delivery was taken back need no count: `deliveredTo` moves back
    // instead.
    for (; attempts.get(deliveredTo) === 0; deliveredTo--) attempts.delete(deliveredTo)
    return { attempts, deliveredTo }
  }

  #note(sequence: number, attempts: number): void {
    if (attempts !== 1) this.#others.set(sequence, attempts)
    else if (this.#others.size > 0) this.#others.delete(sequence)
  }
}
