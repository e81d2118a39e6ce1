/**
 * Reads the blocks of several topics from the store, in the order of the log. The `commits` entries
 * name the blocks of each commit; the scan reads those whose topics match. If blocks were merged since
 * their commits were read, it reads the commits again.
 */
import { BlockRange } from '../format/block-range.js'
import type { BlockName } from '../format/commit-record.js'
import type { Block } from '../format/block.js'
import { RangeOrder, inReadOrder, neededAt } from './range-order.js'
import { appendId, within } from '../store/keyspace.js'
import { type TopicFilter, matches } from '../state/recent.js'
import { ReadSize } from '../store/read-size.js'
import type { Store } from '../store/store.js'
import type { StoreScan } from '../store/store-scan.js'
import { type Trimmed, decodeTopicRecord, nothingTrimmed } from '../format/topic-record.js'
import { type BlockScan, gapError } from './topic-scan.js'
import { blockAt, reading } from '../store/stored-entry.js'
import { topicRecords } from './topic-catalog.js'
import { damageAround, damagedEventsError } from '../store/damaged-range.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import type { GoetheError } from '../errors.js'

/** Maximum number of topics whose next sequence and trimmed start one scan remembers. */
const topicsMax = 65_536

/** Bytes of `commits` entries that name several hundred blocks. */
const fewBytes = 16 * 1024

interface SeenTopic {
  trimmed: Trimmed
  before: { id: bigint; sequence: number } | undefined
}

interface LogScanOptions {
  reverse?: boolean | undefined
  /** The number of blocks after which the caller probably stops. */
  needed?: number | undefined
  /** The scan ends early when it has skipped so many blocks of other topics in a row. */
  skippedMax?: number | undefined
}

export class LogScan implements BlockScan {
  readonly #store: Store
  readonly #filter: TopicFilter
  /** The next id to read. */
  #id: bigint
  readonly #reverse: boolean
  #scan: StoreScan | undefined
  #names: BlockName[] = []
  #order: RangeOrder
  /** The last ids of blocks that were not as their commits say, since the last events were returned. */
  readonly #changed = new Set<bigint>()
  /** The block at which the scan ends, and why. */
  #damage: { name: BlockName; error: GoetheError } | undefined
  readonly #size: ReadSize
  readonly #skippedMax: number
  #skipped = 0
  readonly #topics = new Map<string, SeenTopic>()

  /** Reads ids from `id` on, or in reverse up to it. */
  constructor(
    store: Store,
    filter: TopicFilter,
    id: bigint,
    { reverse = false, needed, skippedMax = Infinity }: LogScanOptions = {},
  ) {
    this.#size = new ReadSize(needed)
    this.#skippedMax = skippedMax
    this.#store = store
    this.#filter = filter
    this.#id = id
    this.#order = new RangeOrder(reverse)
    this.#reverse = reverse
  }

  /** True if the scan ended early, because too many blocks in a row belong to other topics. */
  get isSparse(): boolean {
    return this.#skipped >= this.#skippedMax
  }

