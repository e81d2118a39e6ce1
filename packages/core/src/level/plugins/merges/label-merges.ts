/**
 * Keeps the label index small: turns the labels of many commits into a section, and several
 * sections of a level into one of the next level. So a reader needs few reads for a label, however
 * long the log is, and an append writes one small entry. Runs in the background, on the only writer
 * of the log.
 *
 * A *label* is a type or a tag, and the index maps its hash to the blocks that have it. A *section* is the index for a
 * range of ids, like a table of an LSM tree. It is stored in 2 ^ `partBits` *parts*, and the first bits of a hash
 * select its part. The index follows from the blocks, so a damaged section is rebuilt from them.
 */
import type { Committer } from '../../append/committer.js'
import { queueBytesPerPayload } from '../../../contract/limits.js'
import { deletesPerBatch } from '../tuning.js'
import {
  recentLabelBlocksMax,
  recentLabelsMax,
  sectionLevelMax,
  sectionsPerLevel,
} from './tuning.js'
import type { LabelIndex } from '../../labels/label-index.js'
import {
  type Postings,
  type Section,
  commitKey,
  decodePart,
  encodePart,
  encodeSection,
  partKey,
  readKey,
  sectionKey,
} from '../../labels/label-records.js'
import { distribute, joined, partBitsFor, withoutFrequent } from '../../labels/label-parts.js'
import { rebuiltLabels } from '../../labels/rebuilt-labels.js'
import type { RecentLabels } from '../../labels/recent-labels.js'
import { blocksOfCommit } from '../../store/commit-blocks.js'
import { trailingId, within } from '../../store/keyspace.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreFormat } from '../../store/store-format.js'
import type { StoreEntry } from '../../store/store-scan.js'
import { decoded } from '../../store/stored-entry.js'
import { BackgroundJob, type JobContext } from '../background-job.js'

interface LabelMergesContext extends JobContext {
  store: Store
  format: StoreFormat
  index: LabelIndex
  committer: Committer
}

/** The labels of damaged sections, as their blocks tell them. */
type Rebuilt = ReadonlyMap<Section, RecentLabels>

export class LabelMerges {
  readonly #context: LabelMergesContext
  readonly #job: BackgroundJob
  /** After a failed rebuild, so many commits pass before the next one. The pause doubles each time. */
  #pauseLeft = 0
  #pause = recentLabelBlocksMax

  constructor(context: LabelMergesContext) {
    this.#context = context
    this.#job = new BackgroundJob(context, () => this.#run())
  }

