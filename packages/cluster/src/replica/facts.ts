/**
 * The few facts that a member must not forget at a restart, like the term and the vote in Raft, and whether they are on
 * disk (rule 2 in docs/internals/replication.md). They are its cluster, the highest epoch (term of leadership) that it
 * has seen, its own attempt to lead, and the epoch that it has granted to another member.
 */
import type { Effect } from './effect.js'
import type { Rules } from './rules.js'
import type { DurableFacts } from './durable-facts.js'

export class Facts {
  #facts: DurableFacts
  /** The number of the latest write of the facts. `#persisted` is that of the latest one on disk. */
  #ticket = 0
  #persisted = 0

  constructor(
    restored: DurableFacts,
    private readonly rules: Rules,
    private readonly emit: (effect: Effect) => void,
  ) {
    this.#facts = rules.restore(restored)
  }

  get clusterId(): string | undefined {
    return this.#facts.clusterId
  }

  get seenEpoch(): number {
    return this.#facts.seenEpoch
  }

  /**
   * This member's attempt to lead, as long as it may still succeed. Its `token` is the version of the coordinator's
   * record that the attempt's compare-and-set expects.
   */
  get attempt(): DurableFacts['attempt'] {
    return this.#facts.attempt
  }

  /** Only in a cluster without a coordinator, where the named leader needs a majority to grant it each epoch. */
  get granted(): DurableFacts['granted'] {
    return this.#facts.granted
  }

  /** The highest epoch that another store has, or may still get. */
  get othersEpoch(): number {
    return Math.max(this.seenEpoch, this.granted?.epoch ?? 0)
  }

  /** The lowest epoch whose messages this member still accepts. */
  get fence(): number {
    return this.rules.fence(this.#facts)
  }

  /**
   * Whether all facts are on disk. Until then this member must not send anything that relies on
   * them.
   */
  get durable(): boolean {
    return this.rules.isDurable(this.#persisted, this.#ticket)
  }

  /**
   * Notes that an epoch exists. An own attempt for this epoch or a lower one is over, because the
   * record has moved on.
   */
  see(epoch: number, clusterId: string): void {
    const { attempt, granted, seenEpoch } = this.#facts
    const left = attempt !== undefined && attempt.epoch <= epoch ? undefined : attempt
    if (epoch <= seenEpoch && clusterId === this.clusterId && left === attempt) return
    const open = granted !== undefined && granted.epoch > epoch ? { granted } : {}
    this.#change({ clusterId, seenEpoch: Math.max(epoch, seenEpoch), attempt: left, ...open })
  }

  /** Notes that this member is about to try to lead in `epoch`. */
  promise(epoch: number, token: string | undefined): void {
    const { attempt } = this.#facts
    if (attempt?.epoch === epoch && attempt.token === token) return
    this.#change({ ...this.#facts, attempt: { epoch, token } })
  }

  /**
   * Whether this member may grant `epoch` to a store. It grants an epoch to one store only, which
   * may ask for it again until it leads.
   */
  mayGrant(epoch: number, storeId: string): boolean {
    const { granted, seenEpoch } = this.#facts
    const again = granted?.epoch === epoch && granted.storeId === storeId && epoch > seenEpoch
    return again || epoch > this.fence
  }

  grant(epoch: number, { storeId }: { readonly storeId: string }): void {
    const { granted } = this.#facts
    if (granted?.epoch === epoch && granted.storeId === storeId) return
    this.#change({ ...this.#facts, granted: { epoch, storeId } })
  }

  /** Removes this member's own attempt, which is known to have failed. */
  withdraw(): void {
    this.#change({ ...this.#facts, attempt: undefined })
  }

  /** Each write contains all facts, so only the latest one that is on disk counts. */
  persisted(ticket: number): void {
    this.#persisted = Math.max(this.#persisted, ticket)
  }

  #change(facts: DurableFacts): void {
    this.#facts = facts
    this.#ticket += 1
    this.emit({ type: 'persist-facts', ticket: this.#ticket, facts })
  }
}
