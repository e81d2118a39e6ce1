/**
 * One member's part in replication, as a state machine: it takes inputs and returns effects.
 *
 * It does no I/O and uses neither a clock nor promises; a driver does. This class holds what is the same in every role,
 * and passes inputs on to the current role, leader or follower. `Roles` switches between the roles.
 *
 * Members replicate a *journal*, a write-ahead log whose entries have a number (`lsn`) and the *epoch* (term) of their
 * leader. A coordinator such as etcd keeps the *record*, which names the leader and the in-sync members. The *facts*
 * are what a member stores about epochs. Their `fence` is the lowest epoch whose messages it accepts.
 *
 * `takeover` is the part that reads the record and tries to become the leader. The leader's `membership` changes the
 * record. The `applier` writes committed entries to the store, and `install` replaces the store with a snapshot. Each
 * `continue` lets a part do whatever has become possible.
 */
import { unreachable } from '@goethe/core/internal/basics'
import { CaughtUp } from './caught-up.js'
import { type Context, contextOf } from './context.js'
import type { Effect } from './effect.js'
import { FollowerConfirmations } from './follower-confirmations.js'
import type { Follower } from './follower.js'
import { Grants } from './grants.js'
import type { Input } from './input.js'
import type { Leader } from './leader.js'
import type { FromLeader, PeerMessage } from './messages.js'
import type { JournalPosition } from './position.js'
import { isForeign, recordTrouble, rivalTrouble } from './record-trouble.js'
import type { ReplicaOptions, RestoredState } from './options.js'
import { Roles } from './roles.js'
import { SnapshotInstall } from './snapshot-install.js'
import { type ReplicaStatus, statusOf } from './status.js'

export class Replica {
  readonly #context: Context
  readonly #roles: Roles
  readonly #install: SnapshotInstall
  readonly #caughtUp: CaughtUp
  readonly #grants: Grants
  readonly #confirmations: FollowerConfirmations
  #effects: Effect[] = []

  constructor(options: ReplicaOptions, restored: RestoredState) {
    const emit = (effect: Effect) => void this.#effects.push(effect)
    const halt = (reason: string, reopen = false) => this.#roles.halt(reason, reopen)
    const context = contextOf(options, restored, { emit, halt })
    this.#context = context
    this.#install = new SnapshotInstall(context)
    this.#caughtUp = new CaughtUp(options.times)
    this.#grants = new Grants(context, () => this.#roles.refuseLower())
    this.#confirmations = new FollowerConfirmations(context, () => this.#roles.notLeader())
    this.#roles = new Roles(context)
  }

  /**
   * Handles an input, and returns the effects that the driver has to carry out in this order. This
   * is the only way to change the replica.
   */
  step(input: Input): readonly Effect[] {
    if (this.#roles.halted === undefined) {
      this.#step(input)
      this.#confirmations.continue(this.#roles.follower)
    }
    const effects = this.#effects
    this.#effects = []
    return effects
  }