  start(): void {
    this.#context.index.onGrowth = () => {
      if (this.#pauseLeft > 0) this.#pauseLeft--
      if (!this.#job.isRunning && this.#isDue()) this.#job.begin()
    }
  }

  /** Ends the background work. Unfinished merges start again when the log is opened. */
  close(): Promise<void> {
    return this.#job.close()
  }

  #isDue(): boolean {
    const { recent, unknown } = this.#context.index
    // `unknown` has the recent commits whose labels are damaged. Their section needs a rebuild, which may have to wait.
    if (unknown.length > 0 && this.#pauseLeft > 0) return false
    return recent.count >= recentLabelsMax || recent.blockCount >= recentLabelBlocksMax
  }

  /** Returns false while a failed rebuild waits for its next attempt. */
  async #run(): Promise<boolean> {
    await this.#deleteReplaced()
    await this.#dropRemoved()
    while (!this.#job.isClosed) {
      await this.#sectionOfCommits()
      const sources = this.#nextSources()
      const isMerged = sources !== undefined && (await this.#mergeOrRebuild(sources))
      if (!isMerged && !this.#isDue()) break
    }
    return this.#pauseLeft === 0
  }

  /** The oldest sections of a level that has too many. */
  #nextSources(): Section[] | undefined {
    for (let level = 1; level < sectionLevelMax; level++) {
      const ofLevel = this.#context.index.sections.filter((section) => section.level === level)
      if (ofLevel.length >= sectionsPerLevel) return ofLevel.slice(0, sectionsPerLevel)
    }
    return undefined
  }

  /** Turns the labels of all commits so far into a section in one atomic write, if there are enough. */
  async #sectionOfCommits(): Promise<void> {
    const { store, index } = this.#context
    const { labels } = store.keyspaces
    const { lastId } = index.recent
    if (lastId === undefined || !this.#isDue()) return
    const recent = index.unknown.length > 0 ? await this.#rebuild(lastId) : index.recent
    if (recent === undefined) return
    const [all, blocks] = [recent.all(), recent.blockCount]
    const section = { level: 1, lastId, blocks, partBits: partBitsFor(all.hashes.length) }
    const operations = partOperations(
      this.#context,
      section,
      0,
      distribute(all, 0, section.partBits),
    )
    operations.push(this.#put(section))
    const gte = commitKey(labels, index.sections.at(-1)?.lastId ?? 0n)
    const scan = store.scan({ gte, lte: commitKey(labels, lastId) }, { keysOnly: true })
    for await (const entries of scan.batches())
      for (const [key] of entries) operations.push({ type: 'del', key })
    await this.#write(() => operations)
  }

  /** Reads the labels for a section that ends with this id from the blocks; undefined if it must wait. */
  async #rebuild(lastId: bigint): Promise<RecentLabels | undefined> {
    if (this.#pauseLeft > 0) return undefined
    const { store, index } = this.#context
    const before = index.sections.filter((section) => section.lastId < lastId).at(-1)
    try {
      return await rebuiltLabels(store, before?.lastId ?? 0n, lastId, () => !this.#job.isClosed)
    } catch (error) {
      this.#pauseLeft = this.#pause
      this.#pause *= 2
      throw error
    }
  }

  /** Returns false if a damaged section must wait. */
  async #mergeOrRebuild(sources: readonly Section[]): Promise<boolean> {
    const rebuilt = new Map<Section, RecentLabels>()
    for (;;) {
      const damaged =
        sources.find((one) => one.isDamaged && !rebuilt.has(one)) ??
        (await this.#merge(sources, rebuilt))
      if (damaged === undefined) return true
      const labels = await this.#rebuild(damaged.lastId)
      if (labels === undefined) return false
      rebuilt.set(damaged, labels)
    }
  }

  /**
   * Merges sections into one of the next level, some parts at a time. Readers use the old sections
   * until the last write. Stops at a section with a damaged part, and returns it.
   */
  async #merge(sources: readonly Section[], rebuilt: Rebuilt): Promise<Section | undefined> {
    const blocks = sources.reduce(
      (sum, source) => sum + (rebuilt.get(source)?.blockCount ?? source.blocks),
      0,
    )
    const bits = sources.map((one) =>
      one.isDamaged ? partBitsFor(rebuilt.get(one)!.count) : one.partBits,
    )
    // Each source has about as many labels as its parts can hold.
    const partBits = Math.ceil(Math.log2(bits.reduce((sum, one) => sum + 2 ** one, 0)))
    const { level, lastId } = sources.at(-1)!
    const section = { level: level + 1, lastId, blocks, partBits }
    // A group has the labels whose hashes share the first `shared` bits, so it consists of whole parts of each source.
    const shared = Math.min(...bits)
    const groups = new Map(
      [...rebuilt].map(([one, labels]) => [one, distribute(labels.all(), 0, shared)]),
    )
    for (let group = 0; group < 2 ** shared; group++) {
      if (this.#job.isClosed) return undefined
      // New labels must not fill the memory during a long merge.
      await this.#sectionOfCommits()
      const all = await Promise.all(
        sources.map(async (one) => groups.get(one)?.[group] ?? this.#parts(one, group, shared)),
      )
      if (!all.every((one) => one !== undefined)) return sources[all.indexOf(undefined)]
      const first = group * 2 ** (partBits - shared)
      const parts = distribute(joined(all), shared, partBits - shared)
      await this.#write(() => partOperations(this.#context, section, first, parts))
    }
    await this.#write(() => [this.#put(section), ...sources.flatMap((one) => this.#replaced(one))])
    await this.#deleteReplaced()
    return undefined
  }

  /** Reads the labels whose hash begins with the bits of `group`; undefined if a part is damaged. */
  async #parts(source: Section, group: number, bits: number): Promise<Postings | undefined> {
    const { store } = this.#context
    const count = 2 ** (source.partBits - bits)
    const keys = Array.from({ length: count }, (_, at) =>
      partKey(store.keyspaces.labels, source, group * count + at),
    )
    const values = (await store.getMany(keys)).filter((value) => value !== undefined)
    const parts = decoded(() => values.map(decodePart))
    if (parts instanceof Error) return undefined
    return parts.length === 1 ? parts[0] : joined(parts)
  }

  /** Drops the sections before the first block that still exists. */
  async #dropRemoved(): Promise<void> {
    const { store, index } = this.#context
    const first = await store.first(store.keyspaces.commits.range())
    const firstId = first === undefined ? 0n : await firstBlockId(store, first)
    const removed = index.sections.filter(({ lastId }) => lastId < firstId)
    if (removed.length === 0) return
    await this.#write(() => removed.flatMap((section) => this.#replaced(section)))
    await this.#deleteReplaced()
  }

  /** Deletes the parts of replaced sections. */
  async #deleteReplaced(): Promise<void> {
    const { store } = this.#context
    const { labels } = store.keyspaces
    const range = within(labels.key('d'))
    for (;;) {
      const found = await store.first(range)
      if (found === undefined || this.#job.isClosed) return
      const { level, id: lastId } = readKey(labels, found[0])
      const name = { level, lastId }
      const parts = { gte: partKey(labels, name, 0), lte: partKey(labels, name, 2 ** 32 - 1) }
      const operations: StoreOperation[] = []
      const scan = store.scan(parts, { keysOnly: true, limit: deletesPerBatch })
      for await (const [key] of scan) operations.push({ type: 'del', key })
      if (operations.length < deletesPerBatch) operations.push({ type: 'del', key: found[0] })
      await this.#write(() => operations)
    }
  }

  #put(section: Section): StoreOperation {
    const key = sectionKey(this.#context.store.keyspaces.labels, 's', section)
    return { type: 'put', key, value: encodeSection(section) }
  }

  /** Replaces the key 's' of a live section by the key 'd', which says that its parts have yet to be deleted. */
  #replaced(section: Section): StoreOperation[] {
    const { labels } = this.#context.store.keyspaces
    return [
      { type: 'del', key: sectionKey(labels, 's', section) },
      { type: 'put', key: sectionKey(labels, 'd', section), value: new Uint8Array(0) },
    ]
  }

  async #write(operations: () => StoreOperation[]): Promise<void> {
    await this.#context.committer.commit({
      parts: [],
      bytes: queueBytesPerPayload,
      operations,
    })
  }
}

/** The lowest id by which the label index may know a block of a commit. */
async function firstBlockId(store: Store, [key, value]: StoreEntry): Promise<bigint> {
  const blocks = await blocksOfCommit(store, [key, value])
  const ids = blocks.map(({ lastId, merged }) => merged?.firstId ?? lastId)
  return ids.reduce((one, other) => (one < other ? one : other), trailingId(key))
}

/**
 * The entries of consecutive parts; parts without labels have none. A label that a large share of all blocks has is
 * stored only with the range of those blocks.
 */
function partOperations(
  { store, format }: LabelMergesContext,
  section: Section,
  first: number,
  parts: readonly Postings[],
): StoreOperation[] {
  const { labels } = store.keyspaces
  return parts.flatMap((part, index): StoreOperation[] => {
    if (part.hashes.length === 0) return []
    const key = partKey(labels, section, first + index)
    return [
      {
        type: 'put',
        key,
        value: encodePart(withoutFrequent(part, section.blocks), format.has('compact')),
      },
    ]
  })
}
