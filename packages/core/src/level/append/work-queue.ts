/**
 * The write requests (works) that wait for a commit, in the order of their arrival. The queue admits up to `bytesMax`;
 * further works wait outside, and so do their callers (backpressure). A signal can remove a work until a commit takes
 * it.
 */
import { type AbortSignalLike, onAbort } from '../../contract/api/abort-signal.js'
import { abortedError } from '../../contract/errors.js'
import { commitBytesMax } from './tuning.js'
import type { Work } from './work.js'

export class WorkQueue {
  readonly #bytesMax: number
  /** Works that are admitted and that no commit has taken. */
  #admitted: Work[] = []
  /** Works that are not admitted yet, because the queue is full. */
  #outside: Work[] = []
  #admittedBytes = 0
  /** Bytes of works in the commits in flight. */
  #takenBytes = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  /** Bytes of works that were admitted and are not finished. */
  get bytes(): number {
    return this.#admittedBytes + this.#takenBytes
  }

  /** Bytes of works that no commit has taken yet. */
  get admittedBytes(): number {
    return this.#admittedBytes
  }

  /** Number of works that wait for room. */
  get outside(): number {
    return this.#outside.length
  }

  /** True if there is no work for a commit. */
  get isEmpty(): boolean {
    return this.#admitted.length === 0
  }

  /**
   * Adds a work. Returns true if it was admitted, and false if it waits for room or its signal had
   * already fired.
   */
  add(work: Work): boolean {
    const signal = work.options?.signal
    if (signal !== undefined && !this.#listen(work, signal)) return false
    if (this.#outside.length > 0 || !this.#hasRoomFor(work)) {
      this.#outside.push(work)
      return false
    }
    this.#admit(work)
    return true
  }

  /** Admits waiting works for which there is room now. */
  refill(): void {
    let admitted = 0
    for (const work of this.#outside) {
      if (!this.#hasRoomFor(work)) break
      this.#admit(work)
      admitted++
    }
    if (admitted > 0) this.#outside.splice(0, admitted)
  }

  /**
   * Removes and returns the works of one commit: as many as its limit allows. A work that must be
   * alone gets its own commit.
   */
  take(): Work[] {
    let bytes = 0
    let count = 0
    while (count < this.#admitted.length && (count === 0 || bytes < commitBytesMax)) {
      const { options, bytes: more } = this.#admitted[count]!
      if (options?.alone && count > 0) break
      bytes += more
      count++
      if (options?.alone) break
    }
    this.#admittedBytes -= bytes
    this.#takenBytes += bytes
    return count === this.#admitted.length ? this.#takeAdmitted() : this.#admitted.splice(0, count)
  }

  /** Frees the room of works that are finished. */
  release(taken: readonly Work[]): void {
    for (const { bytes } of taken) this.#takenBytes -= bytes
  }

  /** Removes and returns all works that no commit has taken, after a failure. */
  clear(): Work[] {
    const all = [...this.#admitted, ...this.#outside]
    this.#admitted = []
    this.#outside = []
    this.#admittedBytes = 0
    return all
  }

  /** An empty queue has room for one work of any size. */
  #hasRoomFor({ bytes }: Work): boolean {
    return this.bytes === 0 || this.bytes + bytes <= this.#bytesMax
  }

  #admit(work: Work): void {
    this.#admittedBytes += work.bytes
    this.#admitted.push(work)
  }

  #takeAdmitted(): Work[] {
    const all = this.#admitted
    this.#admitted = []
    return all
  }

  /** Returns false if the signal has already fired. */
  #listen(work: Work, signal: AbortSignalLike): boolean {
    if (signal.aborted) {
      work.reject(abortedError(signal))
      return false
    }
    work.stopListening = onAbort(signal, () => {
      // If a commit has taken the work, its outcome is open, so the signal has no effect.
      if (work.settled || !this.#drop(work)) return
      work.settle()
      work.reject(abortedError(signal))
    })
    return true
  }

  /** Removes one work; returns false if it is no longer in the queue. */
  #drop(work: Work): boolean {
    if (remove(this.#outside, work)) return true
    if (!remove(this.#admitted, work)) return false
    this.#admittedBytes -= work.bytes
    return true
  }
}

function remove(works: Work[], work: Work): boolean {
  const at = works.indexOf(work)
  if (at >= 0) works.splice(at, 1)
  return at >= 0
}
