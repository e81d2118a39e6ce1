/**
 * Knows about when each topic had its last event, and which topics have none. Without it, the log has to search
 * for the index entry of a resting topic, and to make sure that a new topic is no old one with a lost record. A
 * search takes several times as long as a read by key. So a log that needs many reads the keys of its index, some
 * with each search, and then needs hardly any more.
 *
 * Each topic has three cells, which it may share with others. A cell has the latest interval of its topics. So no
 * topic has an entry after the earliest of its three intervals, and mostly it has one there.
 */
import { endOfHash, labelHash } from '../format/label-hash.js'
import { idBytes } from '../format/record.js'
import { trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'

export interface IndexedLog {
  readonly intervalNs: bigint
  lastId(): bigint
}

/** A program that needs fewer searches would not gain. */
const searchesMin = 128

/** A step takes a few milliseconds. */
const keysPerStep = 500

/** 8 MiB. With 300,000 topics, one in 150 still needs a search, and with a million one in 8. */
const cellCount = 2 ** 22
const cellsPerTopic = 3

/** What a cell says. The numbers between `earlier` and `later` count intervals. */
const noEntry = 0
const earlier = 1
const later = 0xffff

export class TopicCensus {
  readonly #store: Store
  readonly #log: IndexedLog
  #searches = 0
  #cells: Uint16Array | undefined
  /** The interval from which the cells count. */
  #origin = 0n
  /** The next step reads the keys before this one; undefined once the cells are complete. */
  #nextKey: Uint8Array | undefined
  #isReading = false

  constructor(store: Store, log: IndexedLog) {
    this.#store = store
    this.#log = log
    this.#nextKey = store.keyspaces.index.range().lt
  }

  /** True if the topic with this prefix in the index is known to have no events. */
  excludes(prefix: Uint8Array): boolean {
    return this.#earliestCell(prefix) === noEntry
  }

  /** The start of an interval after which that topic has no entry; undefined if none is known. */
  lastInterval(prefix: Uint8Array): bigint | undefined {
    const cell = this.#earliestCell(prefix)
    if (cell <= earlier || cell === later) return undefined
    return (this.#origin + BigInt(cell)) * this.#log.intervalNs
  }

  /** The index has an entry with this key. */
  noteEntry(key: Uint8Array): void {
    const cells = this.#cells
    if (cells === undefined) return
    const number = Number(trailingId(key) / this.#log.intervalNs - this.#origin)
    const cell = Math.min(Math.max(number, earlier), later)
    let hash = labelHash('tag', key, 0, key.length - idBytes)
    for (let left = cellsPerTopic; left > 0; left--, hash = endOfHash(hash))
      if (cells[hash % cellCount]! < cell) cells[hash % cellCount] = cell
  }

  /** A topic has needed a search. Reads some more keys if that happens often. */
  async noteSearch(): Promise<void> {
    if (++this.#searches < searchesMin || this.#nextKey === undefined || this.#isReading) return
    if (this.#cells === undefined) {
      this.#cells = new Uint16Array(cellCount)
      this.#origin = this.#log.lastId() / this.#log.intervalNs - BigInt(later >>> 1)
    }
    this.#isReading = true
    try {
      this.#nextKey = await this.#step(this.#nextKey)
    } catch {
      // Unreadable keys of other topics must not fail this call. The searches go on.
      this.#searches = 0
    } finally {
      this.#isReading = false
    }
  }

  /** Reads in reverse, so that the first key of a topic is enough. Returns the prefix of the last topic. */
  async #step(lt: Uint8Array): Promise<Uint8Array | undefined> {
    const range = { gte: this.#store.keyspaces.index.prefix, lt }
    const scan = this.#store.scan(range, { keysOnly: true, reverse: true, limit: keysPerStep })
    let last: Uint8Array | undefined
    for await (const entries of scan.batches()) {
      for (const [key] of entries) this.noteEntry(key)
      last = entries.at(-1)![0]
    }
    return last?.subarray(0, -idBytes)
  }

  #earliestCell(prefix: Uint8Array): number {
    let earliest = later
    if (this.#nextKey !== undefined) return earliest
    let hash = labelHash('tag', prefix)
    for (let left = cellsPerTopic; left > 0; left--, hash = endOfHash(hash))
      earliest = Math.min(earliest, this.#cells![hash % cellCount]!)
    return earliest
  }
}
