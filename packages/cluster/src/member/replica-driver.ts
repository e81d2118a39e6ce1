/**
 * One member of a cluster: runs the state machine of the replica, and does the I/O that it asks
 * for.
 *
 * The driver passes one input after the other to the state machine, and carries out each effect at
 * once. Work that takes time ends in another input, which repeats the `ticket` of its effect.
 *
 * The journal is the replicated write-ahead log, and an `lsn` numbers its entries. The record, which the coordinator
 * keeps, names the leader and the in-sync members. If the configuration names the leader instead, a majority of the
 * members must *grant* each epoch, which is the leader's term.
 */
import { GoetheError } from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'
import { unreachable } from '@goethe/core/internal/basics'
import type { StoredEntry } from '../journal/stored-entry.js'
import type { MemberStore } from '../record.js'
import type { Effect, Refusal } from '../replica/effect.js'
import type { Input } from '../replica/input.js'
import { Replica } from '../replica/replica.js'
import { rules } from '../replica/rules.js'
import type { ReplicaStatus } from '../replica/status.js'
import type { Replication } from '../replicated-level.js'
import { AppliedWaits } from './applied-waits.js'
import type { ReplicaDriverOptions } from './driver-options.js'
import { rulesOfMajority } from './named-leader.js'
import { PendingAnswers } from './pending-answers.js'
import { refusalError } from './pending-writes.js'
import type { GrantAnswer } from './record-exchange.js'
import { type CoordinatorStatus, RecordAccess } from './record-access.js'
import { ReplicaStorage } from './replica-storage.js'
import { WorkInFlight } from './work-in-flight.js'
import { WriteIntake } from './write-intake.js'

/** Counters since the start. */
export interface ReplicaCounters {
  /** How often this member has become the leader. */
  readonly leads: number
  /** Writes that failed or whose outcome is unknown, by the reason. */
  readonly rejected: Readonly<Record<Refusal['code'], number>>
}

/** How often the state machine gets a tick. */
const tickMs = 50

const flushMsDefault = 10_000

/** How long a release of the journal waits for entries that are not applied yet. */
const releaseWaitMs = 1000

export class ReplicaDriver implements Replication {
  readonly #options: ReplicaDriverOptions
  readonly #replica: Replica
  readonly #writes: WriteIntake
  readonly #storage: ReplicaStorage
  readonly #record: RecordAccess
  readonly #confirmations = new PendingAnswers<void>()
  readonly #grants = new PendingAnswers<GrantAnswer>()
  readonly #appliedWaits = new AppliedWaits()
  readonly #inputs: Input[] = []
  readonly #work: WorkInFlight
  #leads = 0
  #stepping = false
  #ended: GoetheError | undefined
  #onStopped: (() => void) | undefined
  #stopTick: () => void = () => undefined
  readonly #stopWatching: () => void

