/**
 * The in-sync set, which has the stores that hold every committed entry, as the leader knows it while changes may be in
 * flight (rules 5 and 6 in docs/internals/replication.md). The set is part of the *record*, which a coordinator such as
 * etcd keeps. The record's *token* changes with each write, for compare-and-set.
 *
 * A change with an unknown outcome may have succeeded, or may still succeed as long as the record has the same token.
 * Until the token changes, the stored record may be any of several, and a commit needs the stores of all of them.
 *
 * Within an epoch only its leader changes the record. If the leader reads a record that it cannot have written,
 * somebody has put back an older one. That record may name a store that was removed since and lacks committed entries,
 * so the leader does not adopt it. The leader writes its own record again, and until that is done a commit needs the
 * stores of both.
 *
 * `rules` has the decisions that a simulation replaces to check itself. In production, `needed` is the union of the
 * sets, `fewest` is the record's `minInSync`, `afterRefusal` keeps all attempts, and `isWritten` tells whether the
 * record equals one of the others, apart from renewals.
 */
import type { ClusterRecord, MemberStore } from '../record.js'
import { type Rules, unionOf } from './rules.js'

export class InSyncSet {
  #record: ClusterRecord
  #token: string
  #attempts: readonly ClusterRecord[] = []
  /** The stored record, if this leader has not written it. */
  #foreign: ClusterRecord | undefined

  constructor(
    record: ClusterRecord,
    token: string,
    private readonly rules: Rules,
  ) {
    this.#record = record
    this.#token = token
  }

  /** The record as it was last known. */
  get record(): ClusterRecord {
    return this.#record
  }

  get token(): string {
    return this.#token
  }

  /** Whether the stored record may differ from `record`. */
  get uncertain(): boolean {
    return this.#attempts.length > 0 || this.displaced
  }

  /** Whether somebody has replaced the known record, so that the leader has to write it again. */
  get displaced(): boolean {
    return this.#foreign !== undefined
  }

  /** The stores whose acknowledgements a commit needs. */
  get needed(): readonly MemberStore[] {
    const needed = this.rules.needed(this.#record, this.#attempts)
    return this.#foreign === undefined ? needed : unionOf([{ inSync: needed }, this.#foreign])
  }

  /** Whether each set that may be the stored one has enough stores for a commit. */
  get large(): boolean {
    const foreign = this.#foreign === undefined ? [] : [this.#foreign]
    return [this.#record, ...this.#attempts, ...foreign].every(
      (record) => record.inSync.length >= this.rules.fewest(record),
    )
  }

  has(storeId: string): boolean {
    return this.#record.inSync.some((store) => store.storeId === storeId)
  }

  /** The leader is about to request this change, with the last known token. */
  attempt(record: ClusterRecord): void {
    this.#attempts = [...this.#attempts, record]
  }

  /**
   * The latest attempt succeeded. The earlier ones have failed, because they named an outdated
   * token.
   */
  changed(token: string): void {
    this.#record = this.#attempts.at(-1)!
    this.#token = token
    this.#attempts = []
    this.#foreign = undefined
  }

  /**
   * The latest attempt was refused, because the token has changed. Any of the attempts may have
   * changed it, even the latest if the network delivered that request twice. The next read tells.
   */
  refused(): void {
    this.#attempts = this.rules.afterRefusal(this.#attempts)
  }

  /**
   * Takes a record that was read and names this leader. As long as its token is the same, the
   * attempts may still succeed.
   */
  read(record: ClusterRecord, token: string): void {
    if (token === this.#token) return
    this.#token = token
    if (!this.rules.isWritten(record, [this.#record, ...this.#attempts])) {
      this.#foreign = record
      return
    }
    this.#record = record
    this.#attempts = []
    this.#foreign = undefined
  }
}
