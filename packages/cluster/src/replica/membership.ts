/**
 * The leader's changes of the *record*, which a coordinator such as etcd keeps. The record names the leader and the
 * *in-sync set*, the stores (members' disks) that have every committed entry. The leader shrinks and grows that set,
 * renews the record like a lease, and releases it in a handover.
 *
 * After each event, `coordinate` works out the record that is wanted now, and requests it by compare-and-set. An `lsn`
 * is the number of an entry. See rules 3, 5, 6 and 7 in docs/internals/replication.md.
 */
import type { ChangeOutcome, VersionedRecord } from '../coordinator/coordinator.js'
import type { ClusterRecord, MemberStore } from '../record.js'
import type { Context } from './context.js'
import { CopiesWanted } from './copies-wanted.js'
import type { FollowerProgress } from './follower-progress.js'
import { lossesOf } from './losses.js'
import { recordIsDisplaced } from './record-trouble.js'
import { Removals } from './removals.js'
import type { InSyncSet } from './in-sync-set.js'
import type { FromLeader, Sender } from './messages.js'

/** What the membership uses of its leader. */
interface Lead {
  readonly epoch: number
  /** The entry with which the leader has marked its epoch. The leader is `leading` once it has applied that entry. */
  readonly markLsn: number
  readonly leading: boolean
  /**
   * It has the last known `record`. It is `uncertain` while the stored one may differ, and `displaced` if somebody has
   * replaced it, so that the leader must write it again. `needed` are the stores that a commit waits for.
   */
  readonly set: InSyncSet
  /** By store. `heldLsn` is the last entry on its disk. `nextLsn` is undefined until both journals agree. */
  readonly followers: Map<string, FollowerProgress>
  send(to: Sender, body: FromLeader): void
  refuseQueued(reason: string): void
}

export class Membership {
  readonly #startedMs: number
  readonly #removals: Removals
  /** An operator's request for another `minInSync`. Here and in `#removals`, `missing` is what the record lacks. */
  readonly #copies: CopiesWanted
  #mustRead = false
  #pauseUntilMs = -Infinity
  #changedMs: number
  #handingOverSinceMs: number | undefined
  /** The member that an operator has chosen to lead next. */
  #chosen: string | undefined
  #stopping = false
  #problem: string | undefined
  #isForeign = false

  constructor(
    private readonly context: Context,
    private readonly leader: Lead,
  ) {
    this.#removals = new Removals(leader.set, context.options.rules)
    this.#copies = new CopiesWanted(leader.set, context.options.rules)
    this.#startedMs = context.nowMs
    this.#changedMs = context.nowMs
  }

  get handingOver(): boolean {
    return this.#handingOverSinceMs !== undefined
  }

