/**
 * The store of a server that is a member of a cluster. It serves the member's current log, reports
 * its state, and forwards writes to the leader or names it in a refusal.
 */
import {
  ClusterErasure,
  ClusterOperations,
  type ForwardTarget,
  Forwarder,
  MemberRefusals,
  isRoomElsewhere,
  whyNotWritable,
} from '@goethe/cluster/serving'
import { type ClusterMember, MemberLog, type ReplicaListener, handOverMsMax } from '@goethe/cluster'
import {
  type Clock,
  type Commit,
  type EventLog,
  type EventLogOptions,
  GoetheError,
  type LogFeature,
} from '@goethe/core'
import type { ClusterBucket } from '@goethe/core/internal/level'
import type { Admission } from '../limits/admission.js'
import type { DiskGuard } from '../directory/disk-guard.js'
import { warnOfHeldRetention } from '../directory/held-retention.js'
import type { Logger } from '../observe/log-writer.js'
import { endsSoon } from '../store/erasure-poll.js'
import { logConsumers } from '../store/log-consumers.js'
import type { LogStore, StoreState } from '../store/log-store.js'
import { ReopenableLog, type ReopenableLogOptions } from '../store/reopenable-log.js'
import type { ServedLog } from '../store/served-log.js'
import { Tracing, activeSpanHeaders } from '../observe/tracing.js'
import { followerState } from './follower-state.js'
import { ForwardedRequests } from './forwarded-requests.js'
import { ForwardingLog } from './forwarding-log.js'
import { withTrouble } from './member-trouble.js'

export interface ClusteredStoreOptions {
  /** Opens the member: at the start, and again after a failure of its disk. */
  open(listener: ReplicaListener, features: () => readonly LogFeature[]): Promise<ClusterMember>
  readonly logOptions: EventLogOptions
  readonly bucket?: ClusterBucket | undefined
  readonly guard: Pick<DiskGuard, 'canReopen' | 'reason' | 'refusal'>
  /** Counts bytes in flight, including those of requests from other members. */
  readonly admission: Pick<Admission, 'bytes'>
  /**
   * True if this member, as a follower, forwards writes to the leader and asks it to confirm
   * linearizable reads. It always answers such requests from other members.
   */
  readonly forward: boolean
  /** The smallest number of in-sync members that operators can require. Default: 1. */
  readonly fewestInSync?: number | undefined
  readonly logger: Logger
  readonly clock: Clock
  /** The retry delay in refusals of requests that may soon succeed. */
  readonly retryDelayMs: number
  readonly bucketWarnings?: readonly string[] | undefined
  onCommit?(commit: Commit): void
}

export class ClusteredStore implements LogStore {
  readonly log: ServedLog
  readonly forwardingLog: ServedLog | undefined
  readonly forwarded: ReadonlyMap<string, number>
  readonly cluster: ClusterOperations
  readonly #refusals: MemberRefusals
  readonly #requests: ForwardedRequests
  readonly #options: ClusteredStoreOptions
  readonly #memberLog: MemberLog