  async next(): Promise<BlockRange[]> {
    for (;;) {
      if (this.#damage !== undefined) throw this.#damage.error
      const names = await this.#nextNames()
      if (names.length === 0) return []
      if (!(await this.#read(names))) {
        await this.#beginAgain()
        continue
      }
      const ranges = this.#takeReady()
      if (ranges.length === 0) continue
      this.#id = this.#order.endOf(ranges.at(-1)!) + (this.#reverse ? -1n : 1n)
      this.#changed.clear()
      return ranges
    }
  }

  async close(): Promise<void> {
    await this.#scan?.close()
  }

  /** Takes the events before the first block that was not read. */
  #takeReady(): BlockRange[] {
    const next = this.#damage?.name ?? this.#names[0]
    return this.#order.takeBefore(next && neededAt(next, this.#reverse))
  }

  /** Returns the names of the next blocks, as many as one read should fetch. */
  async #nextNames(): Promise<BlockName[]> {
    const scan = (this.#scan ??= await this.#open())
    while (this.#names.length === 0) {
      const entries = this.isSparse ? [] : await scan.next()
      if (entries.length === 0) return []
      const listed: BlockName[] = []
      for (const entry of entries) {
        const found = blocksOfCommit(this.#store, entry)
        const names = Array.isArray(found) ? found : await found
        for (const name of inReadOrder(names, this.#reverse)) listed.push(name)
      }
      this.#names = listed.filter(({ topic, lastId }) => {
        return (this.#reverse || lastId >= this.#id) && matches(this.#filter, topic)
      })
      this.#skipped = this.#names.length > 0 ? 0 : this.#skipped + listed.length
    }
    return this.#names.splice(0, this.#size.next)
  }

  /** Continues with the commits as they are now. */
  async #beginAgain(): Promise<void> {
    await this.#scan?.close()
    this.#scan = undefined
    this.#names = []
    this.#order = new RangeOrder(this.#reverse)
    // The next block of a topic may begin with events that were read before.
    this.#topics.clear()
  }

  /** Returns false if blocks were merged since their commits were read. */
  async #read(names: BlockName[]): Promise<boolean> {
    const { events } = this.#store.keyspaces
    await this.#meet(names)
    const keys = names.map(({ topic, lastId }) => appendId(events.topicPrefix(topic), lastId))
    const values = await this.#store.getMany(keys)
    let bytes = 0
    for (const [index, name] of names.entries()) {
      const value = values[index]
      if (value === undefined && (await this.#isRemoved(name))) continue
      // A block that is still missing after its commit was read again is reported as damaged.
      const block = blockAt(name.topic, keys[index]!, value)
      const isDamaged = block instanceof Error
      const isChanged = isDamaged
        ? value === undefined
        : block.isMerged && name.merged === undefined
      if (isChanged && !this.#changed.has(name.lastId)) {
        this.#changed.add(name.lastId)
        return false
      }
      const error = await (isDamaged ? this.#damageAt(name, block) : this.#gapBefore(block))
      if (error !== undefined) {
        this.#damage = { name, error }
        break
      }
      if (isDamaged) continue
      bytes += block.bytes.length
      this.#order.add(this.#range(block))
    }
    this.#size.note(names.length, bytes)
    return true
  }

  /** Undefined if a reverse scan begins before the damage, in the same commit. */
  async #damageAt(name: BlockName, cause: Error): Promise<GoetheError | undefined> {
    const damage = await damageAround(this.#store, name)
    return this.#reverse && damage.firstId > this.#id
      ? undefined
      : damagedEventsError(damage, cause)
  }

  async #gapBefore(block: Block): Promise<GoetheError | undefined> {
    if (this.#reverse) return undefined
    const seen = this.#topics.get(block.topic)!
    const { before } = seen
    seen.before = { id: block.lastId, sequence: block.lastSequence }
    if (before === undefined || before.sequence + 1 === block.firstSequence) return undefined
    return gapError(this.#store, block.topic, before, block)
  }

  #range(block: Block): BlockRange {
    const seen = this.#topics.get(block.topic)!
    const firstId = seen.trimmed.id + 1n
    return this.#reverse
      ? BlockRange.between(block, firstId, this.#id)
      : BlockRange.between(block, firstId > this.#id ? firstId : this.#id, block.lastId)
  }

  /** Loads the trimmed start of topics that appear for the first time. */
  async #meet(names: BlockName[]): Promise<void> {
    const fresh = [...new Set(names.map(({ topic }) => topic))].filter(
      (topic) => !this.#topics.has(topic),
    )
    if (fresh.length === 0) return
    if (this.#topics.size + fresh.length > topicsMax) this.#topics.clear()
    const all = this.#topics.size === 0 ? [...new Set(names.map(({ topic }) => topic))] : fresh
    const records = await topicRecords(this.#store, all)
    for (const topic of all) {
      const trimmed = records.get(topic)?.trimmed ?? nothingTrimmed
      this.#topics.set(topic, { trimmed, before: undefined })
    }
  }

  /** True if a block that a commit names was trimmed meanwhile, or deleted with its topic. */
  async #isRemoved({ topic, lastId }: BlockName): Promise<boolean> {
    const key = this.#store.keyspaces.topics.key(topic)
    const bytes = await this.#store.get(key)
    if (bytes === undefined) return true
    const record = reading('topics', key, topic, () => decodeTopicRecord(bytes))
    return record.createdId > lastId || record.trimmed.id >= lastId
  }

  async #open(): Promise<StoreScan> {
    const { commits } = this.#store.keyspaces
    const { gte, lt } = within(commits.prefix)
    const from = commits.idKey(this.#id)
    // A scan that may end soon reads little at a time.
    const size = this.#skippedMax === Infinity ? {} : { bytesAtATime: fewBytes }
    if (this.#reverse) return this.#store.scanBack({ gte, lt }, from, size)
    return this.#store.scan({ gte: from, lt }, size)
  }
}
