/**
 * Reads the store for `verify`: sublevel by sublevel in order, with progress reports in between,
 * and single entries beside that. An unreadable entry is reported as a problem like any other.
 */
import type { AbortSignalLike } from '../../../../contract/api/abort-signal.js'
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { type GoetheError, abortedError, isGoetheError } from '../../../../contract/errors.js'
import type { BlockName } from '../../../format/commit-record.js'
import { type TopicRecord, decodeTopicRecord } from '../../../../contract/format/topic-record.js'
import {
  type KeyRange,
  type Keyspace,
  type KeyspaceName,
  type Keyspaces,
  keyspaceNames,
} from '../../../store/keyspace.js'
import type { Store } from '../../../store/store.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { decoded } from '../../../store/stored-entry.js'
import { type Damage, damageAround } from '../../../store/damaged-range.js'

export type Problem = Extract<VerifyStep, { type: 'problem' }>
export type Phase = Extract<VerifyStep, { type: 'progress' }>['phase']

/**
 * Entries checked at the same time: enough to keep a disk busy, and few enough to need little
 * memory.
 */
const checksMax = 256

export class VerifyReads {
  readonly #store: Store
  readonly #signal: AbortSignalLike | undefined
  readonly #snapshot: ReturnType<Store['snapshot']>
  #lastRecord: { topic: string; record: Promise<TopicRecord | undefined> } | undefined
  #checked = 0
  #hasWrites = false
  readonly #onWrite = (): void => void (this.#hasWrites = true)
  /** Problems with unreadable entries that were not yielded yet. */
  #unreadable: Problem[] = []

