/**
 * The cluster as an abstract-level store. A write is proposed to the cluster, and resolves when it
 * is committed and applied here. Reads return the applied state. Writes of other members emit the
 * `write` event as local writes do, so that live readers on followers wake up.
 */
import type { Database, LogBucket, SegmentSpace } from '@goethe/core'
import { AbstractIterator, type AbstractIteratorOptions, AbstractLevel } from 'abstract-level'
import type { AbstractSnapshot, AbstractSeekOptions } from 'abstract-level'
import type { AppliedStore } from './applied-store.js'
import { type Operation, decodeOperations, encodeOperations } from './operation-codec.js'

/** Replicates writes to all members. */
export interface Replication {
  /**
   * Resolves when the operations are committed and applied here, in the order of the calls. Rejects
   * with GOETHE_NOT_LEADER or GOETHE_UNAVAILABLE if nothing was written, and with
   * GOETHE_OUTCOME_UNKNOWN if the operations may have been written.
   */
  propose(operations: Uint8Array): Promise<void>
  /**
   * For linearizable reads: resolves when everything that was acknowledged or visible to anybody
   * before is applied here. The leader knows this after the in-sync set has confirmed that it still
   * leads; a follower asks the leader. Rejects with GOETHE_UNAVAILABLE if they do not answer or the
   * leader changes meanwhile, and with GOETHE_NOT_LEADER if this member hears no leader or is far
   * behind.
   */
  confirm(): Promise<void>
  /**
   * Calls the listener, in order, for every applied entry that no successful `propose` of this
   * member wrote. A `propose` of an earlier entry must have resolved one turn of the event loop
   * before. Returns a function that removes the listener.
   */
  onApplied(listener: (operations: Uint8Array) => void): () => void
  /**
   * Drops the entries that this member's journal has now, so that its store can free or erase their bytes.
   * Entries stay if they are not applied within a second, or if a follower is catching up with them.
   */
  releaseJournal?(): Promise<void>
}

export interface ReplicatedLevelOptions {
  /** Encodings of abstract-level. Default `view`, because the store holds bytes. */
  keyEncoding?: string
  valueEncoding?: string
}

interface LocalCopy {
  database: Database
  prefix: Bytes
  releaseJournal?(): Promise<void>
  onDamage?(damage: Error): void
}

type Bytes = Uint8Array
type PrivateOperation =
  | { type: 'put'; key: Bytes; value: Bytes; replaces?: boolean }
  | { type: 'del'; key: Bytes }
type IteratorOptions = AbstractIteratorOptions<Bytes, Bytes>
type ReadOptions = { snapshot?: AbstractSnapshot | undefined; emptyIfDamaged?: boolean }

const views = { keyEncoding: 'view', valueEncoding: 'view' } as const
/** Number of keys that `clear` deletes with one entry. */
const clearKeysMax = 1000

/**
 * Closing this level leaves its store and the replication open, because the next level uses them.
 */
export class ReplicatedLevel<K = Bytes, V = Bytes> extends AbstractLevel<Bytes, K, V> {
  /** On the leader of a cluster with a bucket. */
  bucket: LogBucket | undefined
  readonly #store: AppliedStore
  readonly #replication: Replication
  #stopListening: (() => void) | undefined

  constructor(store: AppliedStore, replication: Replication, options: ReplicatedLevelOptions = {}) {
    const { supports } = store.root
    super(
      {
        encodings: { view: true },
        permanence: supports.permanence ?? true,
        createIfMissing: supports.createIfMissing ?? false,
        errorIfExists: supports.errorIfExists ?? false,
        explicitSnapshots: supports.explicitSnapshots ?? false,
        implicitSnapshots: supports.implicitSnapshots ?? false,
        has: supports.has ?? false,
        // Tells the log that it may write the next commit before this one is done.
        ...{ orderedBatches: true },
        // Tells the log that this store has `confirm`.
        ...{ confirm: true },
      },
      { ...views, ...options },
    )
    this.#store = store
    this.#replication = replication
  }

  /** For the log, which frees the disk space of removed events in each copy separately. */
  get localCopy(): LocalCopy {
    const { root, level } = this.#store
    const prefix = level.prefixKey(new Uint8Array(0), 'view', true)
    const releaseJournal = async (): Promise<void> => this.#replication.releaseJournal?.()
    const onDamage = (damage: Error): void => this.#store.noteDamage(damage)
    return { database: root as unknown as Database, prefix, releaseJournal, onDamage }
  }

  /** The disk space of the local copy's segments, if it has some. */
  get space(): SegmentSpace | undefined {
    return this.#store.root.space
  }

