/**
 * A member that follows a leader, for one epoch (term of leadership).
 *
 * It first *reconciles*: it makes its journal, the replicated write-ahead log, agree with the leader's (rule 9). Until
 * that is settled, it neither takes nor applies entries. After that it takes entries without gaps, acknowledges those
 * that are on its disk, and applies those that the leader reports as committed.
 *
 * An `lsn` is the number of an entry. The *facts* are what a member stores about epochs, such as the highest that it
 * has seen. The rules are in docs/internals/replication.md.
 */
import type { Recovery } from '../record.js'
import type { Context } from './context.js'
import type { Append, Heartbeat, Reconciled, Sender } from './messages.js'

type State = 'reconciling' | 'settled' | 'fetching-snapshot'

export class Follower {
  state: State = 'reconciling'
  #requestedMs = -Infinity
  /** The end of this journal when it last reported missing entries, so that it reports a gap only once; or else -1. */
  #gapAtLsn = -1
  #acknowledgedMs = -Infinity
  /** The number of the leader's latest question whether it still leads. Acknowledgements repeat it. */
  #confirm = 0
  #heardCommitLsn = 0
  // The leader sent entries before the journals agreed. This member ignored them, but the leader
  // believes that they are here.
  #missed = false

  constructor(
    private readonly context: Context,
    readonly epoch: number,
    readonly leader: Sender,
  ) {}

  /** Whether the sender is the leader that this member follows: the same disk, and the same process (`incarnation`). */
  isUnder({ storeId, incarnation }: Sender): boolean {
    return storeId === this.leader.storeId && incarnation === this.leader.incarnation
  }

  /** Sends `reconcile` again if it is due. Called when the disk or the clock has advanced. */
  continue(): void {
    const { nowMs, options } = this.context
    const waited = nowMs - this.#requestedMs >= options.times.heartbeatMs * 2
    if (this.state === 'reconciling' && waited) this.#reconcile()
  }

  heartbeat({ commitLsn, trimLsn, confirm }: Heartbeat): void {
    this.continue()
    if (this.state === 'fetching-snapshot') this.#send({ type: 'catching-up' })
    this.#commit(commitLsn)
    if (this.state !== 'settled') return
    const asked = confirm > this.#confirm
    this.#confirm = Math.max(this.#confirm, confirm)
    this.#gapAtLsn = -1
    this.#trim(trimLsn)
    // A heartbeat that announces a commit comes right after an acknowledgement, and needs no other
    // one.
    const { nowMs, options } = this.context
    const silentMs = nowMs - this.#acknowledgedMs
    if (asked || silentMs >= options.times.heartbeatMs / 2) this.acknowledge()
  }

  append({ previousLsn, previousEpoch, entries, commitLsn }: Append): void {
    if (this.state !== 'settled') {
      this.#missed = true
      return this.continue()
    }
    const { journal } = this.context
    const { last } = journal
    if (previousLsn > last.lsn) return this.#reportGap()
    this.#gapAtLsn = -1
    const newEntries = entries.filter(({ lsn }) => lsn > last.lsn)
    if (newEntries.length > 0) {
      if (previousLsn === last.lsn && previousEpoch !== last.epoch) {
        return this.context.halt(
          `entry ${last.lsn} is of epoch ${last.epoch} here, of epoch ${previousEpoch} on the leader`,
        )
      }
      const ticket = journal.append(newEntries)
      this.context.emit({ type: 'append-journal', ticket, entries: newEntries })
    }
    this.#commit(commitLsn)
    // New entries are acknowledged once they are on disk.
    if (newEntries.length === 0) this.acknowledge()
  }

