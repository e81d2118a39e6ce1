/**
 * What the leader knows about one follower during its epoch (term): which entries it has, and which are in flight to
 * it. An `lsn` is the number of an entry in the journal, and an `incarnation` identifies one process of a member.
 */
import type { Acknowledge, Sender } from './messages.js'
import type { Rules } from './rules.js'

/**
 * As long as data keeps arriving at a follower, the follower may go without an acknowledgement for
 * this many replica timeouts. The limit exists because commits wait for the follower all that time.
 */
const receivingTimeouts = 10

export class FollowerProgress {
  /** The next entry to send; undefined until the follower's journal agrees with the leader's. */
  nextLsn: number | undefined
  /**
   * The last entry that is fsynced there. Goes down only if a restart shows that the disk lost
   * entries.
   */
  heldLsn = 0
  /**
   * The first and the last entry that the follower lacked after a restart, although it must have
   * them.
   */
  lost: { readonly fromLsn: number; readonly toLsn: number } | undefined
  /** Whether the follower still lacks some of what it has to have since that loss. */
  lacking = false
  /** The last entry that the follower has applied and flushed to disk. */
  flushedLsn = 0
  /** The number of the latest question about the leader's epoch that the follower has answered. */
  confirm = 0
  /** The follower is about to stop, and has asked to leave the in-sync set. */
  leaving = false
  /**
   * Set while the follower takes a snapshot, which reaches at least this far: it will need the
   * entries after it.
   */
  snapshotLsn: number | undefined
  /** The first entry of those that the driver is sending now; undefined if it sends none. */
  shippingLsn: number | undefined
  lastHeardMs: number
  /**
   * When the follower last held all entries, held more than before, or received more data to store.
   */
  lastProgressMs: number

  #inFlight: { toLsn: number; bytes: number }[] = []
  #inFlightBytes = 0
  /** The process that was the last to report the end of its journal, and the one before it. */
  #reportedBy: string | undefined
  #reportedBefore: string | undefined
  #lastShippedMs = -Infinity
  /** Like `lastProgressMs`, but counts acknowledgements only. */
  #lastStoredMs: number
  /** Whether the follower has received entries that are not on its disk yet. */
  #storing = false

  constructor(
    public sender: Sender,
    nowMs: number,
  ) {
    this.lastHeardMs = nowMs
    this.lastProgressMs = nowMs
    this.#lastStoredMs = nowMs
  }

  /** The last entry that the follower will not need again, or undefined if that is unknown. */
  get keepAfterLsn(): number | undefined {
    return this.nextLsn === undefined ? this.snapshotLsn : this.nextLsn - 1
  }

  get inFlightBytes(): number {
    return this.#inFlightBytes
  }

  heard(sender: Sender, nowMs: number): void {
    if (sender.incarnation !== this.sender.incarnation) this.leaving = false
    this.sender = sender
    this.lastHeardMs = nowMs
  }

  /**
   * Whether the process that was heard last is also the last one that reported the end of its
   * journal.
   */
  get isPresent(): boolean {
    return this.#reportedBy === undefined || this.#reportedBy === this.sender.incarnation
  }

  /**
   * The process that was heard last reports that its journal ends at `lastLsn`. Returns whether the
   * store has lost entries.
   *
   * A running process never falls back behind what it has acknowledged. Neither does a new process,
   * unless the disk lost something. A store of the in-sync set also has every committed entry,
   * which means at least those up to `dueLsn`.
   */
  presents(lastLsn: number, dueLsn: number, rules: Rules): boolean {
    const { incarnation } = this.sender
    if (incarnation === this.#reportedBy) return false
    // A report of the process before this one is old, and only arrived late.
    const isNew = incarnation !== this.#reportedBefore
    this.#reportedBefore = this.#reportedBy
    this.#reportedBy = incarnation
    const toLsn = Math.max(this.heldLsn, dueLsn)
    // This is the lower of the two. It is a rule so that the simulation can break it.
    const remainingLsn = rules.heldAnew(toLsn, lastLsn)
    this.heldLsn = Math.min(this.heldLsn, remainingLsn)
    this.flushedLsn = Math.min(this.flushedLsn, remainingLsn)
    if (!isNew || remainingLsn >= toLsn) return false
    this.lost = { fromLsn: remainingLsn + 1, toLsn }
    this.lacking = true
    return true
  }

  /** The follower's journal agrees with the leader's up to `lsn`: send the entries after it. */
  settled(lsn: number): void {
    this.nextLsn = lsn + 1
    this.snapshotLsn = undefined
    this.#inFlight = []
    this.#inFlightBytes = 0
  }

  shipped(fromLsn: number, toLsn: number, bytes: number, nowMs: number): void {
    this.shippingLsn = undefined
    // Meanwhile the leader has decided to send from another entry on.
    if (this.nextLsn !== fromLsn || toLsn < fromLsn) return
    this.nextLsn = toLsn + 1
    this.#inFlight.push({ toLsn, bytes })
    this.#inFlightBytes += bytes
    this.#lastShippedMs = nowMs
  }

  /**
   * More of the data in flight has arrived at the follower, which can acknowledge it only when all
   * of it is there. This counts as progress for a limited time, unless the leader waits for the
   * follower's disk.
   */
  receives({ incarnation }: Sender, nowMs: number, timeoutMs: number): void {
    if (incarnation !== this.sender.incarnation || this.#inFlight.length === 0) return
    this.lastHeardMs = nowMs
    // The data is not lost, and sending it again would take just as long.
    this.#lastShippedMs = nowMs
    if (this.#storing || nowMs - this.#lastStoredMs > receivingTimeouts * timeoutMs) return
    this.lastProgressMs = nowMs
  }

  /** `resendMs`: how long sent entries may be on their way before they count as lost. */
  acknowledged(ack: Acknowledge, lastLsn: number, nowMs: number, resendMs: number): void {
    const complete = ack.durableLsn >= lastLsn
    if (ack.durableLsn > this.heldLsn || complete) {
      this.lastProgressMs = nowMs
      this.#lastStoredMs = nowMs
    }
    this.#storing = ack.durableLsn < ack.receivedLsn
    this.heldLsn = Math.max(this.heldLsn, ack.durableLsn)
    this.flushedLsn = Math.max(this.flushedLsn, ack.flushedLsn)
    this.confirm = Math.max(this.confirm, ack.confirm)
    // Entries that the follower has received but not stored yet are in its memory, so they still
    // count.
    while (this.#inFlight.length > 0 && this.#inFlight[0]!.toLsn <= ack.durableLsn) {
      this.#inFlightBytes -= this.#inFlight.shift()!.bytes
    }
    // Unless the follower has received exactly what was sent, continue after its last entry: if it has got further, has
    // reported a `gap` before a message, or has lacked the rest for too long.
    if (this.nextLsn === undefined || ack.receivedLsn + 1 === this.nextLsn) return
    const lost = ack.gap || nowMs - this.#lastShippedMs > resendMs
    if (lost || ack.receivedLsn >= this.nextLsn) this.settled(ack.receivedLsn)
  }
}
