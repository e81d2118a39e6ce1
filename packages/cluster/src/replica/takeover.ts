/**
 * How a member that does not lead becomes the leader (rules 1, 2, 3 and 12 in docs/internals/replication.md).
 *
 * A coordinator such as etcd keeps the *record*, which names the leader, its *epoch* (term) and the in-sync stores. Its
 * `token` changes with each write. Time only decides when the member tries. It reads the record, stores in its `facts`
 * on disk the promise to refuse epochs below the next one, and then asks for that epoch by compare-and-set. If no
 * response comes, the attempt stays open until a read shows that the record has changed.
 *
 * `continue` sends one request at a time, and `read`, `readFailed` and `changed` take its result. `facts.attempt` is
 * the stored promise, and `facts.durable` says that it is on disk. `heldBy` is set if a program that is no member holds
 * the record. `#recovery` is an operator's order to lead even if committed entries are missing here.
 */
import type { ChangeOutcome, VersionedRecord } from '../coordinator/coordinator.js'
import type { ClusterRecord } from '../record.js'
import type { Context } from './context.js'
import { LeaderSilence } from './leader-silence.js'
import { OperatorRecovery } from './operator-recovery.js'
import { holderTrouble, isForeign, recordTrouble } from './record-trouble.js'
import { recordToAskFor } from './record-to-ask-for.js'

/** What a takeover reports to the replica. */
interface TakeoverEvents {
  /** The record names this member, which leads from now on. */
  won(won: VersionedRecord): void
  /** A record was read: roles of lower epochs end. */
  seen(record: ClusterRecord): void
  /** This member refuses messages of lower epochs from now on. */
  promised(): void
}

type Attempt = { readonly token: string | undefined; readonly record: ClusterRecord }

export class Takeover {
  /** What keeps this member from taking part, as a sentence for people. */
  get problem(): string | undefined {
    return this.#recordProblem ?? holderTrouble(this.#known) ?? this.#rejection
  }
  #recordProblem: string | undefined
  /** Why the last attempt to lead was rejected. */
  #rejection: string | undefined
  #known: VersionedRecord | undefined
  #read = false
  #mustRead = true
  #pauseUntilMs = -Infinity
  #readMs = -Infinity
  // Since when the record has had the same token, without a failed read in between.
  #tokenSinceMs: number | undefined
  #attempt: Attempt | undefined
  readonly #silence: LeaderSilence
  readonly #recovery: OperatorRecovery

  constructor(
    private readonly context: Context,
    private readonly events: TakeoverEvents,
  ) {
    this.#silence = new LeaderSilence(context)
    this.#recovery = new OperatorRecovery(context)
  }

  /**
   * Whether this member has read the record since its start. Before that it answers no leader (rule
   * 2).
   */
  get informed(): boolean {
    return this.#read
  }

  get record(): ClusterRecord | undefined {
    return this.#known?.record
  }

  /**
   * Whether this member has heard the leader recently. Other members want to know this (rule 3).
   */
  get hearsLeader(): boolean {
    return this.#silence.hearsLeader
  }

  /**
   * Whether this member may lead at all: if the configuration names a leader, no other member may.
   */
  get mayBeChosen(): boolean {
    const { namedLeader } = this.context.options
    return namedLeader === undefined || namedLeader === this.context.self.member
  }

