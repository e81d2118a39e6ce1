/**
 * The log of a cluster member. While the member leads, its log accepts writes and replicates them.
 * Otherwise the log is read-only, and its refusals name the leader.
 *
 * The log is reopened when the member starts or stops leading, and when a snapshot replaces its
 * store. Readers of the previous log then end with GOETHE_CLOSED, and clients continue to read from
 * the new one.
 */
import {
  type AppliedStore,
  ClusterMember,
  MajorityClock,
  type ReplicaListener,
  ReplicatedLevel,
  type Replication,
  checkCopy,
  whyKeepFormat,
} from '@goethe/cluster'
import {
  type Clock,
  type Commit,
  EventLog,
  type EventLogOptions,
  GoetheError,
  type LogFeature,
  isGoetheError,
} from '@goethe/core'
import { isDamage } from '@goethe/store'
import type { Admission } from '../limits/admission.js'
import type { DiskGuard } from '../store/disk-guard.js'
import { warnOfHeldRetention } from '../store/held-retention.js'
import type { Logger } from '../observe/log-writer.js'
import { logConsumers } from '../store/log-consumers.js'
import type { LogStore, StoreState } from '../store/log-store.js'
import { ReopenableLog, type ReopenableLogOptions } from '../store/reopenable-log.js'
import type { ServedLog } from '../store/served-log.js'
import { Tracing } from '../observe/tracing.js'
import { ClusterErasure } from './cluster-erasure.js'
import { ClusterOperations } from './cluster-operations.js'
import { followerState } from './follower-state.js'
import { ForwardedRequests } from './forwarded-requests.js'
import { type ForwardTarget, Forwarder } from './forwarder.js'
import { ForwardingLog } from './forwarding-log.js'
import { MemberRefusals } from './member-refusals.js'
import { withTrouble } from './member-trouble.js'
import { isRoomElsewhere, whyNotWritable } from './why-not-writable.js'

export interface ClusteredStoreOptions {
  /** Opens the member: at the start, and again after a failure of its disk. */
  open(listener: ReplicaListener, features: () => readonly LogFeature[]): Promise<ClusterMember>
  readonly logOptions: EventLogOptions
  readonly guard: Pick<DiskGuard, 'canReopen' | 'reason' | 'refusal'>
  /** Counts bytes in flight, including those of requests from other members. */
  readonly admission: Pick<Admission, 'bytes'>
  /**
   * True if this member, as a follower, forwards writes to the leader and asks it to confirm
   * linearizable reads. It always answers such requests from other members.
   */
  readonly forward: boolean
  /** See `ClusterOperationsOptions`. */
  readonly fewestInSync?: number | undefined
  readonly logger: Logger
  readonly clock: Clock
  /** The retry delay in refusals of requests that may soon succeed. */
  readonly retryDelayMs: number
  onCommit?(commit: Commit): void
}

/**
 * How long a stopping leader waits for its successor. A member takes over within a fraction of this
 * time, or none is able to.
 */
const handOverMsMax = 3000

/** The writes of a stopping leader get this time, even if the deadline has passed. */
const lastWritesMsMin = 2000

export class ClusteredStore implements LogStore {
  readonly log: ServedLog
  readonly forwardingLog: ServedLog | undefined
  readonly forwarded: ReadonlyMap<string, number>
  readonly cluster: ClusterOperations
  readonly #refusals: MemberRefusals
  readonly #requests: ForwardedRequests
  readonly #options: ClusteredStoreOptions
  #member: ClusterMember | undefined
  #store: AppliedStore | undefined
  #current: EventLog | undefined
  /** The log that was opened last. It tells the format also while no log is open. */
  #latest: EventLog | undefined
  /** True if `#current` accepts writes. */
  #writes = false
  /** The log whose write failed. A log that refuses writes during an import has not failed. */
  #failed: EventLog | undefined
  /** The epoch in which this member leads; undefined while it does not. */
  #leads: number | undefined
  #halted: { reason: string; reopen: boolean } | undefined
  /** Changes of the log run one after the other. */
  #changing: Promise<void> = Promise.resolve()
  #stopWaiting: (() => void) | undefined
  /** True after an opening of the log that may succeed when it is repeated. */
  #mayOpen = false
  #closing: Promise<void> | undefined

