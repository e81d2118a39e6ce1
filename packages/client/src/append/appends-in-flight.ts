/**
 * The appends in flight, in order: taken from the queue and not answered yet. They include expired
 * ones, because the server still answers those. After a stream broke, its appends go through the
 * next one before all others.
 *
 * Each entry is a `Group`: the calls of one or more callers, sent as one append. Its `waiting` counts the callers that
 * have no result yet. Its `sends` counts how often it was sent, without the attempts that the server has refused.
 */
import type { GoetheError } from '@goethe/core'
import type { AppendOutcome } from '@goethe/protocol'
import { unknownOutcome } from './append-errors.js'
import type { Group } from './append-group.js'
import { isUndone } from '../connection/failures.js'
import { Fifo } from './fifo.js'

export class AppendsInFlight {
  readonly #groups = new Fifo<Group>()
  /** Number of these appends that the current stream has sent. */
  #sent = 0
  #bytes = 0

  get length(): number {
    return this.#groups.length
  }

  get bytes(): number {
    return this.#bytes
  }

  /** The append that the server answers next. */
  get first(): Group | undefined {
    return this.#groups.at(0)
  }

  [Symbol.iterator](): IterableIterator<Group> {
    return this.#groups[Symbol.iterator]()
  }

  /** Adds a new append, which is sent now. */
  add(group: Group): void {
    this.#groups.push(group)
    this.#sent++
    this.#bytes += group.bytes
  }

  /**
   * Returns the next append that the current stream has not sent. Drops those without a waiting caller: it may have
   * been told that nothing was appended, and that must stay true.
   */
  repeat(drop: (group: Group) => void): Group | undefined {
    for (;;) {
      const group = this.#groups.at(this.#sent)
      if (group === undefined || group.waiting > 0) {
        if (group !== undefined) this.#sent++
        return group
      }
      this.#groups.filter((other) => other !== group)
      this.#bytes -= group.bytes
      drop(group)
    }
  }

  /** The stream has ended, so no answers to its appends will arrive. */
  streamLost(): void {
    this.#sent = 0
  }

  /** Removes the first append after its answer. */
  shift(): void {
    const group = this.#groups.shift()!
    this.#bytes -= group.bytes
    if (this.#sent > 0) this.#sent--
  }

  /** Records refusals of the first appends, which stay in flight for a retry. */
  refused(outcomes: readonly AppendOutcome[]): void {
    for (const [index, outcome] of outcomes.entries()) {
      // `isUndone` means that the error proves that this attempt has stored nothing.
      if ('code' in outcome && isUndone(outcome)) this.#groups.at(index)?.refused(outcome)
    }
  }

  /**
   * Drops appends without a waiting caller, while there is no stream that could bring their
   * answers.
   */
  dropAbandoned(drop: (group: Group) => void): void {
    this.#groups.filter((group) => {
      if (group.waiting > 0) return true
      this.#bytes -= group.bytes
      drop(group)
      return false
    })
    this.#sent = 0
  }

  /** Rejects and drops all appends. */
  fail(error: GoetheError): void {
    let at = 0
    for (const group of this.#groups) {
      // The error covers the attempt on the current stream. An attempt on an earlier one may have been stored.
      const lostAnswers = group.sends - (at++ < this.#sent ? 1 : 0)
      group.reject(lostAnswers > 0 ? unknownOutcome(error) : error)
    }
    this.#groups.filter(() => false)
    this.#sent = 0
    this.#bytes = 0
  }

  /** Rejects all waiting callers; the appends stay, because the server still answers them. */
  reject(error: GoetheError): void {
    for (const group of this.#groups) group.reject(error)
  }

  /** The earliest deadline of the appends with a waiting caller. */
  get deadline(): number {
    let first = Infinity
    for (const { deadline, waiting } of this.#groups) {
      if (waiting > 0 && deadline < first) first = deadline
    }
    return first
  }
}