  /** Whether reads have shown that nobody has renewed the record for its lease time. */
  get isRecordAbandoned(): boolean {
    if (this.#known === undefined || this.#tokenSinceMs === undefined) return false
    const { record, heldBy } = this.#known
    const leaseMs = Math.max(record.leaseDurationMs, heldBy?.leaseMs ?? 0)
    return this.#recordProblem === undefined && this.#readMs - this.#tokenSinceMs >= leaseMs
  }

  leaderHeard(): void {
    this.#rejection = undefined
    // There is a leader, so nobody needs one that may lack entries.
    this.#recovery.end()
    this.#silence.end()
  }

  /**
   * A message of the leader is arriving. It is not complete yet, but shows that the leader is
   * there.
   */
  leaderSends(): void {
    this.#silence.end()
  }

  /** Another in-sync member reports that it hears the leader. */
  othersHeard(): void {
    this.#silence.othersHeard()
  }

  /** The leader that gave up the lead asks this member to take over. */
  invite(): void {
    this.#silence.invite()
    this.#pauseUntilMs = -Infinity
    this.readSoon()
  }

  /**
   * An operator wants this member to lead, even if committed entries are missing here. The member
   * tries until `deadlineMs`.
   */
  recover(deadlineMs: number, complete: boolean): void {
    this.#recovery.want(deadlineMs, complete)
    this.readSoon()
  }

  readSoon(): void {
    this.#mustRead = true
    this.continue()
  }

  /** This member lost or gave up the lead: start over with a new time limit. */
  rest(): void {
    this.#attempt = undefined
    this.#mustRead = true
    this.#tokenSinceMs = undefined
    this.#silence.beginAnew()
  }

  /** Takes the next step. Called when time has passed or something is on disk. */
  continue(): void {
    const { coordinator, facts, nowMs, options } = this.context
    if (coordinator.busy) return
    if (this.#attempt !== undefined) {
      const { epoch, recovery } = this.#attempt.record
      // The attempt is for an operator's recovery that is no longer wanted.
      const isLate = recovery?.epoch === epoch && !this.#recovery.wanted
      if (facts.attempt?.epoch !== epoch || isLate) this.#attempt = undefined
      else if (facts.durable) {
        const { token, record } = this.#attempt
        this.#attempt = { token, record }
        return coordinator.change(this.#asker, token, record)
      } else return
    }
    if (nowMs < this.#pauseUntilMs) return
    const due = nowMs - this.#readMs >= options.times.renewMs || this.#shouldTry(this.#known)
    if (this.#mustRead || due) coordinator.read(this.#asker)
  }

  readFailed(): void {
    this.#tokenSinceMs = undefined
    this.#pause()
  }

  /**
   * Takes the result of a read. `seenEpochThen` is the highest epoch that was known when it began.
   */
  read(found: VersionedRecord | undefined, seenEpochThen: number): void {
    const { nowMs } = this.context
    this.#mustRead = false
    this.#readMs = nowMs
    const { clusterId } = this.context.facts
    this.#recordProblem = recordTrouble(found?.record, clusterId, this.#lowestEpoch(seenEpochThen))
    if (found === undefined || this.#recordProblem !== undefined) this.#pause()
    // No recovery may overwrite the record of another cluster.
    if (isForeign(found?.record, clusterId)) this.#recovery.end()
    if (found === undefined) this.#foundNone()
    else if (this.#recordProblem === undefined || this.#recovery.wanted) this.#found(found)
    this.continue()
  }

  changed(answer: ChangeOutcome): void {
    const attempt = this.#attempt
    this.#attempt = undefined
    const outcome = this.context.options.rules.outcome(answer)
    this.#mustRead = true
    this.#rejection = outcome.outcome === 'failed' ? reasonOf(outcome.cause) : undefined
    // A rejected request would be rejected again: a missing permission, for example, needs a
    // person.
    if (outcome.outcome === 'unknown' || outcome.outcome === 'failed') this.#pause()
    if (outcome.outcome !== 'changed' || attempt === undefined) return this.continue()
    this.#win({ record: attempt.record, token: outcome.token })
  }

  #found(found: VersionedRecord): void {
    const { record, token } = found
    const { facts, nowMs, self, options } = this.context
    if (token !== this.#known?.token || this.#tokenSinceMs === undefined) this.#tokenSinceMs = nowMs
    if (record.epoch > (this.#known?.record.epoch ?? 0)) this.#silence.end()
    this.#known = found
    this.#read = true
    const { attempt } = facts
    // The token has changed, so the open attempt is decided: either it has written this record, or it never will.
    if (attempt !== undefined && options.rules.attemptFailed(attempt.token, token)) {
      const own = options.rules.isOwn(record.leader, self)
      if (own && record.epoch === attempt.epoch) return this.#win(found)
      facts.withdraw()
    }
    this.#recovery.seen(record.epoch)
    this.events.seen(record)
    if (this.#shouldTry(found)) this.#try(found)
  }

  #foundNone(): void {
    const { facts } = this.context
    if (this.#recovery.wanted && facts.clusterId !== undefined) return this.#try(undefined)
    if (!this.#mayCreate || !this.mayBeChosen) return
    this.#read = true
    this.#try(undefined)
  }

  /** Whether it is time to try (rule 3). */
  #shouldTry(found: VersionedRecord | undefined): boolean {
    const { facts, nowMs, options, self } = this.context
    if (!this.mayBeChosen) return false
    if (found === undefined) return this.#mayCreate
    const { record, heldBy } = found
    const unchangedMs = this.#tokenSinceMs === undefined ? 0 : nowMs - this.#tokenSinceMs
    // A holder that is no member sends no heartbeats, so only its lease tells whether it is still
    // there.
    if (heldBy !== undefined && unchangedMs < heldBy.leaseMs) return false
    if (this.#recovery.wanted) return true
    // Only a store of the in-sync set may lead.
    if (!options.rules.mayLead(record, self.storeId)) return false
    // This member follows nobody as long as its own attempt may still succeed.
    if (facts.attempt !== undefined) return true
    // The named leader does not wait for other members, because they do not try.
    if (options.namedLeader !== undefined) return true
    if (heldBy !== undefined) return true
    const { leader } = record
    // A member without room would refuse writes, so it gives others the time to take over first.
    const reluctant = this.#isRoomElsewhere(record)
    if (leader === undefined) return this.#silence.isLongAfterLead(reluctant)
    // An earlier process of this very store no longer leads (rule 12).
    if (leader.storeId === self.storeId) return true
    return this.#silence.isLong(reluctant) || unchangedMs >= options.times.leaseMs
  }

  /** Whether another store of the in-sync set has room for writes while this one has none. */
  #isRoomElsewhere({ inSync }: ClusterRecord): boolean {
    const { shortOfRoom, self } = this.context
    return shortOfRoom.has(self.storeId) && inSync.some(({ storeId }) => !shortOfRoom.has(storeId))
  }

  /** Promises the next epoch. The request itself is sent once the promise is on disk. */
  #try(found: VersionedRecord | undefined): void {
    const { facts } = this.context
    const token = found?.token
    const record = recordToAskFor(this.context, found?.record, {
      unclean: this.#recovery.wanted,
      complete: this.#recovery.complete,
      lost: this.#recordProblem !== undefined,
    })
    facts.promise(record.epoch, token)
    this.#attempt = { token, record }
    this.events.promised()
  }

  /**
   * The lowest epoch that a record may have. For a member that may lead, this includes an epoch
   * that it granted to another store before the configuration named it as the leader.
   */
  #lowestEpoch(seenEpochThen: number): number {
    const { granted } = this.context.facts
    return this.mayBeChosen ? Math.max(seenEpochThen, granted?.epoch ?? 0) : seenEpochThen
  }

  #win(won: VersionedRecord): void {
    this.#rejection = undefined
    // The new record replaces the old one, so what was wrong with that no longer matters.
    this.#recordProblem = undefined
    this.#recovery.end()
    this.#known = won
    this.events.won(won)
  }

  #pause(): void {
    const { nowMs, options } = this.context
    this.#pauseUntilMs = nowMs + options.times.retryMs * (0.5 + options.random())
  }

  /** Whether this member may create the first record. `peersVirgin` says that no peer has ever been in a cluster. */
  get #mayCreate(): boolean {
    const { options, facts, peersVirgin } = this.context
    return options.rules.mayCreate(facts.clusterId, peersVirgin)
  }

  get #asker() {
    return { seenEpoch: this.context.facts.seenEpoch, role: 'follower' } as const
  }
}

function reasonOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause)
}
