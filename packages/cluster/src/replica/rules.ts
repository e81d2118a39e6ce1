/**
 * The decisions on which safety depends, each as a small function. The numbers of rules, here and in other comments,
 * are those of docs/internals/replication.md. A simulation breaks the decisions one by one, to check that it notices.
 *
 * - The *record*, which a coordinator such as etcd keeps, names the leader, its *epoch* (term) and the in-sync set.
 * - A *store* is one member's copy of the data. The *in-sync set* has the stores that hold every committed entry.
 * - An `lsn` is the number of an entry in the journal. `markLsn` is that of the first entry of the leader's epoch.
 * - `peersVirgin` says that no other member has ever belonged to a cluster.
 *
 * The *facts* are what a member has promised on disk: the highest epoch that it has seen, its own open attempt to lead,
 * and an epoch that it has granted to a configured leader. A *ticket* numbers a write of them. A *token* is the version
 * of the record, which a compare-and-set names. A *question* is a number that heartbeats carry and followers repeat,
 * which confirms the leader for a linearizable read.
 */
import type { ChangeOutcome } from '../coordinator/coordinator.js'
import type { ClusterRecord, Leader, MemberStore } from '../record.js'
import type { Refusal } from './effect.js'
import type { EpochHistory } from './epoch-history.js'
import type { DurableFacts } from './durable-facts.js'
import type { JournalIndex } from './journal-index.js'
import type { Reconciled, Sender } from './messages.js'
import type { JournalPosition } from './position.js'

export interface Rules {
  /** The promises that a member finds on disk after a restart (rule 2). */
  restore(facts: DurableFacts): DurableFacts
  /** Whether the latest facts are on disk, so that the member may act on them (rule 2). */
  isDurable(persistedTicket: number, lastTicket: number): boolean
  /** The lowest epoch whose messages a member accepts (rule 2). */
  fence(facts: DurableFacts): number
  /** Whether a member may create the record if there is none (rule 12). */
  mayCreate(clusterId: string | undefined, peersVirgin: boolean): boolean
  /**
   * An epoch that nobody has led, if the record is lost and `known` is the last epoch known here.
   */
  epochBehind(known: number): number
  /** Whether this store may try to lead according to this record (rule 1). */
  mayLead(record: ClusterRecord, storeId: string): boolean
  /** The fewest stores that may remain in the in-sync set (rules 1 and 5). */
  fewest(record: ClusterRecord): number
  /**
   * The stores whose acknowledgements a commit needs, if the stored record may be any of these
   * (rules 4 to 6).
   */
  needed(known: ClusterRecord, attempts: readonly ClusterRecord[]): readonly MemberStore[]
  /** The last entry that a member may acknowledge (rule 4). */
  acknowledgedLsn(journal: JournalIndex): number
  /**
   * The last entry that every needed store holds: `followerLsns` has one lsn for each follower (rule 4).
   */
  committedLsn(ownLsn: number, followerLsns: readonly number[]): number
  /**
   * The last entry that a store still holds, if it held `heldLsn` and its new process reports
   * `lastLsn` (rule 4).
   */
  heldAnew(heldLsn: number, lastLsn: number): number
  /** Whether a follower outside of the in-sync set may join it (rule 6). */
  mayJoin(heldLsn: number, commitLsn: number, markLsn: number): boolean
  /** Whether the record may require `minInSync` stores from now on. */
  mayNeed(record: ClusterRecord, minInSync: number): boolean
  /** Whether an operator removed this store, so that it must not join. */
  isRemoved(record: ClusterRecord, storeId: string): boolean
  /**
   * The attempts to change the record that may have succeeded, after the latest was refused (rule
   * 5).
   */
  afterRefusal(attempts: readonly ClusterRecord[]): readonly ClusterRecord[]
  /** Whether the leader in a record is this very process, and not an earlier one (rule 12). */
  isOwn(leader: Leader | undefined, self: Sender): boolean
  /** The refusal for proposals that are pending when the lead is lost (rule 11). */
  afterTheLead(): Refusal
  /** Whether the leader may have written this record of its epoch. Otherwise it is an older one. */
  isWritten(found: ClusterRecord, written: readonly ClusterRecord[]): boolean
  /** The outcome that the replica assumes for an attempt to change the record. */
  outcome(outcome: ChangeOutcome): ChangeOutcome
  /** The answer to a follower whose journal ends at `last` (rule 9). */
  reconcile(leader: EpochHistory, last: JournalPosition): Reconciled['answer']
  /**
   * Whether a leader has applied everything before its epoch, so that it may take appends (rule 8).
   */
  leads(appliedLsn: number, markLsn: number): boolean
  /**
   * The latest question that all needed followers have answered: `answers` has one number for each.
   */
  confirmed(answers: readonly number[]): number
  /** Whether a linearizable read may begin, if it must show all committed entries up to `lsn`. */
  isReadable(appliedLsn: number, lsn: number): boolean
  /**
   * Whether the answer to the request `answered` counts for a read that waited when `asked` was
   * sent.
   */
  isAnswered(asked: number | undefined, answered: number): boolean
  /** Whether a member may answer leaders before it has read the record after its start (rule 2). */
  answersUninformed(): boolean
  /**
   * The last entry that journals may trim: `flushed` has one lsn for each needed store (rule 9).
   */
  trimLsn(flushed: readonly number[]): number
  /**
   * Whether an attempt that named `token` can no longer succeed, as the record now has `tokenNow`
   * (rule 2).
   */
  attemptFailed(token: string | undefined, tokenNow: string): boolean
  /**
   * The last entry that a follower may apply. It applies nothing until its journal agrees with the
   * leader's, which `settled` says (rule 9).
   */
  applicableLsn(commitLsn: number, journal: JournalIndex, settled: boolean): number
}