  /** `recovery` describes the last time that an operator forced a member to lead, which may have lost entries. */
  reconciled({ request, answer }: Reconciled, recovery: Recovery | undefined): void {
    if (this.state !== 'reconciling' || request !== this.context.request) return
    switch (answer.type) {
      case 'settled':
        this.state = 'settled'
        this.acknowledge(this.#missed)
        this.#missed = false
        return
      case 'snapshot':
        return this.#hasMoreThan(recovery) ? this.#haltToKeep(recovery.lsn) : this.#fetchSnapshot()
      case 'truncate':
        this.#truncate(answer.epoch, answer.lsn)
        return this.#reconcile()
    }
  }

  reconcileAgain(): void {
    if (this.state !== 'settled') return
    this.state = 'reconciling'
    this.#reconcile()
  }

  /**
   * Tells the leader what is on disk here, once the facts, which include this epoch, are on disk
   * too (rule 2).
   */
  acknowledge(gap = false): void {
    const { facts, journal, applier, options } = this.context
    if (this.state !== 'settled' || !facts.durable) return
    this.#acknowledgedMs = this.context.nowMs
    this.#send({
      type: 'acknowledge',
      durableLsn: options.rules.acknowledgedLsn(journal),
      receivedLsn: journal.last.lsn,
      flushedLsn: applier.flushedLsn,
      confirm: this.#confirm,
      gap,
    })
  }

  /** Asks the leader which lsn is committed, for a linearizable read here. */
  confirm(request: number): void {
    this.#send({ type: 'confirm', request })
  }

  /** Asks the leader for permission to leave, for a graceful stop. */
  leave(): void {
    if (this.context.facts.durable) this.#send({ type: 'leave' })
  }

  /**
   * The last committed entry according to the leader; undefined until this journal agrees with the
   * leader's.
   */
  get heardCommitLsn(): number | undefined {
    return this.state === 'settled' ? this.#heardCommitLsn : undefined
  }

  /** Whether this member waits for a snapshot. */
  get wantsSnapshot(): boolean {
    return this.state === 'fetching-snapshot'
  }

  snapshotFailed(): void {
    if (this.state === 'fetching-snapshot') this.state = 'reconciling'
  }

  /**
   * Tells the leader that this member is installing a snapshot, during which it does nothing else.
   */
  stillInstalling(): void {
    this.#send({ type: 'catching-up' })
  }

  #fetchSnapshot(): void {
    this.state = 'fetching-snapshot'
    this.context.emit({ type: 'fetch-snapshot', from: this.leader.member, epoch: this.epoch })
  }

  #reconcile(): void {
    const { facts, journal, nowMs } = this.context
    if (!facts.durable) return
    this.context.request += 1
    this.#requestedMs = nowMs
    const { request } = this.context
    const { lsn, epoch } = journal.last
    this.#send({ type: 'reconcile', request, lastLsn: lsn, lastEpoch: epoch })
  }

  /**
   * Drops the entries of later epochs than `epoch`, then those after `endLsn`. Halts instead of
   * dropping a committed entry.
   */
  #truncate(epoch: number, endLsn: number): void {
    const { journal, applier } = this.context
    const lsn = Math.min(journal.history.endOf(epoch)?.lsn ?? 0, endLsn)
    if (lsn < applier.commitLsn) return this.#haltToKeep(lsn)
    const ticket = journal.truncate(lsn)
    this.context.emit({ type: 'truncate-journal', ticket, lsn })
  }

  /**
   * Whether a recovery has lost entries that are committed here. A leader that has trimmed its
   * journal can no longer tell, and its snapshot would replace their last copy.
   */
  #hasMoreThan(recovery: Recovery | undefined): recovery is Recovery {
    if (recovery === undefined) return false
    const { journal, applier } = this.context
    return journal.last.epoch < recovery.epoch && applier.commitLsn > recovery.lsn
  }

  /** Halts, so that the committed entries after `lsn`, which the leader lacks, stay on this disk. */
  #haltToKeep(lsn: number): void {
    this.context.halt(
      `the leader of epoch ${this.epoch} does not have entry ${lsn + 1}, which is committed here; ` +
        'save the events of this disk with `goethe repair`, and then empty it',
    )
  }

  #reportGap(): void {
    const { lsn } = this.context.journal.last
    if (this.#gapAtLsn === lsn) return
    this.#gapAtLsn = lsn
    this.acknowledge(true)
  }

  #commit(commitLsn: number): void {
    const { applier, journal, options } = this.context
    this.#heardCommitLsn = Math.max(this.#heardCommitLsn, commitLsn)
    applier.commit(options.rules.applicableLsn(commitLsn, journal, this.state === 'settled'))
  }

  #trim(trimLsn: number): void {
    const { applier, journal } = this.context
    const lsn = Math.min(trimLsn, applier.flushedLsn)
    if (lsn <= journal.history.base.lsn) return
    journal.trim(lsn)
    this.context.emit({ type: 'trim-journal', lsn })
  }

  #send(body: Parameters<Context['send']>[2]): void {
    this.context.send(this.leader.member, this.epoch, body)
  }
}
