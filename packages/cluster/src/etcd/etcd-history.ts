/**
 * Keeps the renewals of one key from filling etcd. etcd keeps every revision until somebody compacts it, and refuses all
 * writes at its quota.
 *
 * A compaction removes the history of all keys. So this compacts only an etcd that nobody else uses, which the counters
 * of the key prove without further permissions. A compaction changes neither the value nor the `mod_revision` of a key,
 * so it affects no compare-and-set.
 */
import { create } from '@bufbuild/protobuf'
import { CompactionRequestSchema, RangeRequestSchema } from '../gen/etcdserverpb/rpc_pb.js'
import type { KeyValue } from '../gen/mvccpb/kv_pb.js'
import type { EtcdClient } from './etcd-client.js'
import type { EtcdFailure } from './etcd-failure.js'
import { compaction, range } from './etcd-methods.js'

export interface HistoryLimits {
  /** How many revisions a compaction leaves, and how many writes lie between two compactions. */
  readonly kept: bigint
  /** So many old revisions of the key show that nobody else compacts either. */
  readonly piledUp: bigint
}

/** At one renewal in three seconds, these are 50 minutes, and a week or a tenth of etcd's default quota. */
const defaultLimits: HistoryLimits = { kept: 1000n, piledUp: 200_000n }

/** An empty etcd is at revision 1. */
const firstWriteRevision = 2n

export class EtcdHistory {
  readonly #client: Pick<EtcdClient, 'call'>
  readonly #key: Uint8Array
  readonly #onUncompacted: ((reason: string) => void) | undefined
  readonly #limits: HistoryLimits
  #writes = 0n

  constructor(
    client: Pick<EtcdClient, 'call'>,
    key: Uint8Array,
    onUncompacted: ((reason: string) => void) | undefined,
    limits: HistoryLimits = defaultLimits,
  ) {
    this.#client = client
    this.#key = key
    this.#onUncompacted = onUncompacted
    this.#limits = limits
  }

  /** Call it after each write of the key. Never rejects, because a later call makes up for a failure. */
  async written(revision: bigint): Promise<void> {
    const { kept } = this.#limits
    if (revision <= 2n * kept || this.#writes++ % kept !== 0n) return
    await this.#maintain().catch(() => undefined)
  }

  async #maintain(): Promise<void> {
    const { header, kvs } = await this.#client.call(
      range,
      create(RangeRequestSchema, { key: this.#key }),
    )
    const [pair] = kvs
    if (pair === undefined || header === undefined || pair.version <= this.#limits.kept) return
    const obstacle = (await this.#isAlone(pair, header.revision))
      ? await this.#compact(header.revision - this.#limits.kept)
      : 'other keys may have a history there, which a compaction would remove too'
    if (obstacle !== undefined && (await this.#pilesUp(pair))) this.#onUncompacted?.(obstacle)
  }

  /** Whether only this key was written since its creation, and no other key is left from before. */
  async #isAlone({ createRevision, version }: KeyValue, revision: bigint): Promise<boolean> {
    // etcd's revision counts the writes of all keys, and a key's `version` counts its own.
    if (revision - createRevision + 1n !== version) return false
    if (createRevision === firstWriteRevision) return true
    // In etcd, this range stands for all keys.
    const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true }
    try {
      return (await this.#client.call(range, create(RangeRequestSchema, all))).count === 1n
    } catch (failure) {
      if (isForbidden(failure)) return false
      throw failure
    }
  }

  /** Resolves with the reason if etcd does not allow it. */
  async #compact(revision: bigint): Promise<string | undefined> {
    try {
      await this.#client.call(compaction, create(CompactionRequestSchema, { revision }))
      return undefined
    } catch (failure) {
      if (isForbidden(failure)) return 'etcd does not allow this user to compact'
      throw failure
    }
  }

  /** Whether etcd still has the key as it was about `piledUp` writes ago. Rejects if somebody has compacted that. */
  async #pilesUp({ createRevision, modRevision, version }: KeyValue): Promise<boolean> {
    const { piledUp } = this.#limits
    if (version <= piledUp) return false
    // This assumes that other keys have used their revisions evenly.
    const revision = modRevision - ((modRevision - createRevision) * piledUp) / (version - 1n)
    const { kvs } = await this.#client.call(
      range,
      create(RangeRequestSchema, { key: this.#key, revision }),
    )
    return kvs.some((old) => version - old.version >= piledUp / 2n)
  }
}

function isForbidden(failure: unknown): boolean {
  return (failure as EtcdFailure).error.code === 'GOETHE_FORBIDDEN'
}
