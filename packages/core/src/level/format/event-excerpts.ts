/**
 * An excerpt is a block with a single event of another block. An index that knows the checksum of the excerpt can
 * read and verify that event without the payloads behind it. This runs for each tagged event that is written or
 * loaded, so it creates no objects.
 *
 * A block has a header, and then fields as in Protocol Buffers: a tag byte, a length and the content. Constants such as
 * `typesTag` are those bytes. The attributes field has each distinct type and tag of the block once (its labels), and
 * for each event the numbers of its own. The payloads follow, one field for each event.
 */
import {
  metadataTag,
  tagsOfTag,
  tagsTag,
  typeOfTag,
  typesTag,
} from '../../contract/format/block-attributes.js'
import { BlockError } from '../../contract/format/block-error.js'
import {
  attributesTag,
  blockHeaderBytes,
  blockOffsets,
  idsTag,
  payloadTag,
} from '../../contract/format/block.js'
import {
  putUint32LittleEndian,
  putUint64LittleEndian,
  uint32LittleEndian,
} from '../../contract/format/fixed-integers.js'
import { putVarint, varintBytes } from '../../contract/format/varint.js'

const { firstIdAt, firstSequenceAt, countAt, checksumAt } = blockOffsets

/** An excerpt numbers its tags with one byte each. No version has allowed more than 64. */
const numberedTagsMax = 126

/** Walks through the events of a block. It compares no checksum, and throws BlockError for bytes that make no sense. */
export class EventWalk {
  /** The number of tags of the current event. */
  tagCount = 0
  /** Where the payload of the current event ends in the block. */
  end = 0
  #bytes: Uint8Array = new Uint8Array(0)
  #index = -1
  /** Where the fields of the block's types begin, and after them those of its tags. */
  #labels = new Int32Array(256)
  #types = 0
  #labelCount = 0
  /** Where the numbers and the fields of the next event are; 0 if the block has none. */
  #typeOfAt = 0
  #tagsOfAt = 0
  #metadataAt = 0
  /** Where the fields of the current event begin; 0 if it has none. */
  #type = 0
  readonly #tags = new Int32Array(numberedTagsMax)
  #metadata = 0
  #payload = 0
  /** The offset behind the last number that was read. */
  #at = 0

  /** Moves before the first event. The bytes may end behind the last event that is needed. */
  begin(bytes: Uint8Array): void {
    this.#bytes = bytes
    this.#index = -1
    this.#types = this.#labelCount = this.#typeOfAt = this.#tagsOfAt = this.#metadataAt = 0
    let at = bytes[blockHeaderBytes] === idsTag ? this.#behind(blockHeaderBytes) : blockHeaderBytes
    this.end = bytes[at] === attributesTag ? this.#behind(at) : at
    if (this.end === at) return
    for (at = this.#at; at < this.end;) {
      const tag = bytes[at]
      if (tag === tagsTag && bytes[at + 1]! < 0x80) {
        at = this.#addShortTags(at)
        continue
      }
      const next = this.#behind(at)
      if (tag === typesTag || tag === tagsTag) this.#addLabel(at, tag === typesTag)
      else if (tag === typeOfTag) this.#typeOfAt = this.#at
      else if (tag === tagsOfTag) this.#tagsOfAt = this.#at
      else {
        if (tag === metadataTag) this.#metadataAt = at
        return
      }
      at = next
    }
  }

  get hasTags(): boolean {
    return this.#tagsOfAt > 0
  }

