/**
 * What the stored label index says, for a check that follows the order of the log. The index maps the hash of each
 * *label*, a type or a tag, to the blocks that have it. A *section* is that index for a range of ids, split into
 * *parts* by the hash. The latest commits are in no section yet, and have an entry each.
 */
import { endOfHash } from '../../../../contract/format/label-hash.js'
import { partOf } from '../../../labels/label-parts.js'
import {
  type Section,
  decodeCommitLabels,
  decodePart,
  decodeSection,
  partKey,
  rangeMark,
  readKey,
} from '../../../labels/label-records.js'
import { decoded } from '../../../store/stored-entry.js'
import type { VerifyReads } from './verify-reads.js'

export class IndexedLabels {
  readonly #reads: VerifyReads
  /** The sections that were not read yet, in the order of the log. */
  #ahead: StoredSection[] | undefined
  /** The labels of each section up to its last id. Those of the recent commits have no last id. */
  #sets: { lastId: bigint | undefined; labels: LabelSet | undefined }[] = []

  constructor(reads: VerifyReads) {
    this.#reads = reads
  }

  /** Reads the labels of the ids after `afterId` up to `lastId`, and drops earlier ones. */
  async cover(afterId: bigint, lastId: bigint): Promise<void> {
    this.#ahead ??= await sectionsOf(this.#reads)
    this.#sets = this.#sets.filter((set) => (set.lastId ?? lastId) > afterId)
    while (!this.#sets.some((set) => (set.lastId ?? lastId) >= lastId)) {
      const next = this.#ahead.shift()
      if (next !== undefined && next.lastId <= afterId) continue
      const labels = await (next ? labelsOf(this.#reads, next.section) : recentLabels(this.#reads))
      this.#sets.push({ lastId: next?.lastId, labels })
    }
  }

  /** Also true where the label index is damaged, which another check reports. */
  has(hash: number, id: bigint): boolean {
    return this.#sets.find(({ lastId = id }) => id <= lastId)?.labels?.has(hash, id) ?? true
  }
}

interface StoredSection {
  lastId: bigint
  section: Section | Error
}

async function sectionsOf(reads: VerifyReads): Promise<StoredSection[]> {
  const { labels } = reads.keyspaces
  const sections: StoredSection[] = []
  // The keys of sections begin with 's', and those of the recent commits with 'c'.
  for await (const [key, value] of reads.entries(labels.rangeOf('s'))) {
    const { level, id: lastId } = readKey(labels, key)
    sections.push({ lastId, section: decoded(() => decodeSection({ level, lastId }, value)) })
  }
  return sections.sort((one, other) => (one.lastId < other.lastId ? -1 : 1))
}

async function labelsOf(
  reads: VerifyReads,
  section: Section | Error,
): Promise<LabelSet | undefined> {
  if (section instanceof Error) return undefined
  const labels = new LabelSet()
  for (let number = 0; number < 2 ** section.partBits; number++) {
    const value = await reads.get(partKey(reads.keyspaces.labels, section, number))
    const part = value && decoded(() => decodePart(value))
    if (part instanceof Error) return undefined
    part?.hashes.forEach((hash, at) => {
      // A search looks for a label in one part only.
      if (partOf(hash, section.partBits) === number) labels.add(hash, part.ids[at]!)
    })
  }
  return labels.sorted()
}

async function recentLabels(reads: VerifyReads): Promise<LabelSet | undefined> {
  const labels = new LabelSet()
  for await (const [, value] of reads.entries(reads.keyspaces.labels.rangeOf('c'))) {
    const blocks = decoded(() => decodeCommitLabels(value))
    if (blocks instanceof Error) return undefined
    for (const { id, hashes } of blocks) for (const hash of hashes) labels.add(hash, id)
  }
  return labels.sorted()
}

/**
 * Pairs of a label and a block. A section may have 16 million, so the set keeps a hash of 4 bytes for
 * each. In a set of that size, it overlooks one missing pair in 256; a missing part has hundreds.
 */
class LabelSet {
  #pairs = new Uint32Array(1024)
  #count = 0
  /** For each frequent label, the first and the last id of each of its ranges. */
  readonly #ranges = new Map<number, bigint[]>()

  add(hash: number, id: bigint): void {
    // The two ends of a range are stored with `rangeMark` added, which no id reaches.
    if (id >= rangeMark) {
      this.#ranges.set(hash, [...(this.#ranges.get(hash) ?? []), id - rangeMark])
      return
    }
    if (this.#count === this.#pairs.length) {
      const larger = new Uint32Array(2 * this.#count)
      larger.set(this.#pairs)
      this.#pairs = larger
    }
    this.#pairs[this.#count++] = pairOf(hash, id)
  }

  /** Call this after the last `add`. */
  sorted(): this {
    this.#pairs = this.#pairs.subarray(0, this.#count).sort()
    return this
  }

  has(hash: number, id: bigint): boolean {
    const ends = this.#ranges.get(hash)
    if (ends?.some((first, at) => at % 2 === 0 && first <= id && id <= ends[at + 1]!)) return true
    const pair = pairOf(hash, id)
    let low = 0
    let high = this.#count
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#pairs[middle]! < pair) low = middle + 1
      else high = middle
    }
    return this.#pairs[low] === pair
  }
}

function pairOf(hash: number, id: bigint): number {
  return endOfHash(endOfHash(hash ^ Number(id >> 32n)) ^ Number(BigInt.asUintN(32, id)))
}
