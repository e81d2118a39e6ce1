/**
 * Each mutation breaks a rule of the design on purpose. Some seed among the first few thousand must
 * notice it: a check that has never found a mistake proves nothing.
 */
import { noFacts } from '../src/replica/durable-facts.js'
import type { Rules } from '../src/replica/rules.js'
import type { Mutation } from './world.js'

export const mutations: Record<string, Mutation> = {
  'acknowledges before a follower has it (4)': {
    rules: { committedLsn: (ownLsn) => ownLsn },
  },
  'acknowledges before the fsync (4)': {
    rules: { acknowledgedLsn: ({ last }) => last.lsn },
  },
  // The promise and the read at the start are each enough for safety, so these mutations break
  // both.
  'forgets what it promised, and answers before it has read the record (2)': {
    rules: {
      restore: ({ clusterId }) => ({ ...noFacts, clusterId }),
      answersUninformed: () => true,
    },
  },
  'asks without a promise, and answers before it has read the record (2)': {
    rules: { fence: ({ seenEpoch }) => seenEpoch, answersUninformed: () => true },
  },
  'acts on a promise that is not on disk, and answers before it has read the record (2)': {
    rules: { isDurable: () => true, answersUninformed: () => true },
  },
  'lets a store lead that is not in the set (1)': {
    rules: { mayLead: () => true },
  },
  'shrinks the set below minInSync (5)': {
    rules: { fewest: () => 1 },
  },
  'commits before the outcome of a change of the set is known (5)': {
    rules: { needed: (known, attempts) => (attempts.at(-1) ?? known).inSync },
  },
  'takes a change with an unknown outcome for a successful one (5)': {
    rules: {
      outcome: (outcome) =>
        outcome.outcome === 'unknown' ? { outcome: 'changed', token: 'unknown' } : outcome,
    },
  },
  'takes a refused change for proof that nothing was changed (5)': {
    rules: { afterRefusal: (attempts) => attempts.slice(0, -1) },
  },
  'takes an older record of its epoch for its own (5)': {
    rules: { isWritten: () => true },
  },
  'counts on what a store acknowledged before it lost entries (4)': {
    rules: { heldAnew: (heldLsn) => heldLsn },
  },
  'adds a member before its acknowledgement counts (6)': {
    rules: { needed: (known) => known.inSync },
  },
  'adds a member without the mark of the epoch (6)': {
    rules: { mayJoin: (heldLsn, commitLsn) => heldLsn >= commitLsn },
  },
  'lets a store join again that an operator removed': {
    rules: { isRemoved: () => false },
  },
  'requires more in-sync stores than there are': {
    rules: { mayNeed: () => true },
  },
  'takes appends before the mark of the epoch is applied (8)': {
    rules: { leads: () => true },
  },
  'truncates by lsn alone (9)': {
    rules: {
      reconcile(leader, last) {
        if (last.lsn < leader.base.lsn) return { type: 'snapshot' }
        if (last.lsn <= leader.last.lsn) return { type: 'settled' }
        return { type: 'truncate', epoch: last.epoch, lsn: leader.last.lsn }
      },
    },
  },
  'applies entries before its journal agrees with the leader (9)': {
    rules: { applicableLsn: (commitLsn, { last }) => Math.min(commitLsn, last.lsn) },
  },
  'trims entries that not all needed stores have applied (9)': {
    rules: { trimLsn: () => Infinity },
  },
  'reports pending appends as not done when it loses the lead (11)': {
    rules: { afterTheLead: () => ({ code: 'NOT_LEADER' }) },
  },
  'creates a new record after somebody deleted that of its cluster (12)': {
    rules: { mayCreate: () => true },
  },
  'leads in an epoch that somebody may have led before the record was lost (1)': {
    rules: { epochBehind: (known) => known + 1 },
  },
  'continues to lead after a restart, without a new epoch (12)': {
    rules: { isOwn: (leader, { storeId }) => leader?.storeId === storeId },
  },
  'confirms its lead without the others': {
    rules: { confirmed: () => Infinity },
  },
  'answers a linearizable read before it has applied what was confirmed': {
    rules: { isReadable: () => true },
  },
  'accepts the answer to an earlier question for a later read': {
    rules: { isAnswered: () => true },
  },
  'reuses the store id of an emptied disk': { reusesStoreIds: true },
  'decides conditions only on events of its own lead': { forgetsNumbers: true },
}

/**
 * Rules that no mutation breaks.
 *
 * Without `attemptFailed` a member could withdraw its promise while its request may still succeed.
 * It would acknowledge only entries that it has itself, and then be the one that leads. No seed
 * among several thousand noticed that, so the rule is only a precaution.
 */
export const unbroken: readonly (keyof Rules)[] = ['attemptFailed']
