/**
 * Stores (members' disks) that an operator removes from the cluster or admits again. This class keeps the requests
 * until the cluster's record in the coordinator has them. From then on the record decides, whoever leads.
 */
import { removedMax } from '../coordinator/record-bounds.js'
import type { ClusterRecord, MemberStore } from '../record.js'
import type { InSyncSet } from './in-sync-set.js'
import { type Rules, isRemoved } from './rules.js'

export class Removals {
  readonly #wanted = new Map<string, MemberStore>()
  readonly #admitted = new Set<string>()

  constructor(
    private readonly set: InSyncSet,
    private readonly rules: Rules,
  ) {}

  add(stores: readonly MemberStore[]): void {
    for (const { member, storeId } of stores) {
      this.#wanted.set(storeId, { member, storeId })
      this.#admitted.delete(storeId)
    }
  }

  /**
   * Admits the stores again that were removed under this name. They may join once the record says
   * so.
   */
  admit(member: string): void {
    const stores = [...this.#wanted.values(), ...(this.set.record.removed ?? [])]
    for (const store of stores.filter((one) => one.member === member)) {
      this.#wanted.delete(store.storeId)
      this.#admitted.add(store.storeId)
    }
  }

  has(storeId: string): boolean {
    return this.#wanted.has(storeId) || this.rules.isRemoved(this.set.record, storeId)
  }

  /** The change that the record needs, or undefined if it needs none. */
  get missing(): Pick<ClusterRecord, 'removed'> | undefined {
    const { record } = this.set
    const { removed = [] } = record
    const left = removed.filter(({ storeId }) => !this.#admitted.has(storeId))
    const news = [...this.#wanted.values()].filter(({ storeId }) => !isRemoved(record, storeId))
    if (news.length === 0 && left.length === removed.length) return undefined
    const wanted = [...left, ...news].slice(-removedMax)
    return { removed: wanted.length === 0 ? undefined : wanted }
  }
}