  /** Throws if the path of the local database now leads to another directory, where others may write. */
  checkPlace(): void {
    this.#store.root.checkPlace?.()
  }

  /** Resolves when everything that was acknowledged before the call is applied here; see `Replication.confirm`. */
  confirm(): Promise<void> {
    return this.#replication.confirm()
  }

  async _open(options: { createIfMissing?: boolean; errorIfExists?: boolean }): Promise<void> {
    if (this.#store.root.status !== 'open') await this.#store.open(options)
    this.#stopListening = this.#replication.onApplied((bytes) => this.#onApplied(bytes))
  }

  async _close(): Promise<void> {
    this.#stopListening?.()
  }

  _get(key: Bytes, options: ReadOptions): Promise<Bytes | undefined> {
    return this.#store.level.get<Bytes, Bytes>(key, reading(options))
  }

  _getMany(keys: Bytes[], options: ReadOptions): Promise<(Bytes | undefined)[]> {
    return this.#store.level.getMany<Bytes, Bytes>(keys, reading(options))
  }

  _has(key: Bytes, options: ReadOptions): Promise<boolean> {
    return this.#store.level.has<Bytes>(key, reading(options))
  }

  _hasMany(keys: Bytes[], options: ReadOptions): Promise<boolean[]> {
    return this.#store.level.hasMany<Bytes>(keys, reading(options))
  }

  _iterator(options: IteratorOptions): ReplicatedIterator<K, V> {
    return new ReplicatedIterator(
      this,
      this.#store.level.iterator({ ...options, ...views }),
      options,
    )
  }

  // The options include `owner`, so the snapshot closes together with this level, not with the
  // store.
  _snapshot(options: object): AbstractSnapshot {
    return this.#store.level.snapshot(options)
  }

  async _put(key: Bytes, value: Bytes): Promise<void> {
    await this._batch([{ type: 'put', key, value }])
  }

  async _del(key: Bytes): Promise<void> {
    await this._batch([{ type: 'del', key }])
  }

  async _batch(operations: readonly PrivateOperation[]): Promise<void> {
    if (operations.length === 0) return
    await this.#replication.propose(encodeOperations(operations))
  }

  async _clear(options: IteratorOptions): Promise<void> {
    await using keys = this.#store.level.keys<Bytes>({ ...options, keyEncoding: 'view' })
    for (;;) {
      const some = await keys.nextv(clearKeysMax)
      if (some.length === 0) return
      await this._batch(some.map((key) => ({ type: 'del', key })))
    }
  }

  #onApplied(bytes: Uint8Array): void {
    if (this.status !== 'open' || this.listenerCount('write') === 0) return
    const operations = decodeOperations(bytes)
    if (operations.length > 0)
      this.emit(
        'write',
        operations.map((one) => this.#written(one)),
      )
  }

  /** Describes an operation like abstract-level does for a write of bytes. */
  #written(operation: Operation): object {
    const keyEncoding = this.keyEncoding('view')
    const encodedKey = operation.key
    if (operation.type === 'del') return { keyEncoding, encodedKey, ...operation }
    const valueEncoding = this.valueEncoding('view')
    const encodedValue = operation.value
    return { keyEncoding, valueEncoding, encodedKey, encodedValue, ...operation }
  }
}

class ReplicatedIterator<K, V> extends AbstractIterator<ReplicatedLevel<K, V>, K, V> {
  readonly #below: AbstractIterator<any, Bytes, Bytes>

  constructor(
    level: ReplicatedLevel<K, V>,
    below: AbstractIterator<any, Bytes, Bytes>,
    options: IteratorOptions,
  ) {
    super(level, options as AbstractIteratorOptions<any, any>)
    this.#below = below
  }

  _next(): Promise<[Bytes, Bytes] | undefined> {
    return this.#below.next()
  }

  _nextv(size: number): Promise<[Bytes, Bytes][]> {
    return this.#below.nextv(size)
  }

  _all(): Promise<[Bytes, Bytes][]> {
    return this.#below.all()
  }

  _seek(target: Bytes, _options: AbstractSeekOptions<Bytes>): void {
    this.#below.seek(target, { keyEncoding: 'view' })
  }

  _close(): Promise<void> {
    return this.#below.close()
  }
}

function reading({ snapshot, emptyIfDamaged }: ReadOptions): typeof views & ReadOptions {
  if (emptyIfDamaged === true) return { snapshot, emptyIfDamaged, ...views }
  return snapshot === undefined ? views : { snapshot, ...views }
}
