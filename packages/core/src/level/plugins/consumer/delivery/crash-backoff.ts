/**
 * A job that crashes its process would be the first one of each new process, and no other job would ever run. So from
 * its second interrupted attempt on, a job waits as it does after a failure.
 *
 * The cursor stores that delay, because a short process may end before it does. A stored delay alone looks like an
 * ordinary failure, so the job also goes among the `InterruptedEvents`. Its last attempt then still runs alone.
 */
import type { InstanceOptions } from '../../../../contract/consumer/consumer-options.js'
import { retryDelayMs } from '../../../../contract/consumer/retry-delay.js'
import type { GroupCursor } from '../position/group-cursor.js'
import type { Task } from '../progress/progress.js'
import { ReplayProgress } from '../progress/replay-progress.js'
import type { InterruptedEvents } from '../queries/interrupted-events.js'

interface GroupParts {
  readonly interrupted: InterruptedEvents
  /** The options of a connected worker, if there is one. */
  options(): InstanceOptions | undefined
  elapsedMs(): number
}

export class CrashBackoff {
  readonly #group: GroupParts

  constructor(group: GroupParts) {
    this.#group = group
  }

  /**
   * Takes an event that an earlier group has delivered, and delays it if the process of that group has crashed. Returns
   * true if a crash may have ended its previous attempt.
   */
  resume(cursor: GroupCursor, task: Task): boolean {
    const { interrupted } = this.#group
    const progress = cursor.progressOf(task)
    if (progress.isPostponed(task)) return interrupted.ids.has(task.id)
    const isReplay = ReplayProgress.isReplay(task)
    const attempts = progress.attempts(task)
    const options = this.#group.options()
    // Only a group that ends badly leaves its mark in the cursor (`early-starts.ts`). The mark does not cover dead
    // letters.
    const hasCrashed = isReplay || cursor.earlyStarts.isInDoubt(task)
    if (!hasCrashed || options === undefined || attempts < 2 || attempts >= options.maxAttempts)
      return true
    const delayMs = retryDelayMs(task.sequence, attempts, options)
    if (delayMs === 0) return true
    progress.postpone(task, this.#group.elapsedMs() + delayMs)
    if (!isReplay) interrupted.ids.add(task.id)
    cursor.storeLater()
    return true
  }
}
