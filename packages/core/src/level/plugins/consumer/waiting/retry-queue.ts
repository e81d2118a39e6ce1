import { PriorityQueue } from '../../../priority-queue.js'
import { type Job, endDelay } from '../job.js'
import type { TaskTest } from '../progress/progress.js'

/** Jobs that wait for their time. A new event that comes back here is due at once. */
export class RetryQueue {
  readonly #waiting = new PriorityQueue<Job>(dueMsOf)
  #due: Job[] = []
  #lastRank = 0

  get size(): number {
    return this.#waiting.size + this.#due.length
  }

  add(job: Job): void {
    this.#waiting.add(job)
  }

  /** Removes the jobs that are due. It ranks the retries by their due times, and equal ones in the order of the log. */
  takeDue(nowMs: number): Job[] {
    this.#collect(nowMs)
    const due = this.#due.splice(0)
    due.sort(
      (one, other) => dueMsOf(one) - dueMsOf(other) || one.task.sequence - other.task.sequence,
    )
    for (const job of due) job.rank ??= ++this.#lastRank
    return due
  }

  /** The time at which the next job becomes due; Infinity if there is none. */
  nextDueMs(nowMs: number): number {
    this.#collect(nowMs)
    return this.#waiting.first?.dueMs ?? Infinity
  }

  /** Makes the jobs due that `isOver` selects. */
  endDelays(isOver: TaskTest, nowMs: number): void {
    const all = this.#waiting.toArray()
    if (all.filter((job) => endDelay(job, isOver, nowMs)).length === 0) return
    this.#waiting.clear()
    for (const job of all) this.#waiting.add(job)
  }

  clear(): void {
    this.#waiting.clear()
    this.#due = []
  }

  #collect(nowMs: number): void {
    const waiting = this.#waiting
    while (waiting.first !== undefined && dueMsOf(waiting.first) <= nowMs)
      this.#due.push(waiting.take()!)
  }
}

function dueMsOf({ dueMs }: Job): number {
  return dueMs ?? 0
}