  /** Whether the handover takes too long, for example because the coordinator does not answer. */
  get handsOverLong(): boolean {
    const { nowMs, options } = this.context
    return nowMs - (this.#handingOverSinceMs ?? nowMs) >= 2 * options.times.replicaTimeoutMs
  }

  /** The members that get heartbeats: all discovered ones, and those in the in-sync set. */
  members(): Set<string> {
    const { peers, self } = this.context
    const members = new Set(peers)
    for (const { member } of this.leader.set.needed) members.add(member)
    members.delete(self.member)
    return members
  }

  tick(): void {
    if (this.context.nowMs - this.#changedMs >= this.context.options.times.renewMs) {
      this.#mustRead ||= this.leader.set.uncertain
    }
    this.coordinate()
  }

  /**
   * Gives the lead to the member `to`, or by default to the most advanced one. With `stopping` this
   * member also leaves the in-sync set, if the set may shrink.
   */
  handOver({ to, stopping = false }: { to?: string | undefined; stopping?: boolean } = {}): void {
    this.#stopping ||= stopping
    this.#chosen = to
    this.#handingOverSinceMs ??= this.context.nowMs
    this.coordinate()
  }

  /** Whether an operator removed a store, and commits no longer wait for it. */
  isOut(storeId: string): boolean {
    const needed = this.leader.set.needed.some((store) => store.storeId === storeId)
    return !needed && this.#removals.has(storeId)
  }

  /** Removes the known stores of this member, and `storeId` if it is given. */
  remove(member: string, storeId?: string): void {
    const { set, followers } = this.leader
    const senders = [...followers.values()].map(({ sender }) => sender)
    const known = [...set.needed, ...senders].filter((store) => store.member === member)
    this.#removals.add(storeId === undefined ? known : [...known, { member, storeId }])
    this.coordinate()
  }

  /** Admits the stores again that were removed under this name. */
  admit(member: string): void {
    this.#removals.admit(member)
    this.coordinate()
  }

  /** Requests that at least this many stores are in sync from now on. */
  setMinInSync(minInSync: number): void {
    this.#copies.want(minInSync)
    this.coordinate()
  }

  /** Reads the record soon: a watch reports that somebody else may have changed it. */
  readSoon(): void {
    this.#mustRead = true
    this.coordinate()
  }

  /** Sends the next request to the coordinator, if one is needed. */
  coordinate(): void {
    const { coordinator, nowMs } = this.context
    this.#answerLeavers()
    this.#handOverIfRemoved()
    this.#handOverIfFull()
    this.#cancelLateHandover()
    if (coordinator.busy || nowMs < this.#pauseUntilMs) return
    if (this.#mustRead) return coordinator.read(this.#asker)
    const { set } = this.leader
    const record = this.#wanted(set.record)
    if (record === undefined) return
    // From here on a commit needs both the old set and the new one.
    set.attempt(record)
    coordinator.change(this.#asker, set.token, record)
  }

  changed(answer: ChangeOutcome): void {
    const { set } = this.leader
    const { nowMs, options } = this.context
    const outcome = options.rules.outcome(answer)
    if (outcome.outcome === 'changed') {
      set.changed(outcome.token)
      this.#changedMs = nowMs
    } else {
      if (outcome.outcome === 'refused') set.refused()
      else this.#pause()
      this.#mustRead = true
    }
  }

  /** Takes a record that was read. The caller has checked that it still names this leader. */
  read({ record, token }: VersionedRecord): void {
    this.#mustRead = false
    this.#problem = undefined
    if (token !== this.leader.set.token) this.#changedMs = this.context.nowMs
    this.leader.set.read(record, token)
  }

  /**
   * Somebody deleted the record, or replaced it with an older one or with that of another cluster.
   * No member that knows of this leader takes over because of that. So this leader continues with
   * the set that it knows, until the record is back or an operator makes it lead anew.
   */
  recordIsUnfit(problem: string, isForeign: boolean): void {
    this.#problem = problem
    this.#isForeign = isForeign
    this.#pause()
  }

  /** Whether an operator may make this member lead anew, because its record was lost. */
  get mayBeginAnew(): boolean {
    return this.#problem !== undefined && !this.#isForeign
  }

  /** Describes in a sentence what is wrong with the record, or with a store that lost entries. */
  get problem(): string | undefined {
    const displaced = this.leader.set.displaced ? recordIsDisplaced : undefined
    return this.#problem ?? displaced ?? lossesOf(this.#followers, ({ lacking }) => lacking)
  }

  /**
   * Names in a sentence the stores that lost entries in this epoch, even if they have them again.
   */
  get losses(): string | undefined {
    return lossesOf(this.#followers, () => true)
  }

  get #followers(): readonly FollowerProgress[] {
    return [...this.leader.followers.values()]
  }

  readFailed(): void {
    this.#pause()
  }

  /**
   * The follower that should lead next: the one that an operator chose, or the most advanced of
   * those that hold everything and have room for writes. Only a leader that stops hands over to a
   * member without room, because nobody would lead otherwise.
   */
  successor(): FollowerProgress | undefined {
    const { options, shortOfRoom } = this.context
    if (options.namedLeader !== undefined) return undefined
    const candidates = this.#candidates
    const withRoom = candidates.filter(({ sender: { storeId } }) => !shortOfRoom.has(storeId))
    const chosen = withRoom.find(({ sender: { member } }) => member === this.#chosen)
    if (chosen !== undefined) return chosen
    if (this.#stopping) return withRoom[0] ?? candidates[0]
    return this.#chosen === undefined ? withRoom[0] : undefined
  }

  /** The followers that could lead at once, the most advanced first. */
  get #candidates(): readonly FollowerProgress[] {
    const { journal, options, nowMs } = this.context
    return [...this.leader.followers.values()]
      .filter(({ sender: { storeId } }) => this.leader.set.has(storeId))
      .filter(({ sender: { storeId } }) => !this.#removals.has(storeId))
      .filter(({ sender }) => !this.#cannotRead(sender))
      .filter(({ heldLsn, leaving }) => heldLsn >= journal.last.lsn && !leaving)
      .filter(({ lastHeardMs }) => nowMs - lastHeardMs < options.times.electionTimeoutMs)
      .sort((first, second) => second.flushedLsn - first.flushedLsn)
  }

  /**
   * Says in a sentence for people why appends are refused; undefined while they are taken (rule 7).
   */
  whyNotWritable(): string | undefined {
    const { leader } = this
    if (this.handingOver) return `the leader of epoch ${leader.epoch} hands over`
    const { set } = leader
    // `fewest` is the smallest size to which the in-sync set may shrink.
    const fewest = this.context.options.rules.fewest(set.record)
    const missing = this.#othersIn(set.needed).filter(
      (store) => this.#lags(store) || this.#cannotRead(store),
    )
    const present = set.record.inSync.filter((store) => !missing.includes(store)).length
    const stuckMs = Math.max(0, ...missing.map((store) => this.#silentMs(store)))
    const stuck = stuckMs >= 2 * this.context.options.times.replicaTimeoutMs
    if (present >= fewest && !stuck) {
      return leader.leading ? undefined : `the leader of epoch ${leader.epoch} is still taking over`
    }
    const { lsn } = this.context.journal.last
    const behind = [...leader.followers.values()]
      .filter(({ sender }) => !missing.some(({ storeId }) => storeId === sender.storeId))
      .filter(({ heldLsn }) => heldLsn < lsn)
      .map(
        ({ sender, heldLsn }) =>
          `${sender.member} is ${(lsn - heldLsn).toLocaleString('en-US')} entries behind`,
      )
    const silent = missing.map(
      (store) =>
        `${store.member} ${this.#cannotRead(store) ? 'cannot read the log' : 'does not acknowledge'}`,
    )
    return [`in sync ${present} of ${fewest} needed`, ...silent, ...behind].join('; ')
  }

  /** The record that the leader has to write now, or undefined if there is nothing to write. */
  #wanted(record: ClusterRecord): ClusterRecord | undefined {
    const { nowMs, options } = this.context
    if (this.#mayRelease()) return this.#released(record)
    const inSync = this.#wantedSet(record)
    const removed = this.#removals.missing
    if (inSync !== undefined) return { ...record, ...removed, inSync }
    if (removed !== undefined) return { ...record, ...removed }
    const copies = this.#copies.missing()
    if (copies !== undefined) return { ...record, ...copies }
    if (this.leader.set.displaced) return record
    if (nowMs - this.#changedMs >= options.times.renewMs) return record
    return undefined
  }

  #released(record: ClusterRecord): ClusterRecord {
    const others = this.#othersIn(record.inSync)
    const enough = others.length >= this.context.options.rules.fewest(record)
    // Without a successor this member stays in the set, so that it can lead again when it is back.
    const leaves = this.#stopping && enough && this.successor() !== undefined
    return { ...record, leader: undefined, inSync: leaves ? others : record.inSync }
  }

  #wantedSet(record: ClusterRecord): readonly MemberStore[] | undefined {
    const joining = [...this.leader.followers.values()]
      .filter((follower) => this.#mayJoin(follower))
      .map(({ sender: { member, storeId } }) => ({ member, storeId }))
    const wanted = [...record.inSync, ...joining]
    const going = this.#othersIn(record.inSync)
      .filter(
        (store) =>
          this.#lacksEntries(store) ||
          this.#lags(store) ||
          this.#isLeaving(store) ||
          this.#cannotRead(store),
      )
      .sort(
        (first, second) =>
          Number(this.#lacksEntries(second)) - Number(this.#lacksEntries(first)) ||
          this.#silentMs(second) - this.#silentMs(first),
      )
    const fewest = this.context.options.rules.fewest(record)
    const gone = going.slice(0, Math.max(0, wanted.length - fewest))
    if (joining.length === 0 && gone.length === 0) return undefined
    return wanted
      .filter((store) => !gone.includes(store))
      .sort((first, second) => (first.member < second.member ? -1 : 1))
  }

  #mayJoin({ sender, heldLsn, leaving, lastProgressMs, nextLsn }: FollowerProgress): boolean {
    const { applier, options, nowMs, canRead } = this.context
    return (
      (canRead === undefined || canRead.get(sender.incarnation) === true) &&
      nextLsn !== undefined &&
      !this.leader.set.has(sender.storeId) &&
      !leaving &&
      !this.#removals.has(sender.storeId) &&
      nowMs - lastProgressMs < options.times.replicaTimeoutMs / 2 &&
      options.rules.mayJoin(heldLsn, applier.commitLsn, this.leader.markLsn)
    )
  }

  /**
   * Whether the leader may give up the lead now: everything is applied and a successor is ready, or
   * the leader has waited for that long enough.
   */
  #mayRelease(): boolean {
    if (this.#handingOverSinceMs === undefined) return false
    const { applier, journal, nowMs, options } = this.context
    const awaited = options.namedLeader === undefined
    const isReady = !awaited || this.successor() !== undefined
    if (applier.appliedLsn >= journal.last.lsn && isReady) return true
    const isLate = nowMs - this.#handingOverSinceMs >= options.times.replicaTimeoutMs
    return isLate && (isReady || this.#stopping)
  }

  /**
   * Hands the lead over if this leader would refuse writes for lack of room and another member has
   * room. Otherwise nothing changes, so that the lead does not circulate among members without
   * room.
   */
  #handOverIfFull(): void {
    const { nowMs, self, shortOfRoom } = this.context
    if (!shortOfRoom.has(self.storeId) || !this.leader.leading || this.handingOver) return
    if (this.#canHandOver) this.#handingOverSinceMs = nowMs
  }

  /** No member takes over while the record is unfit. */
  get #canHandOver(): boolean {
    return this.#problem === undefined && this.successor() !== undefined
  }

  /**
   * Ends the handover if no member was able to take over in time, unless this member is stopping.
   */
  #cancelLateHandover(): void {
    const { nowMs, options } = this.context
    if (this.#handingOverSinceMs === undefined || this.#stopping) return
    const isLate = nowMs - this.#handingOverSinceMs >= options.times.replicaTimeoutMs
    // The record may already say that the lead was given up. Then there is no way back.
    if (!isLate || this.leader.set.uncertain || this.#canHandOver) return
    this.#handingOverSinceMs = undefined
    this.#chosen = undefined
    this.leader.refuseQueued('no other member was able to take over the lead')
  }

  /** A leader that an operator removed hands over as soon as there is a successor. */
  #handOverIfRemoved(): void {
    const { record } = this.leader.set
    if (!this.#removals.has(this.context.self.storeId) || this.#stopping) return
    const others = this.#othersIn(record.inSync)
    if (others.length < this.context.options.rules.fewest(record)) return
    if (this.successor() === undefined) return
    this.#stopping = true
    this.#handingOverSinceMs ??= this.context.nowMs
  }

  /**
   * Tells followers that want to stop that they may: they are out of the set, or it cannot shrink.
   */
  #answerLeavers(): void {
    const { set } = this.leader
    for (const { sender, leaving } of this.leader.followers.values()) {
      if (!leaving) continue
      const needed = set.needed.some(({ storeId }) => storeId === sender.storeId)
      const small = set.record.inSync.length <= this.context.options.rules.fewest(set.record)
      if (!needed || (small && !set.uncertain)) this.leader.send(sender, { type: 'left' })
    }
  }

  #isLeaving({ storeId }: MemberStore): boolean {
    return this.#removals.has(storeId) || (this.leader.followers.get(storeId)?.leaving ?? false)
  }

  /**
   * Whether a store lost entries that a member of the in-sync set must have, and still lacks them.
   */
  #lacksEntries({ storeId }: MemberStore): boolean {
    return this.leader.followers.get(storeId)?.lacking ?? false
  }

  /** Whether the process of a store runs a version that lacks a feature of the log. */
  #cannotRead({ storeId }: MemberStore): boolean {
    const follower = this.leader.followers.get(storeId)
    return (
      follower !== undefined && this.context.canRead?.get(follower.sender.incarnation) === false
    )
  }

  #lags(store: MemberStore): boolean {
    return this.#silentMs(store) >= this.context.options.times.replicaTimeoutMs
  }

  /** How long a store has acknowledged nothing new although there was something new. */
  #silentMs({ storeId }: MemberStore): number {
    const since = this.leader.followers.get(storeId)?.lastProgressMs ?? this.#startedMs
    return this.context.nowMs - since
  }

  /** These stores without the leader's own. */
  #othersIn(stores: readonly MemberStore[]): MemberStore[] {
    return stores.filter(({ storeId }) => storeId !== this.context.self.storeId)
  }

  #pause(): void {
    const { nowMs, options } = this.context
    this.#pauseUntilMs = nowMs + options.times.retryMs * (0.5 + options.random())
  }

  get #asker() {
    return { seenEpoch: this.context.facts.seenEpoch, role: 'leader' } as const
  }
}