  constructor(store: Store, signal: AbortSignalLike | undefined) {
    this.#store = store
    this.#signal = signal
    this.#snapshot = store.snapshot()
    if (this.#snapshot === undefined) store.root.on('write', this.#onWrite)
  }

  get keyspaces(): Keyspaces {
    return this.#store.keyspaces
  }

  /** False if the store has no snapshots, so that entries may change between two reads. */
  get isOneMoment(): boolean {
    return this.#snapshot !== undefined
  }

  /** True if all reads so far have seen the same entries, with or without a snapshot. */
  async isUnchanged(): Promise<boolean> {
    if (this.#snapshot === undefined) await this.#store.written()
    return !this.#hasWrites
  }

  async close(): Promise<void> {
    this.#store.root.off('write', this.#onWrite)
    await this.#snapshot?.close()
  }

  /** Reads one entry; undefined if it does not exist or cannot be read. */
  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    const read = this.#store.get(key, this.#snapshot)
    return read.catch((error: unknown) => this.#noteUnreadable(error, key))
  }

  /** Reads several entries; undefined as for `get`. */
  async getMany(keys: Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    const read = this.#store.getMany(keys, this.#snapshot)
    return read.catch(() => Promise.all(keys.map((key) => this.get(key))))
  }

  /** Yields the entries of a range, as far as they can be read. */
  async *entries(range: KeyRange): AsyncGenerator<StoreEntry> {
    try {
      yield* this.#store.scan(range, { snapshot: this.#snapshot })
    } catch (error) {
      this.#noteUnreadable(error, range.gte!)
    }
  }

  /** Finds the events of a damaged block; undefined if further damage prevents that. */
  async damageAround(name: BlockName): Promise<Damage | undefined> {
    return damageAround(this.#store, name, this.#snapshot).catch((error: unknown) => {
      if (isUnreadable(error)) return undefined
      throw error
    })
  }

  /** Reads the first entry of a range, or the last one in reverse; undefined as for `get`. */
  async first(range: KeyRange, reverse = false): Promise<StoreEntry | undefined> {
    const read = this.#store.first(range, { reverse, snapshot: this.#snapshot })
    return read.catch((error: unknown) => this.#noteUnreadable(error, range.gte!))
  }

  /**
   * Returns the record of a topic. Keeps the last one, because entries come topic by topic. Without
   * a snapshot, the record may change, so it is read each time.
   */
  record(topic: string): Promise<TopicRecord | undefined> {
    if (this.#snapshot === undefined) return this.#readRecord(topic)
    if (this.#lastRecord?.topic !== topic)
      this.#lastRecord = { topic, record: this.#readRecord(topic) }
    return this.#lastRecord.record
  }

  async #readRecord(topic: string): Promise<TopicRecord | undefined> {
    const value = await this.get(this.keyspaces.topics.key(topic))
    const record = value && decoded(() => decodeTopicRecord(value))
    return record instanceof Error ? undefined : record
  }

  /** Notes an unreadable entry. The caller then also reports it as missing. */
  #noteUnreadable(error: unknown, key: Uint8Array): undefined {
    if (!isUnreadable(error)) throw error
    const { keyspaces } = this.#store
    const keyspace = keyspaceNames.find((name) => keyspaces[name].owns(key)) ?? 'events'
    this.#unreadable.push(problem(keyspace, undefined, key, error.message))
  }

  /** Reports progress beside a walk. Throws if the caller has aborted. */
  progress(phase: Phase): VerifyStep {
    if (this.#signal?.aborted) throw abortedError(this.#signal)
    return { type: 'progress', phase, checked: ++this.#checked }
  }

  /** Yields the entries that `get` and `first` could not read since the last call. */
  *unreadable(): Generator<VerifyStep, void, undefined> {
    const found = this.#unreadable
    this.#unreadable = []
    yield* found
  }

  /**
   * Yields the problems of the entries of a sublevel, in their order. It checks many entries at the
   * same time, so that one that waits for the disk does not delay the next ones.
   */
  async *each(
    keyspace: Keyspace,
    phase: Phase,
    check: (entry: StoreEntry) => Promise<Problem[]>,
  ): AsyncGenerator<VerifyStep> {
    let checks: Promise<Problem[]>[] = []
    // A walk never ends with an entry, so no check is left over.
    for await (const step of this.walk(keyspace, phase)) {
      const isEntry = Array.isArray(step)
      if (isEntry) checks.push(check(step))
      if (isEntry && checks.length < checksMax) continue
      for (const problems of await Promise.all(checks)) yield* problems
      checks = []
      if (!isEntry) yield step
    }
  }

  /**
   * Yields the entries of a sublevel, with progress reports in between. If the rest cannot be read,
   * it yields a problem.
   */
  async *walk(keyspace: Keyspace, phase: Phase): AsyncGenerator<StoreEntry | VerifyStep> {
    const scan = this.#store.scan(keyspace.range(), { snapshot: this.#snapshot })
    try {
      for (;;) {
        if (this.#signal?.aborted) throw abortedError(this.#signal)
        const entries = await scan.next()
        if (entries.length === 0) break
        for (const entry of entries) {
          yield entry
          if (this.#unreadable.length > 0) yield* this.unreadable()
        }
        this.#checked += entries.length
        yield { type: 'progress', phase, checked: this.#checked }
      }
    } catch (error) {
      if (!isUnreadable(error)) throw error
      yield problem(keyspace.name, undefined, keyspace.prefix, error.message)
    } finally {
      await scan.close()
    }
  }
}

export function problem(
  keyspace: KeyspaceName,
  topic: string | undefined,
  key: Uint8Array,
  message: string,
): Problem {
  return { type: 'problem', keyspace, topic, key: key.toHex(), message }
}

/** True for errors that concern only a part of the store. A store that has failed or closed is not damaged. */
function isUnreadable(error: unknown): error is GoetheError {
  if (isGoetheError(error, 'GOETHE_CORRUPT')) return true
  // The errors of a disk and of LevelDB have no code of Goethe.
  return isGoetheError(error, 'GOETHE_READ_FAILED') && !isGoetheError(error.cause)
}