/**
 * The most epochs that a member is assumed to have missed when the record is lost. If two
 * leaders had the same epoch, each would take the other's entries for its own.
 */
const unheardEpochs = 1_000

export const rules: Rules = {
  restore: (facts) => facts,
  isDurable: (persistedTicket, lastTicket) => persistedTicket === lastTicket,
  fence: ({ seenEpoch, attempt, granted }) =>
    Math.max(seenEpoch, attempt?.epoch ?? 0, granted?.epoch ?? 0),
  mayCreate: (clusterId, peersVirgin) => clusterId === undefined && peersVirgin,
  epochBehind: (known) => known + unheardEpochs,
  mayLead: ({ inSync }, storeId) => inSync.some((store) => store.storeId === storeId),
  fewest: ({ minInSync }) => minInSync,
  needed: (known, attempts) => unionOf([known, ...attempts]),
  acknowledgedLsn: ({ durableLsn }) => durableLsn,
  committedLsn: (ownLsn, followerLsns) => Math.min(ownLsn, ...followerLsns),
  heldAnew: (heldLsn, lastLsn) => Math.min(heldLsn, lastLsn),
  mayJoin: (heldLsn, commitLsn, markLsn) => heldLsn >= commitLsn && heldLsn >= markLsn,
  mayNeed: ({ inSync }, minInSync) => minInSync <= inSync.length,
  isRemoved,
  afterRefusal: (attempts) => attempts,
  isOwn: (leader, { incarnation }) => leader?.incarnation === incarnation,
  afterTheLead: () => ({ code: 'OUTCOME_UNKNOWN' }),
  isWritten: (found, written) => written.some((record) => isSame(record, found)),
  outcome: (outcome) => outcome,
  reconcile(leader, last) {
    // The leader's last entry that is not of a later epoch; undefined if all such entries were trimmed.
    const end = leader.endOf(last.epoch)
    if (end === undefined) return { type: 'snapshot' }
    if (end.epoch < last.epoch || end.lsn < last.lsn) return { type: 'truncate', ...end }
    return last.lsn < leader.base.lsn ? { type: 'snapshot' } : { type: 'settled' }
  },
  leads: (appliedLsn, markLsn) => appliedLsn >= markLsn,
  confirmed: (answers) => Math.min(Infinity, ...answers),
  isReadable: (appliedLsn, lsn) => appliedLsn >= lsn,
  isAnswered: (asked, answered) => asked !== undefined && asked <= answered,
  answersUninformed: () => false,
  trimLsn: (flushed) => Math.min(...flushed),
  attemptFailed: (token, tokenNow) => token !== tokenNow,
  applicableLsn: (commitLsn, { last }, settled) => (settled ? Math.min(commitLsn, last.lsn) : 0),
}

export function isRemoved({ removed = [] }: ClusterRecord, storeId: string): boolean {
  return removed.some((store) => store.storeId === storeId)
}

/** Whether two records of an epoch say the same, apart from renewals and the order of stores. */
function isSame(one: ClusterRecord, other: ClusterRecord): boolean {
  return (
    one.leader?.incarnation === other.leader?.incarnation &&
    one.minInSync === other.minInSync &&
    isSameStores(one.inSync, other.inSync) &&
    isSameStores(one.removed ?? [], other.removed ?? [])
  )
}

function isSameStores(ones: readonly MemberStore[], others: readonly MemberStore[]): boolean {
  const ids = new Set(ones.map(({ storeId }) => storeId))
  return ids.size === others.length && others.every(({ storeId }) => ids.has(storeId))
}

/** All stores in the in-sync sets of these records. */
export function unionOf(records: readonly Pick<ClusterRecord, 'inSync'>[]): readonly MemberStore[] {
  if (records.length === 1) return records[0]!.inSync
  const stores = new Map<string, MemberStore>()
  for (const { inSync } of records) {
    for (const store of inSync) stores.set(store.storeId, store)
  }
  return [...stores.values()]
}