  private constructor(options: ClusteredStoreOptions) {
    this.#options = options
    const { clock, admission, logger, retryDelayMs } = options
    this.#refusals = new MemberRefusals({ status: () => this.#member?.status, retryDelayMs })
    const erasure = new ClusterErasure({
      member: () => this.#member,
      log: () => this.#open(),
      isClosed: () => this.#closing !== undefined,
    })
    const logOptions: ReopenableLogOptions = {
      id: () => this.#current?.id ?? '',
      current: () => this.#open(),
      refusal: () => this.#refusal(),
      appendRefusal: () => this.#refusal() ?? this.#roomRefusal(),
      waitForErasure: (waitOptions) => erasure.wait(waitOptions),
      close: () => this.close(0),
    }
    this.log = new ReopenableLog(logOptions)
    const forwarder = new Forwarder({ target: () => this.#forwardTarget(), clock, retryDelayMs })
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
    await store.#openMember()
    return store
  }

  get isReadable(): boolean {
    return this.#current !== undefined
  }

  get refusal(): GoetheError | undefined {
    return this.#refusal()
  }

  get state(): StoreState {
    const status = this.#member?.status
    const state = withTrouble(this.#ownState(), status?.replica ?? {})
    if (state.type !== 'catching-up' || status?.needsMembersToStart !== true) return state
    return { ...state, waitsForStart: whyNotWritable(status) !== undefined }
  }

  #ownState(): StoreState {
    if (this.#closing !== undefined) return { type: 'closed' }
    const { guard } = this.#options
    if (this.#halted !== undefined) {
      return {
        type: 'failed',
        reason: 'This member does not take part in the cluster',
        cause: this.#halted.reason,
      }
    }
    const replica = this.#member?.status.replica
    if (replica === undefined || this.#current === undefined) {
      return { type: 'catching-up', reason: 'This member has no log yet' }
    }
    const { role, problem, notWritable, leader } = replica
    if (role !== 'leader') {
      const { members } = this.#member!.status
      return followerState(replica, members.get(leader ?? '')?.address)
    }
    if (notWritable !== undefined) return { type: 'read-only', reason: notWritable }
    if (!this.#writes) return { type: 'catching-up', reason: 'The log is being opened' }
    const { reason } = guard
    if (reason !== undefined) return { type: 'read-only', reason }
    return { type: 'open', ...(problem !== undefined && { reason: problem }) }
  }

  /**
   * Reopens the member if its disk has failed and has space now. Reopens the log if it is missing
   * or has failed.
   */
  async recover(): Promise<void> {
    // `#change` has logged the error, and the next call tries again.
    await this.#change(() => this.#recover()).catch(() => undefined)
  }

  async #recover(): Promise<void> {
    if (this.#closing !== undefined) return
    if (this.#halted?.reopen === true && this.#options.guard.canReopen) {
      return this.#reopenMember(0)
    }
    const log = this.#current
    // A leader gets no snapshot, so nothing else is about to open the store.
    const isMissing = log === undefined && (this.#leads !== undefined || this.#mayOpen)
    const failed = log !== undefined && this.#writes && this.#failed === log
    if (isMissing || failed) await this.#reopenLog()
  }

  async #reopenMember(deadlineMs: number): Promise<void> {
    const before = this.#member
    this.#member = undefined
    await this.#closeLog()
    // Only the opening tells whether damaged files can heal.
    await before?.close(deadlineMs).catch((error: unknown) => {
      this.#options.logger.warn({ error }, 'The member could not be closed properly')
    })
    this.#leads = undefined
    this.#halted = undefined
    try {
      await this.#openMember()
    } catch (error) {
      // A failing disk may work again, but damaged data stays damaged.
      this.#halted = {
        reason: (error as Error).message,
        reopen: !(isGoetheError(error) && isDamage(error)),
      }
      throw error
    }
    this.#options.logger.info('The member was opened again')
  }

  async #heal(): Promise<void> {
    if (this.#closing !== undefined) return
    this.#options.logger.info('This member replaces its damaged store with a sound copy')
    await this.#reopenMember(handOverMsMax)
  }

  async handOver(deadlineMs: number): Promise<void> {
    const replica = this.#member?.status.replica
    // No other member takes over from a leader that cluster.leader names.
    const isAlone =
      replica?.role !== 'leader' || replica.inSync.length < 2 || replica.namedLeader !== undefined
    if (isAlone || deadlineMs === 0) return
    try {
      await this.cluster.handOver(replica.epoch, {
        waitMs: Math.min(deadlineMs, handOverMsMax),
      })
    } catch (error) {
      this.#options.logger.warn({ error }, 'No other member has taken over yet')
    }
  }

  close(deadlineMs: number): Promise<void> {
    this.#closing ??= this.#close(deadlineMs)
    return this.#closing
  }

  async #close(deadlineMs: number): Promise<void> {
    // Without enough followers a write waits for ever. The member's end rejects it with an unknown outcome.
    const endWrites = (): void => {
      if (this.#leads !== undefined) this.#member?.close(0).catch(() => undefined)
    }
    const cancel = this.#options.clock.setTimer(endWrites, Math.max(deadlineMs, lastWritesMsMin))
    try {
      await this.#changing
      if (!this.#writes) await this.#closeLog()
      // Running writes finish before the member gives up the leadership.
      await this.#current?.close()
    } finally {
      cancel()
    }
    await this.#member?.close(deadlineMs)
    await this.#closeLog()
  }

  async #openMember(): Promise<void> {
    const listener: ReplicaListener = {
      onLead: (epoch) => {
        this.#leads = epoch
        this.#options.logger.info({ epoch }, 'This member is the leader')
        void this.#change(() => this.#reopenLog())
      },
      onFollow: () => {
        this.#leads = undefined
        this.#options.logger.info('This member is no longer the leader')
        void this.#change(() => this.#reopenLog())
      },
      onReplace: () => this.#change(() => this.#closeLog()),
      onReplaced: (store) => {
        this.#options.logger.info('The log was replaced by that of the leader')
        void this.#change(() => this.#use(store))
      },
      onHalt: (reason, reopen) => {
        this.#halted = { reason, reopen }
        this.#options.logger.error({ reason }, 'This member no longer takes part in the cluster')
      },
      healing: { check: checkCopy, reopen: () => void this.#change(() => this.#heal()) },
    }
    const member = await this.#options.open(listener, () => this.#latest?.status().features ?? [])
    this.#member = member
    member.onForward((_, request, signal) => this.#requests.answer(request, signal))
    await this.#use(member.store)
  }

  async #use(store: AppliedStore): Promise<void> {
    this.#store = store
    await this.#openLog()
  }

  /**
   * Returns the replication of the member, with two changes. Its errors name the leader, while
   * clients need the leader's addresses. And it accepts writes only in the epoch in which the log
   * was opened: once another member has led, this log lacks what that member has written.
   */
  #replicationOf({ replication }: ClusterMember, lead: number | undefined): Replication {
    const withAddresses = (error: unknown): never => {
      throw isGoetheError(error, 'GOETHE_NOT_LEADER') ? this.#refusals.elsewhere() : error
    }
    return {
      propose: (operations) =>
        this.#leads === lead
          ? replication.propose(operations).catch(withAddresses)
          : Promise.reject(this.#refusals.elsewhere()),
      confirm: () =>
        lead === undefined && !this.#options.forward
          ? Promise.reject(this.#refusals.elsewhere())
          : replication.confirm().catch((error: unknown) => {
              // The client can retry, because this changes nothing.
              if (!isGoetheError(error, 'GOETHE_UNAVAILABLE')) return withAddresses(error)
              throw this.#refusals.unavailable(error.message, error)
            }),
      onApplied: (listener) => replication.onApplied(listener),
      releaseJournal: async () => replication.releaseJournal?.(),
    }
  }

  async #reopenLog(): Promise<void> {
    await this.#closeLog()
    await this.#openLog()
  }

  async #closeLog(): Promise<void> {
    this.#stopWaiting?.()
    this.#mayOpen = false
    const log = this.#current
    this.#current = undefined
    this.#writes = false
    try {
      await log?.close()
    } catch (error) {
      this.#options.logger.warn({ error }, 'The log could not be closed properly')
    }
  }

  async #openLog(): Promise<void> {
    const [member, store] = [this.#member, this.#store]
    if (member === undefined || store === undefined || this.#closing !== undefined) return
    const { logOptions, clock, logger, onCommit } = this.#options
    const lead = this.#leads
    const leads = lead !== undefined
    const level = new ReplicatedLevel(store, this.#replicationOf(member, lead))
    const time = new MajorityClock(
      clock,
      () => member.status.members.members,
      (aheadMs) => {
        logger.warn(
          { aheadMs },
          'The clock of this member differs from those of most members: correct it',
        )
      },
    )
    try {
      const log = await EventLog.open(level, {
        ...logOptions,
        retentionNow: () => time.now(),
        keepFormat: (feature) => {
          const { members, replica } = member.status
          return whyKeepFormat(members.members, feature, replica.inSync)
        },
        ...(!leads && { readOnly: () => this.#refusals.elsewhere(), index: {} }),
      })
      log.on('error', (error) => {
        const isImporting = isGoetheError(error, 'GOETHE_IMPORT_INCOMPLETE')
        if (log.status().writable || isImporting) {
          logger.warn({ error }, 'A maintenance task of the log failed')
          return
        }
        logger.warn({ error }, 'The log rejects writes until it is opened again')
        this.#failed = log
        this.#reopenWhenWritable(log)
      })
      logConsumers(log, logger)
      log.on('retentionHeld', (held) => {
        warnOfHeldRetention(logger, held)
      })
      if (onCommit !== undefined) log.on('commit', onCommit)
      this.#current = log
      this.#latest = log
      this.#writes = leads
    } catch (error) {
      if (isGoetheError(error) && isDamage(error)) store.noteDamage(error)
      else this.#mayOpen = !isGoetheError(error, 'GOETHE_FORMAT')
      // A new member has no log until the leader has created it.
      if (!leads && isGoetheError(error, 'GOETHE_INVALID_STORE')) return this.#openWhenApplied()
      logger.warn({ error }, 'The log could not be opened; the server will try again')
    }
  }

  /**
   * Reopens the log as soon as the cluster accepts writes again. The cause usually passes by
   * itself, and callers should not have to wait for the next `recover`.
   */
  #reopenWhenWritable(failed: EventLog): void {
    const { clock, retryDelayMs } = this.#options
    const again = (): void => {
      if (this.#current !== failed || !this.#writes) return
      if (this.#member?.status.replica.notWritable === undefined) void this.recover()
      else this.#reopenWhenWritable(failed)
    }
    clock.setTimer(again, retryDelayMs, 'background')
  }

  #openWhenApplied(): void {
    const stop = this.#member?.replication.onApplied(() => {
      stop?.()
      void this.#change(async () => {
        if (this.#current === undefined) await this.#openLog()
      })
    })
    this.#stopWaiting = stop
  }

  #change(work: () => Promise<void>): Promise<void> {
    const changed = this.#changing.then(work)
    this.#changing = changed.catch((error: unknown) => {
      this.#options.logger.error(
        { error },
        'The log of this member could not be reopened or closed',
      )
    })
    return changed
  }

  #open(): EventLog {
    if (this.#current !== undefined) return this.#current
    if (this.#closing !== undefined) throw new GoetheError('GOETHE_CLOSED', 'The log is closed')
    throw this.#refusals.unavailable('The log is being opened')
  }

  /** Returns why this member cannot write at all. A write that gets this error was not executed. */
  #refusal(): GoetheError | undefined {
    if (this.#closing !== undefined) return undefined
    if (this.#leads !== undefined && this.#writes) {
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
  #roomRefusal(): GoetheError | undefined {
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