  /** Goes on to the event with this index. */
  seek(index: number): void {
    if (index > this.#index + 1) this.#skip(index - this.#index - 1)
    for (; this.#index < index; this.#index++) {
      this.#payload = this.end
      if (this.#bytes[this.end] !== payloadTag) throw malformed()
      this.end = this.#behind(this.end)
      this.#metadata = this.#metadataAt
      if (this.#metadataAt > 0) this.#metadataAt = this.#behind(this.#metadataAt)
      this.#nextType()
      this.#nextTags()
    }
  }

  /** Applies a function to the text of the current event's type. Returns undefined if it has none. */
  withType<Result>(use: TextUse<Result>): Result | undefined {
    return this.#type === 0 ? undefined : this.#withText(this.#type, use)
  }

  withTag<Result>(number: number, use: TextUse<Result>): Result {
    return this.#withText(this.#tags[number]!, use)
  }

  /** Writes the excerpt of the current event, which must have a type or a tag. Returns its end, or 0 if there is no room. */
  write(id: bigint, checksum: number, target: Uint8Array, begin: number): number {
    const bytes = this.#bytes
    const { tagCount } = this
    const hasMetadata = this.#metadata > 0 && bytes[this.#metadata + 1] !== 0
    // The numbers of the tags follow a tag byte, a length and their count. The number of the type takes 3 bytes too.
    let size = tagCount > 0 ? 3 + tagCount : 0
    if (this.#type > 0) size += this.#sizeOf(this.#type) + 3
    for (let tag = 0; tag < tagCount; tag++) size += this.#sizeOf(this.#tags[tag]!)
    if (hasMetadata) size += this.#sizeOf(this.#metadata)
    const payloadAt = begin + blockHeaderBytes + 1 + varintBytes(size) + size
    if (payloadAt + this.end - this.#payload > target.length) return 0

    for (let at = 0; at < blockHeaderBytes; at++) target[begin + at] = bytes[at]!
    const sequence =
      uint32LittleEndian(bytes, firstSequenceAt) +
      uint32LittleEndian(bytes, firstSequenceAt + 4) * 2 ** 32 +
      this.#index
    putUint64LittleEndian(target, begin + firstIdAt, id)
    putUint32LittleEndian(target, begin + firstSequenceAt, sequence)
    putUint32LittleEndian(target, begin + firstSequenceAt + 4, sequence / 2 ** 32)
    putUint32LittleEndian(target, begin + countAt, 1)
    putUint32LittleEndian(target, begin + checksumAt, checksum)

    target[begin + blockHeaderBytes] = attributesTag
    let at = putVarint(target, begin + blockHeaderBytes + 1, size)
    if (this.#type > 0) at = this.#copy(this.#type, target, at)
    for (let tag = 0; tag < tagCount; tag++) at = this.#copy(this.#tags[tag]!, target, at)
    if (this.#type > 0) {
      // The field has the length 1, and names the first type. 0 would mean none.
      target[at++] = typeOfTag
      target[at++] = 1
      target[at++] = 1
    }
    if (tagCount > 0) {
      target[at++] = tagsOfTag
      target[at++] = 1 + tagCount
      target[at++] = tagCount
      for (let tag = 0; tag < tagCount; tag++) target[at++] = tag
    }
    if (hasMetadata) this.#copy(this.#metadata, target, at)
    return this.#copy(this.#payload, target, payloadAt)
  }

  /** Passes events without a look at their labels. */
  #skip(count: number): void {
    const bytes = this.#bytes
    let { end } = this
    let typeOfAt = this.#typeOfAt
    let tagsOfAt = this.#tagsOfAt
    for (let left = count; left > 0; left--) {
      if (bytes[end] !== payloadTag) throw malformed()
      end = bytes[end + 1]! < 0x80 ? end + 2 + bytes[end + 1]! : this.#behind(end)
      if (this.#metadataAt > 0) this.#metadataAt = this.#behind(this.#metadataAt)
      if (typeOfAt > 0) while (bytes[typeOfAt++]! >= 0x80);
      if (tagsOfAt === 0) continue
      // The number of tags takes one byte, and only the last byte of each other number is below 0x80.
      for (let tags = bytes[tagsOfAt++]!; tags > 0; tagsOfAt++) tags -= 1 - (bytes[tagsOfAt]! >> 7)
    }
    this.end = end
    this.#typeOfAt = typeOfAt
    this.#tagsOfAt = tagsOfAt
    this.#index += count
  }

  /** Adds the tags in a row whose lengths take one byte, which are most of a block's fields. Returns their end. */
  #addShortTags(from: number): number {
    const bytes = this.#bytes
    const { end } = this
    if (this.#labelCount === this.#labels.length) this.#growLabels()
    const labels = this.#labels
    let at = from
    let count = this.#labelCount
    for (; at < end && count < labels.length; at += 2 + bytes[at + 1]!) {
      if (bytes[at] !== tagsTag || bytes[at + 1]! >= 0x80) break
      labels[count++] = at
    }
    this.#labelCount = count
    return at
  }

  #growLabels(): void {
    const larger = new Int32Array(2 * this.#labelCount)
    larger.set(this.#labels)
    this.#labels = larger
  }

  #addLabel(at: number, isType: boolean): void {
    if (this.#labelCount === this.#labels.length) this.#growLabels()
    this.#labels[this.#labelCount++] = at
    if (isType) this.#types++
  }

  #nextType(): void {
    this.#type = 0
    if (this.#typeOfAt === 0) return
    const number = this.#number(this.#typeOfAt)
    this.#typeOfAt = this.#at
    if (number > this.#types) throw malformed()
    if (number > 0) this.#type = this.#labels[number - 1]!
  }

  #nextTags(): void {
    this.tagCount = this.#tagsOfAt === 0 ? 0 : this.#number(this.#tagsOfAt)
    if (this.#tagsOfAt === 0) return
    if (this.tagCount > numberedTagsMax) throw malformed()
    for (let tag = 0; tag < this.tagCount; tag++) {
      const number = this.#types + this.#number(this.#at)
      if (number >= this.#labelCount) throw malformed()
      this.#tags[tag] = this.#labels[number]!
    }
    this.#tagsOfAt = this.#at
  }

  #withText<Result>(field: number, use: TextUse<Result>): Result {
    const end = this.#behind(field)
    return use(this.#bytes, this.#at, end)
  }

  #sizeOf(field: number): number {
    return this.#behind(field) - field
  }

  #copy(field: number, target: Uint8Array, begin: number): number {
    const bytes = this.#bytes
    const size = this.#sizeOf(field)
    if (size > 64) target.set(bytes.subarray(field, field + size), begin)
    else for (let at = 0; at < size; at++) target[begin + at] = bytes[field + at]!
    return begin + size
  }

  /** The offset behind a field. `#at` is then the beginning of its content. */
  #behind(field: number): number {
    const end = this.#number(field + 1) + this.#at
    if (end > this.#bytes.length) throw malformed()
    return end
  }

  #number(from: number): number {
    const bytes = this.#bytes
    if (bytes[from]! < 0x80) {
      this.#at = from + 1
      return bytes[from]!
    }
    let number = 0
    for (let at = from, shift = 0; at < bytes.length && shift < 35; shift += 7) {
      const part = bytes[at++]!
      number |= (part & 0x7f) << shift
      if (part >= 0x80) continue
      if (number < 0) break
      this.#at = at
      return number
    }
    throw malformed()
  }
}

type TextUse<Result> = (bytes: Uint8Array, from: number, to: number) => Result

function malformed(): BlockError {
  return new BlockError('its fields do not fit together')
}
