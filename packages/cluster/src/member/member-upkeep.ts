/**
 * Looks after a running member: makes room on its disk, heals it, and reports what is wrong with it. To *heal* is to
 * replace a damaged store with a copy from another member. The *replica* is the state machine of replication, and the
 * *record* names the leader and the in-sync members.
 */
import type { Clock } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import type { AppliedStore } from '../applied-store.js'
import type { MemberView } from '../gossip/membership-view.js'
import type { ReplicaStatus } from '../replica/status.js'
import { Healer } from './healing/healer.js'
import type { MemberFiles } from './healing/open-files.js'
import type { ClusterMemberOptions } from './member-options.js'
import type { ReplicaDriver } from './replica-driver.js'
import type { SnapshotSource } from '../snapshot-source.js'

interface MemberUpkeepOptions
  extends MemberFiles, Pick<ClusterMemberOptions, 'listener' | 'onProblem' | 'shortOfRoom'> {
  readonly replica: ReplicaDriver
  /** Fetches the store of any member. */
  readonly snapshots: SnapshotSource
  readonly clock: Clock
  members(): readonly MemberView[]
}

const checkMs = 500

export class MemberUpkeep {
  readonly #options: MemberUpkeepOptions
  readonly #healer: Healer | undefined
  readonly #ending = new AbortController()
  readonly #running: Promise<void>
  #reported: readonly string[] = []

  constructor(options: MemberUpkeepOptions) {
    this.#options = options
    const { healing } = options.listener
    this.#healer =
      healing &&
      new Healer({
        ...options,
        listener: healing,
        status: () => options.replica.status,
        shortOfRoom: () => options.shortOfRoom?.(),
      })
    this.#running = this.#run()
  }

  /** True during a healing, whose copy needs the entries that the journal has now. */
  get needsEntries(): boolean {
    return this.#healer?.needsEntries === true
  }

  /** Adds what the replica does not know to its status. */
  complete(status: ReplicaStatus): ReplicaStatus {
    const [damage, obstacle] = [this.#damage(status), this.#obstacle(status)]
    return (damage ?? obstacle) === undefined ? status : { ...status, damage, obstacle }
  }

  /** Damaged files may have the last good copy of other events, so only a sound snapshot replaces them. */
  async checkSnapshot({ level }: AppliedStore, signal: AbortSignal): Promise<void> {
    const { replica, listener } = this.#options
    if (this.#damage(replica.status) !== undefined) await listener.healing?.check(level, signal)
  }

  /** Call this after the replica has ended, and before the storage is closed. */
  async close(): Promise<void> {
    this.#ending.abort()
    await this.#running
    await this.#healer?.close().catch((error: Error) => {
      this.#options.onProblem(`This member could not replace its damaged store: ${error.message}`)
    })
  }

  #damage(status: ReplicaStatus): string | undefined {
    const { storage, damaged } = this.#options
    const { damage } = storage.stores.current
    if (damage === undefined) return damaged?.describe(status)
    const progress = this.#healer?.progress
    return `its store is damaged (${damage.message})${progress === undefined ? '' : `; ${progress}`}`
  }

  #obstacle({ caughtUp, role, problem }: ReplicaStatus): string | undefined {
    if (caughtUp || role === 'leader' || problem !== undefined) return undefined
    const { snapshotFailure, coordinator } = this.#options.replica
    // A member follows nobody until it has read the record, which also tells it that it is in sync.
    return (
      snapshotFailure ?? (coordinator.reason && `it cannot use the record: ${coordinator.reason}`)
    )
  }

  async #run(): Promise<void> {
    const { clock, damaged, replica, storage } = this.#options
    const { signal } = this.#ending
    let failure: string | undefined
    for (;;) {
      this.#report(failure)
      await pause(clock, checkMs, signal, 'background')
      if (signal.aborted || replica.status.role === 'halted') return
      // `look` returns false if the member's directory has been removed or replaced.
      if (!storage.stores.pinned.look()) return
      try {
        this.#healer?.continue()
        await damaged?.removeIfReplaced(replica.status)
        await this.#makeRoom()
        failure = undefined
      } catch (error) {
        failure = `it cannot free disk space: ${(error as Error).message}`
      }
    }
  }

  /** The journal holds the space of trimmed events, and no appends arrive that would push its entries out. */
  async #makeRoom(): Promise<void> {
    const { replica, storage, shortOfRoom } = this.#options
    if (shortOfRoom?.() === undefined) return
    // With `true`, the journal also drops the entries that the bucket lacks.
    await replica.releaseJournal(true)
    await storage.stores.current.root.freeSpace?.()
  }

  /** Reports each problem once. */
  #report(failure: string | undefined): void {
    const { replica, onProblem } = this.#options
    const found = [this.#damage(replica.status), replica.snapshotFailure, failure]
    const problems = found.filter((problem) => problem !== undefined)
    for (const problem of problems) {
      if (!this.#reported.includes(problem)) onProblem(`This member is unhealthy: ${problem}`)
    }
    this.#reported = problems
  }
}
