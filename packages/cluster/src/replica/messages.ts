/**
 * The messages between members, as plain data. They replicate the journal, a write-ahead log whose entries have a
 * number (`lsn`) and the *epoch* (term) of their leader. The rules are in docs/internals/replication.md.
 */
import type { MemberStore } from '../record.js'

/** The sender of a message: a process, which `incarnation` identifies, and its store. */
export interface Sender extends MemberStore {
  readonly incarnation: string
}

/** One entry of the journal. The state machine never looks into the payload. */
export interface JournalEntry {
  readonly lsn: number
  readonly epoch: number
  /** Undefined in the entry that only marks the beginning of an epoch (rule 8). */
  readonly payload?: unknown
  /** Size of the payload. */
  readonly bytes: number
}

/** The envelope of a message. Receivers ignore other clusters and refuse lower epochs (rule 2). */
export interface PeerMessage<Body extends PeerMessageBody = PeerMessageBody> {
  readonly from: Sender
  readonly clusterId: string
  /** The epoch of the leader that sends this, or that a follower answers. */
  readonly epoch: number
  /** Set if the message is for one store only, so that a member with an emptied disk ignores it. */
  readonly toStoreId?: string | undefined
  readonly body: Body
}

export type PeerMessageBody = FromLeader | FromFollower | Refuse

export type FromLeader =
  | Heartbeat
  | Append
  | Reconciled
  | ReconcileAgain
  | TakeOver
  | Left
  | Confirmed

export type FromFollower = Reconcile | CatchingUp | Acknowledge | Leave | Confirm

/** From the leader to all members: it leads, and entries up to `commitLsn` are committed. */
export interface Heartbeat {
  readonly type: 'heartbeat'
  readonly commitLsn: number
  /** All in-sync members have applied the entries up to here, so journals no longer need them. */
  readonly trimLsn: number
  /** Grows with each question whether this member still leads. Acknowledgements repeat it. */
  readonly confirm: number
}

/** The part of an append that precedes its entries. */
export interface AppendHeader {
  readonly type: 'append'
  /** The entry right before the first one. */
  readonly previousLsn: number
  readonly previousEpoch: number
  readonly commitLsn: number
}

/** From the leader to a follower: entries of its journal. */
export interface Append extends AppendHeader {
  readonly entries: readonly JournalEntry[]
}

/** From a follower to the leader: the last entry of the follower's journal (rule 9). */
export interface Reconcile {
  readonly type: 'reconcile'
  /** The answer repeats this number, so that only the answer to the latest request counts. */
  readonly request: number
  readonly lastLsn: number
  readonly lastEpoch: number
}

/** From the leader to a follower: whether the follower's journal agrees with the leader's. */
export interface Reconciled {
  readonly type: 'reconciled'
  readonly request: number
  readonly answer:
    | { readonly type: 'settled' }
    /** Drop the entries of later epochs than `epoch`, then those after `lsn`, and ask again. */
    | { readonly type: 'truncate'; readonly epoch: number; readonly lsn: number }
    /** The leader's journal does not reach back that far: take a snapshot (rule 10). */
    | { readonly type: 'snapshot' }
}

/**
 * From the leader to a follower: send `reconcile` again. Its next entry may have been trimmed, for
 * example, so that it needs a snapshot.
 */
interface ReconcileAgain {
  readonly type: 'reconcile-again'
}

/** From a follower to the leader: it is taking a snapshot, so keep the entries after it. */
interface CatchingUp {
  readonly type: 'catching-up'
}

/** From a follower to the leader: which entries it has. */
export interface Acknowledge {
  readonly type: 'acknowledge'
  /** Fsynced up to here. */
  readonly durableLsn: number
  /** Received up to here. */
  readonly receivedLsn: number
  /** Applied, and flushed to disk, up to here. */
  readonly flushedLsn: number
  readonly confirm: number
  /** Entries after `receivedLsn` are missing: send them again. */
  readonly gap: boolean
}

/** To the sender of a lower epoch: there is a newer epoch, which the envelope names. */
export interface Refuse {
  readonly type: 'refuse'
}

/** From a leader that gave up its lead: take over at once (rule 3). */
interface TakeOver {
  readonly type: 'take-over'
}

/** From a follower to the leader: it is about to stop. */
export interface Leave {
  readonly type: 'leave'
}

/**
 * From the leader to a follower that stops: it has left the in-sync set, or the set cannot shrink.
 */
export interface Left {
  readonly type: 'left'
}

/**
 * From a follower to the leader, for a linearizable read: do you still lead, and what is committed?
 */
interface Confirm {
  readonly type: 'confirm'
  /** The answer repeats this number. */
  readonly request: number
}

/**
 * From the leader to a follower: it still led when it got the question, and a store that has
 * applied `lsn` has everything that was acknowledged before that.
 */
export interface Confirmed {
  readonly type: 'confirmed'
  readonly request: number
  readonly lsn: number
}