  private constructor(options: ClusteredStoreOptions) {
    this.#options = options
    const { clock, admission, logger, retryDelayMs } = options
    this.#refusals = new MemberRefusals({ status: () => this.#member?.status, retryDelayMs })
    this.#memberLog = new MemberLog({
      open: (...args) => this.#openMember(...args),
      logOptions: options.logOptions,
      bucket: options.bucket,
      refusals: this.#refusals,
      logger,
      clock,
      retryDelayMs,
      followersConfirm: options.forward,
      canReopen: () => options.guard.canReopen,
      onOpen: (log) => this.#observe(log),
    })
    const erasure = new ClusterErasure({
      endsSoon,
      member: () => this.#member,
      log: () => this.#currentLog(),
      isClosed: () => this.#memberLog.isClosed,
    })
    const logOptions: ReopenableLogOptions = {
      id: () => this.#memberLog.current?.id ?? '',
      current: () => this.#currentLog(),
      refusal: () => this.#refusal(),
      appendRefusal: () => this.#refusal() ?? this.#diskSpaceRefusal(),
      waitForErasure: (waitOptions) => erasure.wait(waitOptions),
      close: () => this.close(0),
    }
    this.log = new ReopenableLog(logOptions)
    const forwarder = new Forwarder({
      spanHeaders: activeSpanHeaders,
      target: () => this.#forwardTarget(),
      isClosed: () => this.#memberLog.isClosed,
      clock,
      retryDelayMs,
    })
    this.forwarded = forwarder.results
    this.forwardingLog = options.forward ? new ForwardingLog(logOptions, forwarder) : undefined
    this.#requests = new ForwardedRequests({
      log: this.log,
      erasure,
      admission,
      logger,
      tracing: new Tracing(),
      bytesMax: () => this.#member?.forwardBytesMax ?? 0,
      appliedLsn: () => this.#member?.status.replica.appliedLsn ?? 0,
    })
    this.cluster = new ClusterOperations({
      member: () => this.#member,
      elsewhere: () => this.#refusals.elsewhere(),
      fewestInSync: options.fewestInSync,
      clock,
    })
  }

  /** Opens the member and its log. Rejects as `ClusterMember.open` does. */
  static async open(options: ClusteredStoreOptions): Promise<ClusteredStore> {
    const store = new ClusteredStore(options)
    await store.#memberLog.open()
    return store
  }

  get isReadable(): boolean {
    return this.#memberLog.current !== undefined
  }

  get isBucketFailing(): boolean {
    return this.#memberLog.isBucketFailing
  }

  get bucketWarnings(): readonly string[] | undefined {
    return this.#options.bucketWarnings
  }

  get refusal(): GoetheError | undefined {
    return this.#refusal()
  }

  get state(): StoreState {
    const status = this.#member?.status
    const state = withTrouble(this.#ownState(), status?.replica ?? {})
    // `needsMembersToStart` means that the cluster needs a member that discovery does not name yet.
    if (state.type !== 'catching-up' || status?.needsMembersToStart !== true) return state
    return { ...state, waitsForStart: whyNotWritable(status) !== undefined }
  }

  #ownState(): StoreState {
    if (this.#memberLog.isClosed) return { type: 'closed' }
    const { guard } = this.#options
    const { haltReason } = this.#memberLog
    if (haltReason !== undefined) {
      return {
        type: 'failed',
        reason: 'This member does not take part in the cluster',
        cause: haltReason,
      }
    }
    const replica = this.#member?.status.replica
    if (replica === undefined || this.#memberLog.current === undefined) {
      return {
        type: 'catching-up',
        reason: this.#memberLog.restoreReason ?? 'This member has no log yet',
      }
    }
    const { role, problem, notWritable, leader } = replica
    if (role !== 'leader') {
      const { members } = this.#member!.status
      return followerState(replica, members.get(leader ?? '')?.address)
    }
    if (notWritable !== undefined) return { type: 'read-only', reason: notWritable }
    if (!this.#memberLog.writes) return { type: 'catching-up', reason: 'The log is being opened' }
    const { reason } = guard
    if (reason !== undefined) return { type: 'read-only', reason }
    return { type: 'open', ...(problem !== undefined && { reason: problem }) }
  }

  recover(): Promise<void> {
    return this.#memberLog.recover()
  }

  async handOver(deadlineMs: number): Promise<void> {
    const replica = this.#member?.status.replica
    // No other member takes over from a leader that cluster.leader names.
    const isAlone =
      replica?.role !== 'leader' || replica.inSync.length < 2 || replica.namedLeader !== undefined
    if (isAlone || deadlineMs === 0) return
    // If the whole cluster stops, the next leader has no time to upload the rest to the bucket.
    if (this.#options.bucket !== undefined) await this.#memberLog.flushBucket()
    try {
      await this.cluster.handOver(replica.epoch, {
        waitMs: Math.min(deadlineMs, handOverMsMax),
      })
    } catch (error) {
      this.#options.logger.warn({ error }, 'No other member has taken over yet')
    }
  }

  close(deadlineMs: number): Promise<void> {
    return this.#memberLog.close(deadlineMs)
  }

  get #member(): ClusterMember | undefined {
    return this.#memberLog.member
  }

  async #openMember(...args: Parameters<ClusteredStoreOptions['open']>): Promise<ClusterMember> {
    const member = await this.#options.open(...args)
    member.onForward((_, request, signal) => this.#requests.answer(request, signal))
    return member
  }

  #observe(log: EventLog): void {
    const { logger, onCommit } = this.#options
    logConsumers(log, logger)
    log.on('retentionHeld', (held) => {
      warnOfHeldRetention(logger, held)
    })
    if (onCommit !== undefined) log.on('commit', onCommit)
  }

  #currentLog(): EventLog {
    if (this.#memberLog.current !== undefined) return this.#memberLog.current
    if (this.#memberLog.isClosed) throw new GoetheError('GOETHE_CLOSED', 'The log is closed')
    throw this.#refusals.unavailable(this.#memberLog.restoreReason ?? 'The log is being opened')
  }

  /** Returns why this member cannot write at all. A write that gets this error was not executed. */
  #refusal(): GoetheError | undefined {
    if (this.#memberLog.isClosed) return undefined
    if (this.#memberLog.leads && this.#memberLog.writes) {
      const { notWritable, handsOver } = this.#member?.status.replica ?? {}
      if (notWritable === undefined) return undefined
      const message = `The cluster rejects writes: ${notWritable}`
      return handsOver === true
        ? this.#refusals.unavailable(message)
        : this.#refusals.lasting(message)
    }
    return this.#refusals.elsewhere()
  }

  /**
   * Returns why this member has no disk space for appends. If another member has space, that one
   * will soon lead, so clients can retry.
   */
  #diskSpaceRefusal(): GoetheError | undefined {
    const refusal = this.#options.guard.refusal()
    const status = this.#member?.status
    if (refusal === undefined || status === undefined || !isRoomElsewhere(status)) return refusal
    return this.#refusals.unavailable(`${refusal.message}; another member will soon take over`)
  }

  /**
   * Returns the leader that can execute writes for this member. Undefined if this member writes
   * itself or knows no leader.
   */
  #forwardTarget(): ForwardTarget | undefined {
    const refusal = this.#refusal()
    const member = this.#member
    const leader = member?.status.replica.leader
    if (refusal?.code !== 'GOETHE_NOT_LEADER' || member === undefined || leader === undefined) {
      return undefined
    }
    return { member, leader, refusal }
  }
}
