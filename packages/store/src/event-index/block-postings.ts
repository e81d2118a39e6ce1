/** Derives the postings of a block: one for its topic, one for the log, and one for each tag of each event, except its time. */
import {
  Block,
  BlockError,
  EventWalk,
  checksumOfBlock,
  crc32OfBlock,
  timeTagMarks,
  uint64BigEndian,
} from '@goethe/core/internal'
import type { ValuePlace } from '../format/pointer.js'
import { type LabelHashes, disorderedLabel, isHiddenTag, topicLabel } from './label-hashes.js'
import {
  allBlocks,
  copyId,
  disorderedTags,
  field,
  postingWords,
  putId,
  unknownTags,
  wholeBlock,
} from '../format/posting.js'

/** The key of a block has a prefix, the topic, ':', and these bytes of its last id. */
export const idBytes = 8

/** Events of larger blocks are read with their whole block. Today's tagged blocks have up to 20 KiB. */
export const excerptedBlockBytesMax = 60 * 1024

const timeMark = timeTagMarks.time.charCodeAt(0)
const isTimeTag = (bytes: Uint8Array, from: number): boolean => bytes[from] === timeMark

export class BlockPostings {
  readonly #hashes: LabelHashes
  readonly #walk = new EventWalk()
  readonly #posting = new Uint32Array(postingWords)
  /** An excerpt may repeat a tag that its block has once. */
  readonly #excerpt = new Uint8Array(2 * excerptedBlockBytesMax)

  constructor(hashes: LabelHashes) {
    this.#hashes = hashes
  }

  /** Returns a posting that names the block of a key, and has no label yet. It is valid until the next call. */
  nameOf(key: Uint8Array, topicAt: number): Uint32Array {
    const posting = this.#posting
    const end = key.length - idBytes
    putId(posting, field.blockId, uint64BigEndian(key, end))
    posting[field.topic] = this.#hashes.topic(0, key, topicAt, end - 1)
    posting[field.topic + 1] = this.#hashes.topic(1, key, topicAt, end - 1)
    return posting
  }

  /** Call it after `nameOf`. `place` is undefined if LevelDB has the value itself. */
  derive(
    value: Uint8Array,
    place: ValuePlace | undefined,
    add: (posting: Uint32Array) => void,
  ): void {
    const posting = this.#posting
    const isPlaced = place !== undefined && place.offset < 2 ** 32
    posting[field.segment] = isPlaced ? place.segment : 0
    posting[field.offset] = isPlaced ? place.offset : 0
    this.#describeBlock(topicLabel(posting[field.topic]!), value)
    add(posting)
    posting[field.label] = allBlocks
    add(posting)
    try {
      // An excerpt gets a new checksum, so damage must not reach it.
      const isVerified = value.length === place?.length && place.checksum === crc32OfBlock(value)
      if (!isVerified) Block.decode('', value)
      this.#walk.begin(value)
      if (this.#walk.hasTags) this.#addTags(new Block('', value), isPlaced, add)
    } catch (error) {
      if (!(error instanceof BlockError)) throw error
      this.#describeBlock(unknownTags, value)
      add(posting)
    }
  }

  #describeBlock(label: number, value: Uint8Array): void {
    const posting = this.#posting
    posting[field.label] = label
    copyId(posting, field.blockId, posting, field.id)
    posting[field.length] = value.length
    posting[field.event] = wholeBlock << 16
    posting[field.checksum] = 0
  }

  #addTags(block: Block, isPlaced: boolean, add: (posting: Uint32Array) => void): void {
    const posting = this.#posting
    const walk = this.#walk
    const { count, bytes } = block
    const hasExcerpts = isPlaced && count > 1 && bytes.length <= excerptedBlockBytesMax
    let hasDisorder = false
    for (let index = 0; index < count; index++) {
      walk.seek(index)
      if (walk.tagCount === 0) continue
      const id = block.idAt(index)
      const end = hasExcerpts ? walk.write(id, 0, this.#excerpt, 0) : 0
      putId(posting, field.id, id)
      posting[field.length] = end > 0 ? walk.end : bytes.length
      posting[field.event] =
        ((end > 0 ? index : wholeBlock) << 16) | (walk.withType(this.#hashes.type) ?? 0)
      posting[field.checksum] = end > 0 ? checksumOfBlock(this.#excerpt, end) : 0
      const isDisordered = walk.withTag(walk.tagCount - 1, isTimeTag)
      for (let tag = 0; tag < walk.tagCount - Number(isDisordered); tag++) {
        const label = walk.withTag(tag, this.#hashes.tag)
        const isApart = isDisordered && !walk.withTag(tag, isHiddenTag)
        if (isApart && !hasDisorder) this.#markDisorder(add)
        hasDisorder ||= isApart
        posting[field.label] = isApart ? disorderedLabel(label) : label
        add(posting)
      }
    }
  }

  /** It is a posting of the current event, and comes before the others, so that no search finds too few. */
  #markDisorder(add: (posting: Uint32Array) => void): void {
    this.#posting[field.label] = disorderedTags
    add(this.#posting)
  }
}
