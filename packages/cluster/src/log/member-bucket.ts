/**
 * Runs a member's work on the bucket of its cluster. Only the leader uploads, and its work during one epoch (term of
 * leadership) is a *turn*. Other members only watch for a leader without a bucket, and for the loss of all disks.
 */
import type { Clock, GoetheError, LogBucket } from '@goethe/core'
import { inTime } from '@goethe/core/internal/api'
import type { BucketTurn, ClusterBucket } from '@goethe/core/internal/level'
import type { ClusterMember } from '../cluster-member.js'
import type { MemberLogger } from './member-logger.js'

/** How long a stopping leader waits for the bucket. The next leader ships what is left. */
const lastFlushMs = 2000
const progressMs = 5000
/** How long a member tries to lead a cluster that has lost all disks, before it looks again. */
const recoverMs = 5000

export class MemberBucket {
  readonly #bucket: ClusterBucket
  readonly #logger: MemberLogger
  readonly #clock: Clock
  #turn: BucketTurn | undefined
  #isReady = false
  #progress: string | undefined
  #ending: Promise<unknown> = Promise.resolve()
  #looking: AbortController | undefined
  /** What this member has found since all in-sync members lost their disks. */
  #loss: { message: string; hasFailed: boolean } | undefined
  #leaderWithoutBucket: string | undefined

  constructor(bucket: ClusterBucket, logger: MemberLogger, clock: Clock) {
    this.#bucket = bucket
    this.#logger = logger
    this.#clock = clock
  }

  /** The bucket for the log of a leader. Undefined until that log may open. */
  get ready(): LogBucket | undefined {
    return this.#isReady ? this.#turn : undefined
  }

  /** True while this member's requests to the bucket fail, nobody confirms its lead, or its leader has no bucket. */
  get isFailing(): boolean {
    if (this.#turn !== undefined) return this.#turn.status().error !== undefined
    return this.#loss?.hasFailed === true || this.#leaderWithoutBucket !== undefined
  }

  /** Why this member has no log yet, if the bucket is the reason. */
  get waitReason(): string | undefined {
    if (this.#turn === undefined) return this.#loss?.message
    if (this.#isReady) return undefined
    const { error } = this.#turn.status()
    // The details name the bucket, so only the server's log has them.
    if (error !== undefined)
      return `The cluster cannot restore its log from the bucket (${error.code})`
    return `The cluster is restoring its log from the bucket${this.#progress === undefined ? '' : `: ${this.#progress}`}`
  }

  /** Calls `onReady` when the log may open. */
  lead(member: ClusterMember, epoch: number, onReady: () => void): void {
    void this.end()
    let isTold = false
    this.#turn = this.#bucket.lead(member.journalOf(epoch), {
      onReady: () => {
        this.#isReady = true
        if (this.#progress !== undefined) this.#logger.info('The log was restored from the bucket')
        onReady()
      },
      onRestore: (progress) => {
        this.#progress = `${progress.bytes} of ${progress.totalBytes} bytes`
        if (isTold) return
        isTold = true
        this.#clock.setTimer(() => (isTold = false), progressMs, 'background')
        this.#logger.info(progress, 'The cluster is restoring its log from the bucket')
      },
      onError: (error) =>
        this.#logger.warn(
          { error },
          'The cluster cannot use its bucket; the leader will try again',
        ),
    })
  }

  /** Resolves when no turn uses the store any more. */
  async end(): Promise<void> {
    this.#ending = Promise.all([this.#ending, this.#turn?.end()]).then(() => undefined)
    this.#looking?.abort()
    this.#turn = undefined
    this.#isReady = false
    this.#progress = undefined
    await this.#ending
  }

  /** Ships the last writes of a leader that stops. */
  async flush(): Promise<void> {
    const turn = this.#turn
    if (turn === undefined || !this.#isReady) return
    const warn = (error: unknown): void =>
      this.#logger.warn(
        { error },
        'The bucket lacks the last writes; the next leader will upload them',
      )
    await inTime(this.#clock, lastFlushMs, turn.shipOwn().catch(warn))
  }

  /** A leader without a bucket ships nothing, and only the other members can know that it should. */
  watchLeader({ status: { members, replica } }: ClusterMember): void {
    const found = members.leaderSince(replica.epoch)
    // Only a member with a bucket reports `shippedLsn`, the last entry that it knows to be uploaded.
    const leader = found?.report.shippedLsn === undefined ? found?.member : undefined
    if (leader !== undefined && leader !== this.#leaderWithoutBucket)
      this.#logger.warn({ leader }, 'The leader has no bucket.url, so nothing is copied')
    this.#leaderWithoutBucket = leader
  }

  /** Begins to lead if no disk has the log any more, but the bucket does (rule 1 in replication.md). */
  async recoverIfAllLost(member: ClusterMember): Promise<void> {
    if (!member.hasLostAllDisks) return void (this.#loss = undefined)
    if (this.#looking !== undefined) return
    const { signal } = (this.#looking = new AbortController())
    try {
      const hasLog = await this.#bucket.hasLog(signal)
      if (signal.aborted || !member.hasLostAllDisks) return
      if (hasLog) member.recover(recoverMs)
      this.#tell(
        hasLog
          ? 'All in-sync members have lost their disks, so the cluster continues from its bucket'
          : 'All in-sync members have lost their disks, and the bucket has no complete copy of the log',
      )
    } catch (error) {
      if (!signal.aborted)
        this.#tell(
          'All in-sync members have lost their disks, and the bucket cannot be read',
          error as GoetheError,
        )
    } finally {
      this.#looking = undefined
    }
  }

  #tell(message: string, error?: GoetheError): void {
    if (message !== this.#loss?.message) this.#logger.warn({ error }, message)
    this.#loss = { message, hasFailed: error !== undefined }
  }
}
