/** The points of its work at which the plain log calls its plugins. See `log-lifecycle.ts` for their start and stop. */
import type { Receipt } from '../contract/api/append-api.js'
import { Hook } from '../contract/support/hook.js'
import type { WorkOptions } from './append/work.js'
import type { PendingErasure } from './store/erasure-records.js'
import type { StoreOperation } from './store/store.js'

export class Hooks {
  /** An append also schedules or unschedules events. A function adds the necessary writes to `work`, or throws. */
  readonly scheduling = new Hook<[work: WorkOptions]>()
  /** This opening is about to make its first change. A function may add operations to that batch. */
  readonly firstChange = new Hook<[operations: StoreOperation[]]>()
  /** This log has committed events. `stored` returns the receipts of the appends that had new ones. */
  readonly commit = new Hook<[stored: () => readonly Receipt[]]>()

  // The others follow the writes of the store, so they also run on a replica.

  /** A write has added so many blocks of events. */
  readonly newBlocks = new Hook<[count: number]>()
  /** A write has deleted or replaced the block with this key. */
  readonly changedBlock = new Hook<[key: Uint8Array]>()
  /** A topic has no events up to this id any more. The hook may repeat what it has said before. */
  readonly removal = new Hook<[topic: string, throughId: bigint, isDeleted: boolean]>()
  /** A write has redacted or deleted events, whose bytes must now leave the memory and the files. */
  readonly erasure = new Hook<[erasure: PendingErasure]>()
}
