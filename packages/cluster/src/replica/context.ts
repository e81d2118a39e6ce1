/** The state and the options of a member that all its roles share. */
import { Applier } from './applier.js'
import { CoordinatorAccess } from './coordinator-access.js'
import type { Effect } from './effect.js'
import { Facts } from './facts.js'
import { JournalIndex } from './journal-index.js'
import type { PeerMessage, PeerMessageBody, Sender } from './messages.js'
import { type ReplicaOptions, type RestoredState, sizeStepBytes } from './options.js'

export interface Context {
  readonly options: ReplicaOptions
  readonly self: Sender
  readonly facts: Facts
  readonly journal: JournalIndex
  readonly applier: Applier
  readonly coordinator: CoordinatorAccess
  /** Names of the other members, as discovered. */
  peers: readonly string[]
  /** Whether every discovered peer was heard from and has never belonged to a cluster. */
  peersVirgin: boolean
  /** Stores that lead only if no other one can: they have no room for writes, or are damaged. */
  shortOfRoom: ReadonlySet<string>
  /** Whether a process can read the log, by its incarnation. Undefined while every version can. */
  canRead: ReadonlyMap<string, boolean> | undefined
  /**
   * Number of the latest `reconcile` request. It starts at a random number, so that a late answer
   * to an earlier process of this member does not match.
   */
  request: number
  /**
   * Milliseconds that this process has observed. A pause of the process counts `tickMsMax` at most.
   */
  nowMs: number
  /**
   * The driver's clock at the last tick, which includes pauses; undefined before the first tick.
   */
  clockMs: number | undefined
  emit(effect: Effect): void
  send(to: string, epoch: number, body: PeerMessageBody, toStoreId?: string): void
  /**
   * Ends this member's part in replication; `reopen` says that opening its files again may help.
   */
  halt(reason: string, reopen?: boolean): void
}

/** Creates the context of a member that starts. */
export function contextOf(
  options: ReplicaOptions,
  restored: RestoredState,
  { emit, halt }: Pick<Context, 'emit' | 'halt'>,
): Context {
  const { member, storeId, incarnation } = options
  const journal = new JournalIndex(restored.journal, sizeStepBytes(options.limits))
  const context: Context = {
    options,
    self: { member, storeId, incarnation },
    facts: new Facts(restored.facts, options.rules, emit),
    journal,
    applier: new Applier(restored.appliedLsn, journal, emit),
    coordinator: new CoordinatorAccess(emit),
    peers: [],
    peersVirgin: false,
    shortOfRoom: new Set(),
    canRead: undefined,
    request: Math.floor(options.random() * 2 ** 31),
    nowMs: 0,
    clockMs: undefined,
    emit,
    send: (to, epoch, body, toStoreId) => {
      const message: PeerMessage = { toStoreId, body, ...envelope(context, epoch) }
      emit({ type: 'send', to, message })
    },
    halt,
  }
  return context
}

/** The envelope of every message that this member sends in an epoch. */
export function envelope(context: Context, epoch: number): Omit<PeerMessage, 'body'> {
  return { from: context.self, clusterId: context.facts.clusterId!, epoch }
}
