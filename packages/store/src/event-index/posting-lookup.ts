/**
 * Finds the one posting that is nearest to an id, without waiting. Each seek does this a few times, so it creates no
 * object but its result. All methods throw EventIndexDamage.
 *
 * A *posting* is an entry of the event index: a few words that lead from a *label*, such as a topic's hash, and an id
 * to the bytes of a block. A *source* has the sorted postings of a range of ids. Its `visit` calls back for each
 * posting while the callback returns true, and sets `missing` if it would have to wait. An *edge* is the border between
 * two slices of a large block. An *empty span* is a range of ids that has only postings of removed blocks.
 */
import type { IndexedBlock, SliceEdge } from '@goethe/core/internal/level'
import { putText } from '@goethe/core/internal/text'
import {
  type Fetches,
  type PostingSource,
  allBlocks,
  allCommits,
  blockFacts,
  compareIds,
  copyId,
  countedEventsMax,
  edgeField,
  field,
  idAt,
  isRemoved,
  postingWords,
  putId,
  unknownEvents,
} from '../format/posting.js'
import type { BusyLoop } from '../system/busy-loop.js'
import type { DerivedIndex } from './derived-index.js'
import { emptyPostingsMin } from './empty-spans.js'
import { edgeLabel, topicLabel } from './label-hashes.js'

/** A block or a commit, and where its bytes and its other postings are. */
export interface LocatedBlock extends IndexedBlock {
  readonly segment: number
  readonly offset: number
  readonly source: PostingSource
  readonly topicHash: number
}

/** Removed blocks keep their postings for a while, and a merge leaves a thousand. An iterator passes more of them faster. */
const passedPostingsMax = 4096

/** A name has at most 255 bytes. */
const name = new Uint8Array(1024)

export class PostingLookup implements Fetches {
  readonly pages = undefined
  missing: Fetches['missing']
  /** A page of many topics makes many lookups in one step, and each may wait for the disk. */
  readonly loop: BusyLoop
  readonly #events: DerivedIndex
  /** The label and the id at which the lookup begins, and the other words that a posting must have. */
  readonly #wanted = new Uint32Array(postingWords)
  /** The nearest posting so far, and its source. */
  readonly #best = new Uint32Array(postingWords)
  #bestSource: PostingSource | undefined
  #reverse = false
  #isOfAll = false
  /** The number of the source that is being visited. */
  #number = 0
  #passed = 0
  #edge: SliceEdge | undefined

  constructor(events: DerivedIndex, loop: BusyLoop) {
    this.loop = loop
    this.#events = events
  }

