import { GoetheError } from '@goethe/core'
import { assert } from '@goethe/core/internal/basics'
import type { Refusal } from '../replica/effect.js'

/** A write, and the callbacks for its outcome. */
export interface PendingWrite {
  readonly operations: Uint8Array
  resolve(): void
  reject(error: GoetheError): void
}

/**
 * Writes that this member has proposed and that have no outcome yet. Each has a proposal number, and later an `lsn`,
 * the number of its entry in the journal.
 */
export class PendingWrites {
  readonly #writes = new Map<number, PendingWrite>()
  /**
   * Writes without an lsn, identified by their array of bytes, which the replica passes through.
   */
  readonly #withoutLsn = new Set<unknown>()
  readonly #lsns = new Set<number>()
  #last = 0

  /** Adds a write. Returns its number, which `accept` and `reject` take. */
  add(write: PendingWrite): number {
    this.#last += 1
    this.#writes.set(this.#last, write)
    this.#withoutLsn.add(write.operations)
    return this.#last
  }

  /** An entry with these bytes gets this lsn in the journal. */
  place(operations: unknown, lsn: number): void {
    if (this.#withoutLsn.delete(operations)) this.#lsns.add(lsn)
  }

  /** Whether a write that was proposed here waits for this entry. */
  owns(lsn: number): boolean {
    return this.#lsns.has(lsn)
  }

  accept(number: number, lsn: number): void {
    this.#lsns.delete(lsn)
    this.#take(number).resolve()
  }

  reject(number: number, error: GoetheError): void {
    const write = this.#take(number)
    this.#withoutLsn.delete(write.operations)
    write.reject(error)
  }

  /** Rejects all writes, because nobody will report their outcome. */
  end(error: () => GoetheError): void {
    for (const number of [...this.#writes.keys()]) this.reject(number, error())
    this.disown()
  }

  /**
   * The lead is lost: entries that were proposed here count like those of other members from now
   * on.
   */
  disown(): void {
    this.#lsns.clear()
  }

  #take(number: number): PendingWrite {
    const write = this.#writes.get(number)
    assert(write !== undefined, 'a proposal is answered once')
    this.#writes.delete(number)
    return write
  }
}

/** Returns the error for a refusal of the replica. `what` is what the caller has asked for. */
export function refusalError(
  refusal: Refusal,
  what: 'writes' | 'linearizable reads' = 'writes',
): GoetheError {
  switch (refusal.code) {
    case 'NOT_LEADER': {
      const { leader } = refusal
      const where = leader === undefined ? 'no leader is known yet' : `the leader is ${leader}`
      return new GoetheError('GOETHE_NOT_LEADER', `This member does not accept ${what}: ${where}`, {
        details: leader === undefined ? {} : { leader },
      })
    }
    case 'UNAVAILABLE':
      return new GoetheError(
        'GOETHE_UNAVAILABLE',
        `The cluster takes no ${what}: ${refusal.reason}`,
      )
    case 'OUTCOME_UNKNOWN':
      return new GoetheError(
        'GOETHE_OUTCOME_UNKNOWN',
        'This member lost the lead during this call, so its outcome is unknown',
      )
  }
}