  /** Takes over an open journal and an open store, and starts at once. */
  constructor(options: ReplicaDriverOptions) {
    this.#options = options
    const { journal, stores, coordinator, clock, listener, named } = options
    const { epochs, sizes } = journal
    const { base, ends } = epochs
    const input = (input: Input): void => {
      this.input(input)
    }
    this.#work = new WorkInFlight(input)
    this.#writes = new WriteIntake({
      writeBytesMax: options.writeBytesMax ?? Infinity,
      propose: (proposal, payload) => {
        input({ type: 'propose', proposal, payload, bytes: payload.length })
      },
    })
    this.#storage = new ReplicaStorage({
      ...options,
      flushMs: options.flushMs ?? flushMsDefault,
      writes: this.#writes.pending,
      work: this.#work,
      input,
      onApplied: (lsn) => {
        this.#appliedWaits.advance(lsn)
      },
    })
    this.#record = new RecordAccess({
      coordinator,
      clock,
      nowMs: () => options.nowMs(),
      onUnreadable: (reason) => {
        if (this.#ended === undefined) listener.onRecordUnreadable?.(reason)
      },
    })
    this.#replica = new Replica(
      {
        member: options.member,
        storeId: journal.meta.storeId,
        incarnation: options.incarnation,
        address: options.address,
        minInSync: options.minInSync,
        newClusterId: options.newId(),
        namedLeader: named?.leader,
        times: options.times,
        limits: options.limits,
        random: () => options.random(),
        rules: named === undefined ? rules : rulesOfMajority(named),
      },
      {
        facts: journal.meta.facts,
        journal: { base, ends, sizes },
        appliedLsn: stores.current.applied.lsn,
      },
    )
    this.#stopWatching = coordinator.watch(() => {
      this.input({ type: 'record-may-have-changed' })
    })
    this.#tick()
  }

  get status(): ReplicaStatus {
    return this.#replica.status
  }

  get coordinator(): CoordinatorStatus {
    return this.#record.status
  }

  get isRecordAbandoned(): boolean {
    return this.#replica.isRecordAbandoned
  }

  get snapshotFailure(): string | undefined {
    return this.#storage.snapshotFailure
  }

  get counters(): ReplicaCounters {
    return { leads: this.#leads, rejected: this.#writes.rejected }
  }

  /**
   * Passes on what happened outside: messages of other members, changes of the member list,
   * requests of operators.
   */
  input(input: Input): void {
    if (this.#ended !== undefined) return
    this.#inputs.push(input)
    if (this.#stepping) return
    this.#stepping = true
    try {
      for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
        for (const effect of this.#replica.step(next)) this.#perform(effect)
      }
    } finally {
      this.#stepping = false
    }
  }

  propose(operations: Uint8Array): Promise<void> {
    return this.#writes.add(operations)
  }

  onApplied(listener: (operations: Uint8Array) => void): () => void {
    return this.#storage.onForeign(listener)
  }

  /**
   * Calls back once readers here see what the entry has written, or at once if they do already. The
   * returned function cancels that.
   */
  whenApplied(lsn: number, callback: () => void): () => void {
    const stop = this.#appliedWaits.add(lsn, callback)
    this.#appliedWaits.advance(this.status.appliedLsn)
    return stop
  }

  /** Resolves with entries from `lsn` on, or with undefined if they were trimmed. */
  readKept(lsn: number, bytesMax: number): Promise<readonly StoredEntry[] | undefined> {
    return this.#storage.readKept(lsn, bytesMax)
  }

  /**
   * Drops the journal's entries, so that the store can free or erase their bytes. Entries that the bucket lacks stay,
   * unless the disk needs their room.
   */
  async releaseJournal(isShortOfRoom = false): Promise<void> {
    if (isShortOfRoom) this.input({ type: 'keep-journal', afterLsn: undefined })
    // Entries that are not applied yet share their segment with earlier ones.
    await new Promise<void>((resolve) => {
      const stopTimer = this.#options.clock.setTimer(() => {
        stopWaiting()
        resolve()
      }, releaseWaitMs)
      const stopWaiting = this.whenApplied(this.status.lastLsn, () => {
        stopTimer()
        resolve()
      })
    })
    const shippedLsn = isShortOfRoom ? undefined : this.#options.shippedLsn?.()
    if (this.#ended === undefined) await this.#storage.release(shippedLsn ?? Infinity)
  }

  /** For a linearizable read: resolves when all that was acknowledged before the call is applied here. */
  confirm(): Promise<void> {
    return this.#confirmations.ask((confirmation) => {
      this.input({ type: 'confirm', confirmation })
    })
  }

  /** Asks this member for its grant of an epoch. Rejects with GOETHE_UNAVAILABLE, GOETHE_CLOSED. */
  grant(epoch: number, candidate: MemberStore): Promise<GrantAnswer> {
    return this.#grants.ask((grant) => {
      this.input({ type: 'grant', grant, epoch, candidate })
    })
  }

  /** Tells the replica that another member knows of this epoch. */
  learn(epoch: number): void {
    this.input({ type: 'epoch-known', epoch })
  }

  /**
   * Gives up the lead or the place in the in-sync set, if the cluster allows it within `deadlineMs`,
   * and ends. Journal and stores stay open.
   */
  async stop(deadlineMs: number): Promise<void> {
    if (this.#ended === undefined) {
      const { ended, end } = startWait(this.#options.clock, deadlineMs)
      this.#onStopped = end
      this.input({ type: 'stop' })
      await ended
    }
    await this.end(new GoetheError('GOETHE_CLOSED', 'The member was stopped'))
  }

  /**
   * Ends at once. Writes that were proposed are rejected as unknown, everything else with `reason`.
   */
  async end(reason: GoetheError): Promise<void> {
    if (this.#ended === undefined) {
      this.#ended = reason
      this.#stopTick()
      this.#stopWatching()
      this.#storage.end(reason)
      this.#writes.end(reason)
      this.#confirmations.end(reason)
      this.#grants.end(reason)
      this.#onStopped?.()
    }
    await this.#work.settled()
  }

  #perform(effect: Effect): void {
    const { peers, listener } = this.#options
    switch (effect.type) {
      case 'send':
        return peers.send(effect.to, effect.message)
      case 'ship':
        return this.#ship(effect)
      case 'append-journal':
        return this.#storage.append(effect.ticket, effect.entries)
      case 'truncate-journal':
        return this.#storage.truncate(effect.ticket, effect.lsn)
      case 'trim-journal':
        return this.#storage.trim(effect.lsn)
      case 'persist-facts':
        return this.#storage.persist(effect.ticket, effect.facts)
      case 'apply':
        return this.#storage.apply(effect.fromLsn, effect.toLsn)
      case 'fetch-snapshot':
        return this.#storage.fetchSnapshot(effect.from, effect.epoch)
      case 'install-snapshot':
        return this.#storage.install(effect)
      case 'read-record':
        return this.#work.answering(this.#record.read(effect.ticket))
      case 'change-record':
        return this.#work.answering(this.#record.change(effect))
      case 'accept':
        return this.#writes.pending.accept(effect.proposal, effect.lsn)
      case 'reject':
        return this.#writes.reject(effect.proposal, effect.refusal)
      case 'confirmed':
        return this.#confirmed(effect.confirmation)
      case 'unconfirmed':
        return this.#confirmations.reject(
          effect.confirmation,
          refusalError(effect.refusal, 'linearizable reads'),
        )
      case 'granted':
        return this.#grants.resolve(effect.grant, { outcome: 'granted', last: effect.last })
      case 'not-granted': {
        const { grant, epoch, reason } = effect
        return this.#grants.resolve(grant, { outcome: 'not-granted', epoch, reason })
      }
      case 'lead':
        this.#leads++
        return listener.onLead(effect.epoch)
      case 'follow':
        // From now on, the entries that were proposed here count like those of other members.
        this.#writes.pending.disown()
        return listener.onFollow()
      case 'pressure':
        return this.#writes.press(effect.high)
      case 'stopped':
        return this.#onStopped?.()
      case 'halt':
        return this.#halt(effect.reason, effect.reopen)
      default:
        unreachable(effect)
    }
  }

  #ship({ to, storeId, fromLsn, bytesMax, message, header }: Extract<Effect, { type: 'ship' }>) {
    this.#storage.read(fromLsn, bytesMax, (entries) => {
      this.#options.peers.sendEntries(to, message, header, entries)
      const bytes = entries.reduce((sum, { operations }) => sum + operations.length, 0)
      this.input({ type: 'shipped', storeId, fromLsn, toLsn: entries.at(-1)!.lsn, bytes })
    })
  }

  /** Resolves one turn later, when all listeners know of the entries that were applied. */
  #confirmed(confirmation: number): void {
    setImmediate(() => {
      this.#confirmations.resolve(confirmation)
    })
  }

  #halt(reason: string, reopen: boolean): void {
    this.#work.add(
      this.end(
        new GoetheError(
          'GOETHE_UNAVAILABLE',
          `This member takes no part in the cluster: ${reason}`,
        ),
      ),
    )
    this.#options.listener.onHalt(reason, reopen)
  }

  #tick(): void {
    this.#stopTick = this.#options.clock.setTimer(() => {
      this.#tick()
      this.input({ type: 'tick', nowMs: this.#options.nowMs() })
    }, tickMs)
  }
}
