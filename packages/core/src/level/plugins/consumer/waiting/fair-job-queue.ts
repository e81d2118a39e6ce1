/**
 * Chooses the next job among those that are due, by round robin. Each value of `limitEach` has a queue, its *line*, and
 * the lines take turns. Without that option, all jobs share one line. Within a line, retries and new events alternate,
 * so neither kind starves the other.
 *
 * A line that its limit stops leaves the round until `wake` names it. So no step looks at more than one line that
 * cannot start, and a value without jobs has no line.
 *
 * A job's `key` is its value of `limitEach`, and its `rank` is its sort key in the line. Only a retry has a `dueMs`.
 */
import { PriorityQueue } from '../../../priority-queue.js'
import type { Job } from '../job.js'

class Line {
  readonly key: string | undefined
  readonly news = new PriorityQueue<Job>(rankOf)
  readonly retries = new PriorityQueue<Job>(rankOf)
  /** When it has got work, or had its last turn. */
  turn = 0
  isInRound = false
  isRetryNext = true

  constructor(key: string | undefined) {
    this.key = key
  }

  /** The kind of jobs that goes next. */
  get next(): PriorityQueue<Job> {
    const takesRetry = this.retries.size > 0 && (this.isRetryNext || this.news.size === 0)
    return takesRetry ? this.retries : this.news
  }
}

export class FairJobQueue {
  readonly #allows: (key: string) => boolean
  /** The line of the jobs without a key. It stays while it is empty, to remember which kind went last. */
  readonly #common = new Line(undefined)
  readonly #lines = new Map<string, Line>()
  readonly #round = new PriorityQueue<Line>(({ turn }) => turn)
  #lastTurn = 0
  #size = 0

  /** `allows` tells whether a job with this key may start now. */
  constructor(allows: (key: string) => boolean) {
    this.#allows = allows
  }

  get size(): number {
    return this.#size
  }

  /** True if a new event without a key waits. */
  get hasNew(): boolean {
    return this.#common.news.size > 0
  }

  /** True if a new event without a key would go next, but none waits. */
  get lacksNew(): boolean {
    return !this.#common.isRetryNext && !this.hasNew
  }

  /** The job needs a rank. */
  add(job: Job): void {
    const line = this.#lineOf(job.key)
    if (line.next.size === 0) {
      line.turn = ++this.#lastTurn
      this.#join(line)
    }
    ;(job.dueMs === undefined ? line.news : line.retries).add(job)
    this.#size++
  }

  /** The job whose turn it is. */
  first(): Job | undefined {
    for (let line = this.#round.first; line !== undefined; line = this.#round.first) {
      if (line.key === undefined || this.#allows(line.key)) return line.next.first
      this.#round.take()!.isInRound = false
    }
    return undefined
  }

  /** Removes the job that `first` has just returned. Only a job that starts uses the turn of its kind. */
  removeFirst(starts: boolean): void {
    const line = this.#round.take()!
    line.isInRound = false
    const job = line.next.take()!
    this.#size--
    if (starts) line.isRetryNext = job.dueMs === undefined
    line.turn = ++this.#lastTurn
    if (line.next.size > 0) this.#join(line)
    else if (line.key !== undefined) this.#lines.delete(line.key)
  }

  /** Lets a line try again, or all of them. */
  wake(key?: string): void {
    if (key === undefined) for (const line of this.#lines.values()) this.#join(line)
    else if (this.#lines.has(key)) this.#join(this.#lineOf(key))
  }

  /** Removes all jobs. */
  takeAll(): Job[] {
    const jobs: Job[] = []
    for (const line of [this.#common, ...this.#lines.values()]) {
      while (line.next.size > 0) jobs.push(line.next.take()!)
      line.isInRound = false
    }
    this.#lines.clear()
    this.#round.clear()
    this.#size = 0
    return jobs
  }

  #lineOf(key: string | undefined): Line {
    if (key === undefined) return this.#common
    let line = this.#lines.get(key)
    if (line === undefined) this.#lines.set(key, (line = new Line(key)))
    return line
  }

  #join(line: Line): void {
    if (!line.isInRound) this.#round.add(line)
    line.isInRound = true
  }
}

function rankOf({ rank }: Job): number {
  return rank!
}
