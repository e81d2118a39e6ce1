/** A fingerprint of postings that does not depend on their order. */
import {
  type PostingSource,
  allBlocks,
  field,
  postingWords,
  removalWords,
  unknownTags,
} from '../format/posting.js'
import { edgeLabel, topicLabel } from './label-hashes.js'
import { RecentPostings } from './recent-postings.js'
import { mergeRuns } from './run-merges.js'
import { Run } from './run.js'

export class PostingSum {
  count = 0
  hash = 0
  /** True if a block could not be read when its postings were derived. */
  hasUnknownTags = false
  readonly #isOutdated: boolean

  /** For an index in the form of an earlier release, it leaves out the commits, the counts and the slices. */
  constructor(isOutdated: boolean) {
    this.#isOutdated = isOutdated
  }

  add(words: Uint32Array, at: number): void {
    let end = at + postingWords
    if (this.#isOutdated) {
      const [label, topic] = [words[at + field.label]!, words[at + field.topic]!]
      if (topic === 0 || label === edgeLabel(topic)) return
      if (label === allBlocks || label === topicLabel(topic)) end = at + field.event
    }
    let hash = 1
    for (let word = at; word < end; word++) {
      hash = Math.imul(hash ^ words[word]!, 0x9e3779b1)
      hash ^= hash >>> 15
    }
    this.count++
    this.hash = (this.hash + hash) | 0
    this.hasUnknownTags ||= words[at + field.label] === unknownTags
  }
}

/** Sums the postings that a search would find at the moment of the call. The files of the sources must stay open. Rejects with EventIndexDamage. */
export async function sumOf(
  sources: readonly PostingSource[],
  isOutdated: boolean,
  signal: AbortSignal,
): Promise<PostingSum> {
  const sum = new PostingSum(isOutdated)
  const later = new RecentPostings()
  const add = (words: Uint32Array, at: number): boolean => {
    if (!later.removes(words, at + field.blockId)) sum.add(words, at)
    return false
  }
  const name = new Uint32Array(postingWords)
  for (const recent of sources.filter((source) => source instanceof RecentPostings).reverse()) {
    const { words, offsets } = recent.sorted()
    for (const at of offsets) add(words, at)
    const removals = recent.removals()
    for (let at = 0; at < removals.length; at += removalWords) {
      name.set(removals.subarray(at, at + removalWords), field.blockId)
      later.remove(name)
    }
  }
  const runs = sources.filter((source) => source instanceof Run)
  await mergeRuns(runs, runs, { add, drain: () => Promise.resolve() }, signal)
  return sum
}
