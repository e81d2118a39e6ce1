/**
 * A member that leads, for one *epoch*, which is a numbered term of leadership.
 *
 * It appends an empty entry, the *mark* of its epoch, to the journal, which is the replicated write-ahead log (rule 8).
 * It sends entries to all followers, and commits what the whole *in-sync set* holds (rule 4). These are the stores that
 * have every committed entry. It maintains that set in the *record*, which a coordinator such as etcd keeps (rules 5
 * and 6). An `lsn` is the number of an entry. The rules are in docs/internals/replication.md.
 *
 * A follower first *reconciles*: it reports the end of its journal, and learns whether to go on, to truncate or to take
 * a snapshot. A *proposal* is a write of a client. A *confirmation* proves for a linearizable read that this member
 * still leads: heartbeats carry a rising number, which all needed followers must repeat. `set.needed` has the stores
 * that a commit waits for, also those of a change of the record whose outcome is open. `membership.coordinate()` sends
 * the next such change, if one is due.
 */
import { assert } from '@goethe/core/internal/basics'
import type { VersionedRecord } from '../coordinator/coordinator.js'
import type { ClusterRecord } from '../record.js'
import { type Context, envelope } from './context.js'
import type { Refusal } from './effect.js'
import { FollowerProgress } from './follower-progress.js'
import { DeferredProposals } from './deferred-proposals.js'
import { InSyncSet } from './in-sync-set.js'
import type { Input } from './input.js'
import type { Acknowledge, FromFollower, FromLeader, Reconcile, Sender } from './messages.js'
import { Membership } from './membership.js'
import { Proposals } from './proposals.js'
import { type Asker, Confirmations } from './confirmations.js'
import { AgedEntries } from './aged-entries.js'
import { keptMsDefault } from './options.js'

export class Leader {
  readonly set: InSyncSet
  readonly markLsn: number
  readonly followers = new Map<string, FollowerProgress>()
  readonly membership: Membership
  /** A checkpoint for the bucket needs the entries after this one. */
  keptAfterLsn: number | undefined
  readonly #proposals: Proposals
  readonly #deferred: DeferredProposals
  readonly #confirmations: Confirmations
  #leading = false
  #heartbeatMs = -Infinity
  #announcedLsn = 0
  /**
   * The in-sync set at the start of this lead, and the last entry known to be committed then: each
   * of these stores must have that entry.
   */
  readonly #initialSet: { readonly storeIds: ReadonlySet<string>; readonly lsn: number }
  readonly #aged = new AgedEntries()
  #trimLsn = 0

