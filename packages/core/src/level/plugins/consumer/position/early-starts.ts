/**
 * Decides which jobs begin at once, before their attempts are stored.
 *
 * A job that ends its process must use up its attempts, but a write before each job would cost more than a short job.
 * So right after a write, a first attempt begins at once, and is counted with the next write. After a crash, nobody knows
 * which of these jobs had begun. They are in doubt: they keep their attempts, and wait for the write from now on, as
 * retries and last attempts always do. So a job has at most one start that does not count.
 *
 * The log notices the loss of a remote worker, and doubts what that worker held. A worker in the log's own process
 * needs a mark in the cursor beforehand: the end of the events that the group has read. A group that ends in good order
 * removes the mark, and the next group doubts all events up to a mark that it finds.
 */
import { earlyStartsMsMax } from '../../../../contract/limits.js'
import { type Lease, isLastAttempt } from '../group-instance.js'
import type { Task } from '../progress/progress.js'
import { ReplayProgress } from '../progress/replay-progress.js'

export class EarlyStarts {
  /** The events up to this id may have begun in a worker that was lost. */
  #doubtedTo: bigint
  /** The mark for the next write, and the one that the store is known to have. */
  #markedTo = 0n
  #storedTo = 0n
  #storedAtMs = -Infinity

  constructor(storedMark = 0n) {
    this.#doubtedTo = storedMark
  }

  isInDoubt({ id }: Task): boolean {
    return id <= this.#doubtedTo
  }

  /** Whether a program may begin the event before the log has stored its attempt. */
  allows(lease: Lease): boolean {
    const { attempt, task } = lease
    if (attempt > 1 || isLastAttempt(lease) || ReplayProgress.isReplay(task)) return false
    return !this.isInDoubt(task)
  }

  /** Makes the next write mark the events up to this id, because a program in this process gets some of them. */
  mark(readId: bigint): void {
    if (readId > this.#markedTo) this.#markedTo = readId
  }

  /** True if the job could begin early, but the stored mark does not cover it yet. */
  lacksMark(lease: Lease): boolean {
    return lease.task.id > this.#storedTo && this.allows(lease)
  }

  /**
   * Whether a program in this process begins the event at once. A slow worker gains nothing from early starts, and a
   * crash must repeat little of its work.
   */
  begins(lease: Lease, nowMs: number): boolean {
    const isCovered = lease.task.id <= this.#storedTo && this.allows(lease)
    return isCovered && nowMs - this.#storedAtMs < earlyStartsMsMax
  }

  /** The program is lost, and may have begun the event. Returns true if the cursor must store that. */
  doubt(lease: Lease): boolean {
    if (lease.stage === 'begun' || !this.allows(lease)) return false
    this.#doubtedTo = lease.task.id
    return true
  }

  /** No more jobs begin. Returns true if the cursor must drop a mark. */
  end(settledId: bigint): boolean {
    const hadMark = this.#markedTo > settledId
    this.#markedTo = this.#storedTo = 0n
    return hadMark
  }

  /** Returns the mark for a write that has all attempts so far, and whose position is `settledId`. */
  toRecord(settledId: bigint): bigint | undefined {
    const mark = this.#markedTo > this.#doubtedTo ? this.#markedTo : this.#doubtedTo
    return mark > settledId ? mark : undefined
  }

  noteStored(mark: bigint | undefined, nowMs: number): void {
    this.#storedAtMs = nowMs
    if (mark !== undefined && mark <= this.#markedTo) this.#storedTo = mark
  }
}