  /**
   * The first block of a topic, or of the log, that ends at or after an id; in reverse, at or before it. The result is
   * null if there is none, and undefined if the index cannot tell at once.
   */
  blockAt(
    topic: string | undefined,
    id: bigint,
    reverse: boolean,
  ): LocatedBlock | null | undefined {
    const { hashes, empty, lastId } = this.#events
    if (topic !== undefined) {
      const end = putText(name, 0, topic)
      const hash = (this.#wanted[field.topic] = hashes.topic(0, name, 0, end))
      this.#wanted[field.topic + 1] = hashes.topic(1, name, 0, end)
      return this.#find(topicLabel(hash), id, reverse)
    }
    const from = empty.skip(id, reverse)
    const found = this.#find(allBlocks, from, reverse)
    if (found && this.#passed >= emptyPostingsMin && found.lastId !== from)
      empty.add(from < lastId ? from : lastId, found.lastId + (reverse ? 1n : -1n))
    return found
  }

  commitAt(id: bigint, reverse: boolean): LocatedBlock | null | undefined {
    this.#wanted[field.topic] = this.#wanted[field.topic + 1] = 0
    // A key may lie behind the last block of its commit, and so within an empty span.
    return this.#find(allCommits, reverse ? id : this.#events.empty.skip(id, false), reverse)
  }

  /** A block's edges are in the same source as the block. */
  edgeOf(block: LocatedBlock, id: bigint, index: number, reverse: boolean): SliceEdge | undefined {
    const wanted = this.#begin(edgeLabel(block.topicHash), id, reverse)
    putId(wanted, field.blockId, block.lastId)
    wanted[field.topic] = block.topicHash
    wanted[edgeField.index] = index
    this.#edge = undefined
    block.source.visit(wanted, reverse, this, this.#visitEdge)
    return this.#edge
  }

  #begin(label: number, id: bigint, reverse: boolean): Uint32Array {
    this.#wanted[field.label] = label
    putId(this.#wanted, field.id, id)
    this.#reverse = reverse
    this.#passed = 0
    this.missing = undefined
    return this.#wanted
  }

  #find(label: number, id: bigint, reverse: boolean): LocatedBlock | null | undefined {
    const { sources } = this.#events
    this.#begin(label, id, reverse)
    this.#isOfAll = label === allBlocks
    this.#bestSource = undefined
    // The sources around the id mostly have the result. The newest go first, because they may hide many older postings.
    for (let number = sources.length - 1; number >= 0; number--) {
      const source = sources[number]!
      if (source.firstId <= id && id <= source.lastId && !this.#look(number)) return undefined
    }
    for (let step = 0; step < sources.length; step++) {
      const number = reverse ? sources.length - 1 - step : step
      const edgeId = reverse ? sources[number]!.lastId : sources[number]!.firstId
      if (reverse ? edgeId >= id : edgeId <= id) continue
      const bestId = this.#bestSource && idAt(this.#best, field.id)
      const isBeyond = bestId !== undefined && (reverse ? edgeId < bestId : edgeId > bestId)
      if (!isBeyond && !this.#look(number)) return undefined
    }
    return this.#bestSource === undefined ? null : locatedBlock(this.#best, this.#bestSource)
  }

  /** Returns false if the source cannot tell at once. */
  #look(number: number): boolean {
    this.#number = number
    this.#events.sources[number]!.visit(this.#wanted, this.#reverse, this, this.#visitBlock)
    return this.missing === undefined && this.#passed < passedPostingsMax
  }

  readonly #visitBlock = (words: Uint32Array, at: number): boolean => {
    const best = this.#best
    if (this.#bestSource !== undefined) {
      const order = compareIds(words, at + field.id, best, field.id)
      if (this.#reverse ? order <= 0 : order >= 0) return false
    }
    const { sources } = this.#events
    const isOfTopic =
      this.#isOfAll || compareIds(words, at + field.topic, this.#wanted, field.topic) === 0
    if (!isOfTopic || isRemoved(sources, this.#number, words, at))
      return ++this.#passed < passedPostingsMax
    copyId(words, at + field.id, best, field.id)
    for (let word = field.topic; word < postingWords; word++) best[word] = words[at + word]!
    this.#bestSource = sources[this.#number]
    return false
  }

  readonly #visitEdge = (words: Uint32Array, at: number): boolean => {
    const wanted = this.#wanted
    const index = words[at + edgeField.index]!
    const isFound =
      (this.#reverse ? index <= wanted[edgeField.index]! : index >= wanted[edgeField.index]!) &&
      words[at + field.topic] === wanted[field.topic] &&
      compareIds(words, at + field.blockId, wanted, field.blockId) === 0
    if (!isFound) return ++this.#passed < passedPostingsMax
    this.#edge = {
      id: idAt(words, at + field.id),
      index,
      payloadAt: words[at + edgeField.payloadAt]!,
      checksum: words[at + edgeField.checksum]!,
      gapAt: words[at + edgeField.gapAt]!,
      gapChecksum: words[at + edgeField.gapChecksum]!,
    }
    return false
  }
}

function locatedBlock(words: Uint32Array, source: PostingSource): LocatedBlock {
  // A block's posting uses these two words differently. `event` has flags, the count and the upper bits of the last
  // sequence, and `checksum` has the lower 32 bits of that sequence.
  const facts = words[field.event] === unknownEvents ? 0 : words[field.event]!
  return {
    lastId: idAt(words, field.id),
    length: words[field.length]!,
    isInSegment: words[field.segment] !== 0,
    count: (facts >>> blockFacts.countShift) & countedEventsMax,
    lastSequence: (facts >>> blockFacts.sequenceShift) * 2 ** 32 + words[field.checksum]!,
    isMerged: (facts & blockFacts.isMerged) !== 0,
    hasSlices: (facts & blockFacts.hasSlices) !== 0,
    segment: words[field.segment]!,
    offset: words[field.offset]!,
    source,
    topicHash: words[field.topic]!,
  }
}