  constructor(
    private readonly context: Context,
    readonly epoch: number,
    { record, token }: VersionedRecord,
  ) {
    this.set = new InSyncSet(record, token, context.options.rules)
    this.#initialSet = {
      storeIds: new Set(record.inSync.map(({ storeId }) => storeId)),
      lsn: context.applier.commitLsn,
    }
    this.membership = new Membership(context, this)
    this.#proposals = new Proposals(context)
    this.#deferred = new DeferredProposals(context)
    this.#confirmations = new Confirmations(context, (to, body) => this.send(to, body))
    this.markLsn = this.#append(undefined, 0)
    this.#heartbeats()
  }

  /** Whether this member has applied its epoch's mark, so that it takes proposals. */
  get leading(): boolean {
    return this.#leading
  }

  tick(): void {
    const { nowMs, options } = this.context
    if (nowMs - this.#heartbeatMs >= options.times.heartbeatMs) this.#heartbeats()
    for (const follower of this.followers.values()) this.#sendEntries(follower)
    // A leader without followers gets no acknowledgements.
    this.#trim()
    this.membership.tick()
    const reason = this.membership.whyNotWritable()
    if (reason !== undefined && this.membership.handsOverLong) {
      this.#deferred.refuse({ code: 'UNAVAILABLE', reason })
    }
    // The set may have shrunk since the last answer, so that no answer is missing any more.
    this.#answerConfirmations()
    this.#confirmations.expire(reason ?? 'the others have not confirmed who leads')
  }

  propose({ proposal, payload, bytes }: Extract<Input, { type: 'propose' }>): void {
    const reason = this.membership.whyNotWritable()
    if (reason !== undefined) {
      const { handingOver, handsOverLong } = this.membership
      // During a short handover, the proposal waits. It is then refused in a way that sends its client to the next
      // leader.
      const soon = handingOver && !handsOverLong && this.#leading
      if (soon && this.#deferred.add(proposal, bytes)) return
      const refusal: Refusal = { code: 'UNAVAILABLE', reason }
      return this.context.emit({ type: 'reject', proposal, refusal })
    }
    const lsn = this.#append(payload, bytes)
    this.#proposals.add(proposal, lsn, bytes)
    for (const follower of this.followers.values()) this.#sendEntries(follower)
  }

  confirm(confirmation: number): void {
    if (!this.#leading) {
      const refusal: Refusal = { code: 'UNAVAILABLE', reason: this.membership.whyNotWritable()! }
      return this.context.emit({ type: 'unconfirmed', confirmation, refusal })
    }
    this.#confirm({ confirmation })
  }

  receive(sender: Sender, body: FromFollower): void {
    const { nowMs } = this.context
    if (this.membership.isOut(sender.storeId)) {
      this.followers.delete(sender.storeId)
      if (body.type === 'leave') this.send(sender, { type: 'left' })
      return
    }
    if (body.type === 'confirm') {
      // Without an answer the follower asks again.
      if (this.#leading) this.#confirm({ to: sender, request: body.request })
      return
    }
    const follower = this.followers.get(sender.storeId) ?? new FollowerProgress(sender, nowMs)
    this.followers.set(sender.storeId, follower)
    follower.heard(sender, nowMs)
    if (body.type === 'reconcile') this.#reconcile(follower, body)
    else if (body.type === 'acknowledge') this.#acknowledged(follower, body)
    else if (body.type === 'leave') {
      follower.leaving = true
      this.membership.coordinate()
    }
  }

  /** Data that was sent to a follower takes long to arrive, and more of it has arrived. */
  peerReceives(peer: Sender): void {
    const { nowMs, options } = this.context
    this.followers.get(peer.storeId)?.receives(peer, nowMs, options.times.replicaTimeoutMs)
  }

  shipped(input: Extract<Input, { type: 'shipped' }>): void {
    const follower = this.followers.get(input.storeId)
    if (follower === undefined) return
    follower.shipped(input.fromLsn, input.toLsn, input.bytes, this.context.nowMs)
    this.#sendEntries(follower)
  }

  /**
   * Commits what all needed stores hold. Called after progress of the own journal, of a follower,
   * or of a change of the in-sync set.
   */
  commit(): void {
    const { journal, applier, options, self } = this.context
    // Nothing commits while the stored record may have fewer in-sync stores than the cluster requires.
    if (!this.set.large) return
    const followerLsns = this.set.needed
      .filter(({ storeId }) => storeId !== self.storeId)
      .map(({ storeId }) => this.followers.get(storeId)?.heldLsn ?? 0)
    const lsn = options.rules.committedLsn(journal.durableLsn, followerLsns)
    applier.commit(lsn)
  }

  /** The store has applied more entries. Only now are their proposals acknowledged. */
  applied(): void {
    const { applier, options } = this.context
    this.#proposals.applied(applier.appliedLsn)
    this.#confirmations.applied()
    this.#announceCommit()
    if (!this.#leading && options.rules.leads(applier.appliedLsn, this.markLsn)) {
      this.#leading = true
      this.context.emit({ type: 'lead', epoch: this.epoch })
    }
    this.membership.coordinate()
  }

  /**
   * Refuses the proposals that waited for the next leader, because this member continues to lead.
   */
  refuseQueued(reason: string): void {
    this.#deferred.refuse({ code: 'UNAVAILABLE', reason })
  }

  /** The lead is lost: everything that is pending fails before anything else happens (rule 11). */
  end(): void {
    this.#proposals.end()
    this.#deferred.refuse({ code: 'NOT_LEADER' })
    this.#confirmations.end()
    this.context.emit({ type: 'follow' })
  }

  send(to: Sender, body: FromLeader): void {
    this.context.send(to.member, this.epoch, body, to.storeId)
  }

  #append(payload: unknown, bytes: number): number {
    const { journal, emit } = this.context
    const lsn = journal.last.lsn + 1
    const entry = { lsn, epoch: this.epoch, payload, bytes }
    emit({ type: 'append-journal', ticket: journal.append([entry]), entries: [entry] })
    return lsn
  }

  #reconcile(follower: FollowerProgress, { request, lastLsn, lastEpoch }: Reconcile): void {
    const { journal, options } = this.context
    const last = { lsn: lastLsn, epoch: lastEpoch }
    const { storeIds, lsn } = this.#initialSet
    const dueLsn = storeIds.has(follower.sender.storeId) ? lsn : 0
    // `presents` is true if the follower's disk has lost entries, which may cost it its place in the in-sync set.
    if (follower.presents(lastLsn, dueLsn, options.rules)) this.membership.coordinate()
    const answer = options.rules.reconcile(journal.history, last)
    this.send(follower.sender, { type: 'reconciled', request, answer })
    if (answer.type === 'snapshot') {
      follower.nextLsn = undefined
      // Each attempt takes a new snapshot, so one that fails again and again holds no old entries.
      follower.snapshotLsn = this.context.applier.appliedLsn
    }
    if (answer.type !== 'settled') return
    follower.settled(lastLsn)
    this.#sendEntries(follower)
  }

  #acknowledged(follower: FollowerProgress, ack: Acknowledge): void {
    const { applier, journal, nowMs, options } = this.context
    // An earlier process of this store may have sent this before the disk lost entries.
    if (!follower.isPresent) return this.send(follower.sender, { type: 'reconcile-again' })
    follower.acknowledged(ack, journal.last.lsn, nowMs, options.times.heartbeatMs * 2)
    const { heldLsn } = follower
    if (options.rules.mayJoin(heldLsn, applier.commitLsn, this.markLsn)) follower.lacking = false
    if (follower.nextLsn === undefined) this.send(follower.sender, { type: 'reconcile-again' })
    this.#sendEntries(follower)
    this.commit()
    this.#trim()
    this.#answerConfirmations()
    this.membership.coordinate()
  }

  /** Sends a follower the entries that it lacks, within the limit of bytes in flight. */
  #sendEntries(follower: FollowerProgress): void {
    const { journal, applier, options } = this.context
    const { nextLsn, shippingLsn, inFlightBytes, sender } = follower
    const { inFlightBytesMax, messageBytesMax } = options.limits
    if (nextLsn === undefined || nextLsn > journal.last.lsn || shippingLsn !== undefined) return
    if (inFlightBytes >= inFlightBytesMax) return
    const previousLsn = nextLsn - 1
    if (previousLsn < journal.history.base.lsn) {
      // The next entry was trimmed. The follower has to send `reconcile` again, and the answer will
      // tell it to take a snapshot.
      follower.nextLsn = undefined
      return this.send(sender, { type: 'reconcile-again' })
    }
    follower.shippingLsn = nextLsn
    this.context.emit({
      type: 'ship',
      to: sender.member,
      storeId: sender.storeId,
      fromLsn: nextLsn,
      bytesMax: Math.min(inFlightBytesMax - inFlightBytes, messageBytesMax),
      message: { toStoreId: sender.storeId, ...envelope(this.context, this.epoch) },
      header: {
        type: 'append',
        previousLsn,
        previousEpoch: journal.history.epochAt(previousLsn),
        commitLsn: applier.commitLsn,
      },
    })
  }

  #heartbeats(): void {
    this.#heartbeatMs = this.context.nowMs
    for (const member of this.membership.members()) this.#heartbeat(member)
  }

  #heartbeat(member: string): void {
    this.context.send(member, this.epoch, {
      type: 'heartbeat',
      commitLsn: this.context.applier.commitLsn,
      trimLsn: this.#trimLsn,
      confirm: this.#confirmations.latest,
    })
  }

  /**
   * Sends the new commit lsn in a heartbeat to followers to whom no entries are on their way, which
   * would carry it too.
   *
   * This happens only after the own store has applied the entries: clients wait for that store
   * alone, and their next appends often carry the commit lsn to the followers before.
   */
  #announceCommit(): void {
    const { journal, applier } = this.context
    const { lsn } = journal.last
    if (applier.commitLsn === this.#announcedLsn) return
    this.#announcedLsn = applier.commitLsn
    for (const { nextLsn, shippingLsn, sender } of this.followers.values()) {
      if (nextLsn !== undefined && nextLsn > lsn && shippingLsn === undefined) {
        this.#heartbeat(sender.member)
      }
    }
  }

  /**
   * Trims what all needed stores have flushed, but spares the latest entries for members that may come back. The spare
   * ones are limited in number, bytes and age.
   */
  #trim(): void {
    const { applier, journal, options, self } = this.context
    const flushed = this.set.needed.map(({ storeId }) =>
      storeId === self.storeId
        ? applier.flushedLsn
        : (this.followers.get(storeId)?.flushedLsn ?? 0),
    )
    const allowedLsn = options.rules.trimLsn(flushed)
    const { entriesKept, bytesKept } = options.limits
    const { keptMs = keptMsDefault } = options.times
    const agedLsn = this.#aged.lsnAt(this.context.nowMs, journal.last.lsn, keptMs)
    const spareLsn = Math.max(this.#lsnBeforeLast(entriesKept, bytesKept), agedLsn)
    this.#trimLsn = Math.max(this.#trimLsn, Math.min(allowedLsn, spareLsn))
    this.trimOwn(this.#trimLsn)
  }

  /** Trims this journal, but keeps what followers need to catch up, within limits, and what is being sent. */
  trimOwn(upToLsn: number): void {
    const { journal, options } = this.context
    const { entriesKeptMax, bytesKeptMax } = options.limits
    const wanted = Math.min(...[...this.followers.values()].map((each) => this.#keepAfter(each)))
    const kept = Math.max(
      Math.min(wanted, this.keptAfterLsn ?? Infinity),
      this.#lsnBeforeLast(entriesKeptMax, bytesKeptMax),
    )
    const shipping = [...this.followers.values()].map(({ shippingLsn = Infinity }) => shippingLsn)
    const lsn = Math.min(upToLsn, kept, ...shipping.map((fromLsn) => fromLsn - 1))
    if (lsn <= journal.history.base.lsn) return
    journal.trim(lsn)
    this.context.emit({ type: 'trim-journal', lsn })
  }

  /** The entry after which the journal has at most so many entries and bytes. */
  #lsnBeforeLast(entries: number, bytes: number): number {
    const { journal } = this.context
    return Math.max(journal.last.lsn - entries, journal.sizes.behind(bytes))
  }

  #keepAfter({ keepAfterLsn, lastHeardMs }: FollowerProgress): number {
    const { nowMs, options } = this.context
    const gone = nowMs - lastHeardMs >= options.times.replicaTimeoutMs
    return gone ? Infinity : (keepAfterLsn ?? Infinity)
  }

  #confirm(asker: Asker): void {
    this.#confirmations.ask(asker)
    this.#heartbeats()
    this.#answerConfirmations()
  }

  #answerConfirmations(): void {
    const { self, options } = this.context
    const answers = this.set.needed
      .filter(({ storeId }) => storeId !== self.storeId)
      .map(({ storeId }) => this.followers.get(storeId)?.confirm ?? 0)
    this.#confirmations.answered(options.rules.confirmed(answers))
  }

  /** Whether this member still leads according to a record that it has just read. */
  stillLeads({ epoch, leader }: ClusterRecord): boolean {
    assert(
      epoch >= this.epoch,
      `the record of epoch ${epoch} is older than the lead of ${this.epoch}`,
    )
    const { options, self } = this.context
    return epoch === this.epoch && options.rules.isOwn(leader, self)
  }
}
