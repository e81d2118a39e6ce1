/**
 * Keeps a removed event from blocking others. The job of a trimmed or deleted event leaves its *lanes*, the queues of
 * its values of `orderBy`, and becomes due. The group finishes it when it comes up for delivery. A redacted event
 * leaves only the lanes of the tags that it has lost.
 *
 * A running job keeps its lanes until its delivery ends, because its handler works with the whole event.
 */
import type { GroupCursor } from '../position/group-cursor.js'
import type { Lease } from '../group-instance.js'
import type { TaskTest } from '../progress/progress.js'
import type { WaitingJobs } from '../waiting/waiting-jobs.js'

interface GroupParts {
  readonly jobs: WaitingJobs
  elapsedMs(): number
  cursor(): GroupCursor
  leases(): Lease[]
  serve(): void
}

export class RemovedJobs {
  readonly #group: GroupParts
  /** The last removed id of each topic that may still have jobs of removed events. */
  readonly #throughIds = new Map<string, bigint>()
  readonly #isGone: TaskTest = ({ topic, id }) => id <= (this.#throughIds.get(topic) ?? 0n)
  #isSweepPlanned = false

  constructor(group: GroupParts) {
    this.#group = group
  }

  /** The events of the topic up to this id are gone. */
  noteRemoval(topic: string, throughId: bigint): void {
    if (!this.#mayHaveJobs(topic, throughId)) return
    if (throughId > (this.#throughIds.get(topic) ?? 0n)) this.#throughIds.set(topic, throughId)
    this.#planSweep()
  }

  /** A delivery has ended, and its job may come back. */
  noteRelease({ task, event, isRedacted }: Lease): void {
    if (isRedacted) this.#group.jobs.lanes?.untag(task, event.tags)
    if (this.#throughIds.size > 0 && this.#isGone(task)) this.#planSweep()
  }

  /** Most retention removes only finished events, which must not cost a sweep. */
  #mayHaveJobs(topic: string, throughId: bigint): boolean {
    if (!this.#group.jobs.hasTopic(topic)) return false
    const { progress, replays } = this.#group.cursor()
    return replays.hasTopic(topic) || progress.settledId < throughId
  }

  /** A sweep passes over all jobs, so the topics of one write share it. */
  #planSweep(): void {
    if (this.#isSweepPlanned) return
    this.#isSweepPlanned = true
    void Promise.resolve().then(() => this.#sweep())
  }

  #sweep(): void {
    const { jobs, elapsedMs, leases, serve } = this.#group
    this.#isSweepPlanned = false
    jobs.forget(this.#isGone)
    jobs.lanes?.removeAll(this.#isGone)
    jobs.endDelays(this.#isGone, elapsedMs())
    const running = new Set(leases().flatMap(({ task }) => (this.#isGone(task) ? task.topic : [])))
    for (const topic of this.#throughIds.keys())
      if (!running.has(topic)) this.#throughIds.delete(topic)
    serve()
  }
}