  /** The current state, for people and monitoring. */
  get status(): ReplicaStatus {
    const { takeover, leader, follower, halted, mayRecover } = this.#roles
    const status = statusOf(this.#context, takeover, leader, follower, halted)
    return Object.assign(status, { caughtUp: this.#caughtUp.value, mayRecover })
  }

  /** True if nobody has renewed the record for its lease time. */
  get isRecordAbandoned(): boolean {
    return this.#roles.takeover.isRecordAbandoned
  }

  #step(input: Input): void {
    const { journal, facts, applier } = this.#context
    switch (input.type) {
      case 'tick':
        return this.#tick(input.nowMs)
      case 'message':
        return this.#receive(input.message)
      // These two report progress of a large message, so that neither end takes the other for silent.
      case 'peer-sends':
        if (this.#roles.follower?.isUnder(input.peer) === true) this.#roles.takeover.leaderSends()
        return
      case 'peer-receives':
        return this.#roles.leader?.peerReceives(input.peer)
      case 'journal-written':
        journal.written(input.ticket)
        applier.continue()
        this.#roles.leader?.commit()
        return this.#roles.follower?.acknowledge()
      case 'facts-persisted':
        facts.persisted(input.ticket)
        this.#grants.continue()
        this.#roles.follower?.continue()
        return this.#roles.takeover.continue()
      case 'storage-failed':
        // `true` says that opening the files again may help.
        return this.#roles.halt(input.reason, true)
      case 'applied':
        applier.applied(input.lsn, input.flushedLsn)
        // A snapshot is needless once the store has applied all that it has.
        if (this.#install.continue() === 'needless') this.#roles.follower?.snapshotFailed()
        this.#roles.leader?.applied()
        return this.#roles.follower?.continue()
      case 'release-journal':
        return this.#release(input.lsn)
      // The bucket still needs the entries after this one.
      case 'keep-journal':
        if (this.#roles.leader !== undefined) this.#roles.leader.keptAfterLsn = input.afterLsn
        return
      case 'shipped':
        return this.#roles.leader?.shipped(input)
      case 'snapshot-fetched':
        return this.#snapshotFetched(input)
      case 'snapshot-failed':
        return this.#roles.follower?.snapshotFailed()
      case 'snapshot-installed':
        return this.#snapshotInstalled(input)
      case 'record-read':
      case 'record-changed':
        return this.#coordinatorAnswered(input)
      case 'record-may-have-changed':
        return this.#readSoon()
      case 'peers':
        this.#context.peers = input.members
        this.#context.peersVirgin = input.allVirgin
        return
      case 'short-of-room':
        this.#context.shortOfRoom = new Set(input.storeIds)
        return this.#roles.leader?.membership.coordinate()
      case 'readers':
        this.#context.canRead = input.canRead
        return this.#roles.leader?.membership.coordinate()
      case 'leader-heard':
        if (input.epoch >= facts.seenEpoch) this.#roles.takeover.othersHeard()
        return
      case 'propose':
        if (this.#roles.leader !== undefined) return this.#roles.leader.propose(input)
        return this.#context.emit({
          type: 'reject',
          proposal: input.proposal,
          refusal: this.#roles.notLeader(),
        })
      case 'confirm':
        return this.#confirm(input.confirmation)
      case 'hand-over':
        return this.#roles.leader?.membership.handOver({ to: input.to })
      case 'stop':
        return this.#roles.stop()
      case 'remove-member':
        return this.#roles.leader?.membership.remove(input.member, input.storeId)
      case 'admit-member':
        return this.#roles.leader?.membership.admit(input.member)
      case 'set-min-in-sync':
        return this.#roles.leader?.membership.setMinInSync(input.minInSync)
      case 'epoch-known':
        return facts.clusterId === undefined
          ? undefined
          : this.#roles.learn(input.epoch, facts.clusterId)
      case 'grant':
        return this.#grants.ask(input)
      case 'recover':
        return this.#roles.recover(input.deadlineMs)
      default:
        unreachable(input)
    }
  }

  #tick(clockMs: number): void {
    const context = this.#context
    const passedMs = clockMs - (context.clockMs ?? clockMs)
    context.clockMs = clockMs
    // One tick counts only so much. After a pause of the process, waiting messages then come before the timeouts.
    context.nowMs += Math.max(0, Math.min(passedMs, context.options.times.tickMsMax))
    this.#observe()
    if (this.#roles.leader !== undefined) return this.#roles.leader.tick()
    this.#roles.follower?.continue()
    if (this.#roles.stopping)
      return this.#roles.follower === undefined ? undefined : this.#roles.leave()
    if (!this.#install.active) this.#roles.takeover.continue()
  }

  /** Updates the measurement of how far the store is behind the committed entries. */
  #observe(): void {
    const { applier, nowMs, self } = this.#context
    if (this.#roles.leader?.leading === true) return this.#caughtUp.leads()
    const set = (this.#roles.leader?.set.record ?? this.#roles.takeover.record)?.inSync ?? []
    this.#caughtUp.observe({
      nowMs,
      inSync: set.some(({ storeId }) => storeId === self.storeId),
      commitLsn: this.#roles.follower?.heardCommitLsn,
      appliedLsn: applier.appliedLsn,
    })
  }

  #receive(message: PeerMessage): void {
    const { facts, self } = this.#context
    const { from, clusterId, epoch, toStoreId, body } = message
    if (clusterId !== (facts.clusterId ?? clusterId) || from.storeId === self.storeId) return
    if (toStoreId !== undefined && toStoreId !== self.storeId) return
    switch (body.type) {
      case 'reconcile':
      case 'catching-up':
      case 'acknowledge':
      case 'leave':
      case 'confirm':
        if (this.#roles.leader?.epoch === epoch) this.#roles.leader.receive(from, body)
        return
      case 'refuse':
        return this.#roles.learn(epoch, clusterId)
      case 'heartbeat':
      case 'append':
      case 'reconciled':
      case 'reconcile-again':
      case 'take-over':
      case 'left':
      case 'confirmed':
        return this.#receiveFromLeader(message, body)
      default:
        unreachable(body)
    }
  }

  #receiveFromLeader({ from, clusterId, epoch }: PeerMessage, body: FromLeader): void {
    const { facts, options } = this.#context
    // A member answers no leader until it has read the record since its start.
    if (!this.#roles.takeover.informed && !options.rules.answersUninformed()) return
    if (this.#install.active) {
      if (epoch === this.#roles.follower?.epoch) this.#roles.follower.stillInstalling()
      return
    }
    // A store that asks again for an epoch that this member granted to it does not get that epoch
    // in a refusal: it would take the epoch for another store's.
    const known = facts.granted?.storeId === from.storeId ? facts.seenEpoch : facts.othersEpoch
    if (epoch < known && facts.durable) {
      return this.#context.send(from.member, known, { type: 'refuse' })
    }
    if (epoch < facts.fence) return
    this.#roles.see(epoch, clusterId)
    if (this.#roles.leader !== undefined) return
    const follower = this.#roles.follow(epoch, from)
    this.#roles.takeover.leaderHeard()
    this.#follow(follower, body)
  }

  #follow(follower: Follower, body: FromLeader): void {
    switch (body.type) {
      case 'heartbeat':
        return follower.heartbeat(body)
      case 'append':
        return follower.append(body)
      case 'reconciled':
        return follower.reconciled(body, this.#roles.takeover.record?.recovery)
      case 'reconcile-again':
        return follower.reconcileAgain()
      case 'take-over':
        return this.#roles.stopping ? undefined : this.#roles.takeover.invite()
      case 'confirmed':
        return this.#confirmations.answered(body)
      case 'left':
        if (this.#roles.stopping) this.#context.emit({ type: 'stopped' })
    }
  }

  #coordinatorAnswered(input: Extract<Input, { type: 'record-read' | 'record-changed' }>): void {
    const asker = this.#context.coordinator.answered(input)
    if (asker === undefined) return
    const role = this.#roles.leader === undefined ? 'follower' : 'leader'
    // The request was made in another role or epoch, so nobody needs its answer any more.
    const moved = asker.seenEpoch !== this.#context.facts.seenEpoch
    const stale =
      asker.role !== role || (moved && (role === 'leader' || input.type === 'record-changed'))
    if (stale) return this.#readSoon()
    if (this.#roles.leader !== undefined) this.#leaderAnswered(this.#roles.leader, input)
    else if (input.type === 'record-changed') this.#roles.takeover.changed(input.outcome)
    else if (input.result.type === 'failed') this.#roles.takeover.readFailed()
    else if (!this.#install.active) this.#roles.takeover.read(input.result.found, asker.seenEpoch)
  }

  #leaderAnswered(
    leader: Leader,
    input: Extract<Input, { type: 'record-read' | 'record-changed' }>,
  ): void {
    if (input.type === 'record-changed') leader.membership.changed(input.outcome)
    else if (input.result.type === 'failed') leader.membership.readFailed()
    else {
      const { found } = input.result
      const { clusterId } = this.#context.facts
      // This tells why the leader must not act on the record at all. A foreign one belongs to another cluster.
      const trouble = recordTrouble(found?.record, clusterId, leader.epoch)
      if (found === undefined || trouble !== undefined) {
        leader.membership.recordIsUnfit(trouble!, isForeign(found?.record, clusterId))
      } else if (leader.stillLeads(found.record)) leader.membership.read(found)
      else {
        // If the record names another leader of the same epoch, this one can neither go on nor give way.
        const conflict = rivalTrouble(found.record, leader.epoch)
        if (conflict !== undefined) return this.#roles.halt(conflict, false)
        this.#roles.see(found.record.epoch, found.record.clusterId)
        if (this.#roles.leader !== undefined) this.#roles.release()
        return
      }
    }
    // The leader has given up the lead in the record. `release` tells the most advanced follower to take over.
    if (leader.set.record.leader === undefined) return this.#roles.release()
    leader.commit()
    leader.membership.coordinate()
  }

  /**
   * A follower asks its leader. If it is far behind or hears no leader, the client has to ask
   * elsewhere.
   */
  #confirm(confirmation: number): void {
    if (this.#roles.leader !== undefined) return this.#roles.leader.confirm(confirmation)
    const follower = this.#roles.follower
    const isFarBehind = this.#install.active || follower?.wantsSnapshot === true
    if (follower !== undefined && this.#roles.takeover.hearsLeader && !isFarBehind) {
      return this.#confirmations.ask(confirmation, follower)
    }
    this.#context.emit({ type: 'unconfirmed', confirmation, refusal: this.#roles.notLeader() })
  }

  /**
   * Applied entries are committed, so each in-sync member has them, and needs none from this journal. Other
   * members can take a snapshot.
   */
  #release(wantedLsn: number): void {
    const { applier, journal, options, emit } = this.#context
    const lsn = Math.min(wantedLsn, options.rules.trimLsn([applier.flushedLsn]))
    if (this.#install.active || lsn <= journal.history.base.lsn) return
    if (this.#roles.leader !== undefined) return this.#roles.leader.trimOwn(lsn)
    journal.trim(lsn)
    emit({ type: 'trim-journal', lsn })
  }

  #snapshotFetched(snapshot: JournalPosition): void {
    if (!this.#roles.follower?.wantsSnapshot || this.#install.active) return
    if (this.#install.begin(snapshot) === 'needless') this.#roles.follower.snapshotFailed()
  }

  #snapshotInstalled(snapshot: JournalPosition): void {
    this.#install.done(snapshot)
    this.#roles.followAnew()
    this.#roles.follower?.continue()
  }

  #readSoon(): void {
    if (this.#roles.leader !== undefined) this.#roles.leader.membership.readSoon()
    else if (!this.#install.active && !this.#roles.stopping) this.#roles.takeover.readSoon()
  }
}
