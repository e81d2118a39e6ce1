import { PriorityQueue } from '../priority-queue.js'
import type { Task } from './progress.js'

/** An event that waits for a retry. */
export interface Retry {
  readonly task: Task
  /** The number of the next delivery. */
  readonly attempt: number
  /** Earliest time of the next delivery, in monotonic time. */
  readonly dueMs: number
}

/** Events that wait for a retry. Those that are due come in the order of their sequences. */
export class RetryQueue {
  readonly #waiting = new PriorityQueue<Retry>(({ dueMs }) => dueMs)
  readonly #due = new PriorityQueue<Retry>(({ task }) => task.sequence)

  get size(): number {
    return this.#waiting.size + this.#due.size
  }

  add(retry: Retry): void {
    this.#waiting.add(retry)
  }

  /** Removes and returns the first event that is due. */
  takeDue(nowMs: number): Retry | undefined {
    this.#sort(nowMs)
    return this.#due.take()
  }

  /** The time at which the next event becomes due; Infinity if there is none. */
  nextDueMs(nowMs: number): number {
    this.#sort(nowMs)
    return this.#waiting.first?.dueMs ?? Infinity
  }

  clear(): void {
    this.#waiting.clear()
    this.#due.clear()
  }

  #sort(nowMs: number): void {
    while ((this.#waiting.first?.dueMs ?? Infinity) <= nowMs) this.#due.add(this.#waiting.take()!)
  }
}
