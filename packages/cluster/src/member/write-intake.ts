import { GoetheError } from '@goethe/core'
import type { Refusal } from '../replica/effect.js'
import { copyOf } from './pending-answers.js'
import { type PendingWrite, PendingWrites, refusalError } from './pending-writes.js'

interface WriteIntakeOptions {
  /** The largest write that fits into a message to other members. */
  readonly writeBytesMax: number
  /** Passes a write to the state machine. */
  propose(proposal: number, operations: Uint8Array): void
}

/** Takes writes from the log above: decides when they are proposed, and reports their outcome. */
export class WriteIntake {
  /** The writes that were proposed. */
  readonly pending = new PendingWrites()
  /** How many writes failed or have an unknown outcome, by the reason. */
  readonly rejected = { NOT_LEADER: 0, UNAVAILABLE: 0, OUTCOME_UNKNOWN: 0 }
  readonly #options: WriteIntakeOptions
  /** Writes that wait because too many others are under way; undefined if none have to wait. */
  #queued: PendingWrite[] | undefined
  #ended: GoetheError | undefined

  constructor(options: WriteIntakeOptions) {
    this.#options = options
  }

  /**
   * Resolves once the write is applied here. Rejects as `refusalError` says, or with the reason of
   * `end`.
   */
  add(operations: Uint8Array): Promise<void> {
    const { writeBytesMax } = this.#options
    if (operations.length > writeBytesMax) {
      // No follower could ever receive this entry, nor anything after it in the journal.
      return Promise.reject(tooLarge(operations.length, writeBytesMax))
    }
    return new Promise((resolve, reject) => {
      const write = { operations, resolve, reject }
      if (this.#ended !== undefined) reject(copyOf(this.#ended))
      else if (this.#queued === undefined) this.#begin(write)
      else this.#queued.push(write)
    })
  }

  /** Holds new writes back while `high` is true, because too many are under way. */
  press(high: boolean): void {
    const queued = this.#queued ?? []
    this.#queued = high ? queued : undefined
    if (!high) for (const write of queued) this.#begin(write)
  }

  reject(proposal: number, refusal: Refusal): void {
    this.rejected[refusal.code]++
    this.pending.reject(proposal, refusalError(refusal))
  }

  /**
   * Rejects proposed writes as unknown, because nobody will report their outcome. Rejects those
   * that were not proposed with `reason`.
   */
  end(reason: GoetheError): void {
    this.#ended = reason
    this.pending.end(() => refusalError({ code: 'OUTCOME_UNKNOWN' }))
    for (const { reject } of this.#queued ?? []) reject(copyOf(reason))
  }

  #begin(write: PendingWrite): void {
    this.#options.propose(this.pending.add(write), write.operations)
  }
}

function tooLarge(bytes: number, bytesMax: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `A write of ${bytes} bytes does not fit into a message between members, whose maximum is ${bytesMax}: ` +
      'write less at once, or allow larger messages (messageBytesMax) on all members',
  )
}
