/**
 * A coordinator that keeps the record in one key of etcd. The token is the key's `mod_revision`.
 */
import { create } from '@bufbuild/protobuf'
import { type AbortSignalLike, ArgumentError, type GoetheError } from '@goethe/core'
import { EtcdClient, type EtcdOptions } from '../etcd/etcd-client.js'
import type { EtcdFailure } from '../etcd/etcd-failure.js'
import { EtcdHistory } from '../etcd/etcd-history.js'
import { range, transaction } from '../etcd/etcd-methods.js'
import { etcdWatch } from '../etcd/etcd-watch.js'
import {
  Compare_CompareResult,
  Compare_CompareTarget,
  RangeRequestSchema,
  TxnRequestSchema,
} from '../gen/etcdserverpb/rpc_pb.js'
import type { ClusterRecord } from '../record.js'
import type { ChangeOutcome, Coordinator, VersionedRecord } from './coordinator.js'
import { checkRecord } from './record-bounds.js'
import { recordJson, recordOfJson } from './record-json.js'

export interface EtcdCoordinatorOptions extends EtcdOptions {
  /** The key of the record. Default: goethe. */
  key?: string
  /** Called with the reason when a watch is interrupted, for logs. */
  onProblem?: (error: GoetheError) => void
  /** Called with the reason if old revisions of the record pile up, and only an operator can compact them. */
  onUncompacted?: (reason: string) => void
}

export class EtcdCoordinator implements Coordinator {
  readonly name = 'etcd'
  readonly #client: EtcdClient
  readonly #key: Uint8Array
  readonly #history: EtcdHistory
  readonly #where: string
  readonly #onProblem: ((error: GoetheError) => void) | undefined

  constructor({ key = 'goethe', onProblem, onUncompacted, ...options }: EtcdCoordinatorOptions) {
    if (typeof key !== 'string' || key === '')
      throw new ArgumentError("'key' must be a non-empty string")
    this.#client = new EtcdClient(options)
    this.#key = Buffer.from(key)
    this.#history = new EtcdHistory(this.#client, this.#key, onUncompacted)
    this.#where = `key ${JSON.stringify(key)} of etcd`
    this.#onProblem = onProblem
  }

  async read(signal?: AbortSignalLike): Promise<VersionedRecord | undefined> {
    const request = create(RangeRequestSchema, { key: this.#key })
    const response = await this.#client
      .call(range, request, signal)
      .catch((failure: EtcdFailure) => Promise.reject(failure.error))
    const [pair] = response.kvs
    if (pair === undefined) return undefined
    const text = Buffer.from(pair.value).toString('utf8')
    return { record: recordOfJson(text, this.#where), token: `${pair.modRevision}` }
  }

  change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome> {
    checkRecord(record)
    return this.#change(token, record)
  }

  watch(onChange: () => void): () => void {
    const onProblem = this.#onProblem
    return etcdWatch(this.#client, this.#key, {
      onChange,
      ...(onProblem !== undefined && { onProblem }),
    })
  }

  close(): Promise<void> {
    return this.#client.close()
  }

  async #change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome> {
    // Not a revision of etcd, so no record has this token.
    if (token !== undefined && !/^[1-9]\d{0,18}$/.test(token)) return { outcome: 'refused' }
    const key = this.#key
    const request = create(TxnRequestSchema, {
      compare: [
        {
          key,
          result: Compare_CompareResult.EQUAL,
          target: Compare_CompareTarget.MOD,
          // The revision of a key that does not exist is 0.
          targetUnion: { case: 'modRevision', value: BigInt(token ?? 0) },
        },
      ],
      success: [
        { request: { case: 'requestPut', value: { key, value: Buffer.from(recordJson(record)) } } },
      ],
    })
    try {
      const { succeeded, header } = await this.#client.call(transaction, request)
      // etcd keeps every revision of the key, so the history compacts old ones now and then.
      if (succeeded) void this.#history.written(header?.revision ?? 0n)
      return succeeded
        ? { outcome: 'changed', token: `${header?.revision}` }
        : { outcome: 'refused' }
    } catch (error) {
      // `isCertain` means that etcd has not executed the request, and never will.
      const { isCertain, error: cause } = error as EtcdFailure
      return { outcome: isCertain ? 'failed' : 'unknown', cause }
    }
  }
}
