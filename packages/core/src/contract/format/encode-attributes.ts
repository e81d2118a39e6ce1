/**
 * Writes the attributes of a block's events; block-attributes.ts shows their format. A block may have
 * thousands of different tags, so one pass over the characters of each writes it, looks for it among
 * the earlier ones, and computes its hash for the label index.
 *
 * A *label* is a type or a tag. The result is a protobuf message: each distinct type, each distinct tag, the number of
 * each event's type (`typeOf`), the count and the numbers of each event's tags (`tagsOf`), and each event's metadata.
 * A parameter `tag`, like a constant that ends in `Tag`, is the first byte of a protobuf field, and no tag of an event.
 */
import type { EventAttributes } from '../api/event-attributes.js'
import { metadataTag, tagsOfTag, tagsTag, typeOfTag, typesTag } from './block-attributes.js'
import { isSearchedTag } from './key-tags.js'
import { endOfHash, hashOfNothing, hashWith, labelHash } from './label-hash.js'
import { bytesOfText } from '../text/utf8.js'

interface EncodedAttributes {
  /** Valid until the next call. */
  readonly bytes: Uint8Array
  /** The hashes of the types and of the tags, each once. */
  readonly hashes: Uint32Array
}

/**
 * Encodes the attributes of consecutive events; undefined stands for an event that has none. With `onlySearched`, the
 * hashes leave out the hidden tags that no query names.
 */
export function encodeAttributes(
  events: readonly (EventAttributes | undefined)[],
  onlySearched = false,
): EncodedAttributes {
  const { length } = events
  let tagCount = 0
  let hasMetadata = false
  for (let index = 0; index < length; index++) {
    const event = events[index]
    if (event === undefined) continue
    tagCount += event.storedTags.length
    if (event.metadataJson !== undefined) hasMetadata = true
  }
  writer.begin()
  typeOf.begin()
  tagsOf.begin()
  labels.begin(length + tagCount)
  writeTypes(events)
  const types = labels.count
  if (tagCount > 0) writeTags(events, tagCount)
  if (types > 0) writer.field(typeOfTag, typeOf.buffer, typeOf.at)
  if (tagCount > 0) writer.field(tagsOfTag, tagsOf.buffer, tagsOf.at)
  if (hasMetadata) for (const event of events) writer.text(metadataTag, event?.metadataJson ?? '')
  return { bytes: writer.buffer.subarray(0, writer.at), hashes: labels.hashes(onlySearched) }
}

function writeTypes(events: readonly (EventAttributes | undefined)[]): void {
  typeOf.reserve(numberBytesMax * events.length)
  let last: string | undefined
  let number = 0
  for (let index = 0; index < events.length; index++) {
    const type = events[index]?.type
    // Successive events often have the same type.
    if (type !== last) number = type === undefined ? 0 : 1 + labels.add(typesTag, type)
    last = type
    typeOf.number(number)
  }
}

function writeTags(events: readonly (EventAttributes | undefined)[], tagCount: number): void {
  const types = labels.count
  tagsOf.reserve(numberBytesMax * (events.length + tagCount))
  for (let index = 0; index < events.length; index++) {
    const tags = events[index]?.storedTags ?? []
    tagsOf.number(tags.length)
    for (let at = 0; at < tags.length; at++) tagsOf.number(labels.add(tagsTag, tags[at]!) - types)
  }
}

/** The length of a varint with 32 bits. */
const numberBytesMax = 5
const keptBytesMax = 64 * 1024

/** Writes length-delimited protobuf fields. */
class FieldWriter {
  buffer = new Uint8Array(keptBytesMax)
  at = 0

  begin(): void {
    // Memory for a few large blocks should not stay for good.
    if (this.buffer.length > keptBytesMax) this.buffer = new Uint8Array(keptBytesMax)
    this.at = 0
  }

  /** Returns how many bytes the text has. */
  text(tag: number, text: string): number {
    const bytes = bytesOfText(text)
    this.field(tag, bytes, bytes.length)
    return bytes.length
  }

  field(tag: number, bytes: Uint8Array, length: number): void {
    this.reserve(1 + numberBytesMax + length)
    this.buffer[this.at++] = tag
    this.number(length)
    const { buffer, at } = this
    if (length > 64) buffer.set(bytes.subarray(0, length), at)
    else for (let index = 0; index < length; index++) buffer[at + index] = bytes[index]!
    this.at += length
  }

  reserve(size: number): void {
    if (this.at + size <= this.buffer.length) return
    const larger = new Uint8Array(Math.max(this.buffer.length * 2, this.at + size))
    larger.set(this.buffer)
    this.buffer = larger
  }

  number(value: number): void {
    while (value >= 0x80) {
      this.buffer[this.at++] = (value & 0x7f) | 0x80
      value >>>= 7
    }
    this.buffer[this.at++] = value
  }
}

/** Writes each type and tag of a block once, and gives it a number: 0, 1, 2 and so on. */
class Labels {
  count = 0
  #hashes = new Uint32Array(0)
  /** Where the field of each label begins. */
  #offsets = new Int32Array(0)
  /** 1 + the number of a label, at the first free slot from its hash on. */
  #slots = new Int32Array(0)
  #mask = 0

  /** Begins with a block that has at most so many labels. */
  begin(count: number): void {
    let size = 16
    while (size < 2 * count) size *= 2
    if (this.#slots.length < size || this.#slots.length > keptBytesMax) {
      this.#slots = new Int32Array(size)
      this.#hashes = new Uint32Array(size / 2)
      this.#offsets = new Int32Array(size / 2)
    } else this.#slots.fill(0, 0, size)
    this.#mask = size - 1
    this.count = 0
  }

  /** Call it after the last `add`. */
  hashes(onlySearched: boolean): Uint32Array {
    if (!onlySearched) return this.#hashes.slice(0, this.count)
    const { buffer } = writer
    let kept = 0
    for (let number = 0; number < this.count; number++) {
      // A hidden tag is short, so its length takes one byte.
      const at = this.#offsets[number]!
      // Its first character tells whether a query can name it.
      if (buffer[at + 1]! >= 0x80 || isSearchedTag(buffer[at + 2]!))
        this.#hashes[kept++] = this.#hashes[number]!
    }
    return this.#hashes.slice(0, kept)
  }

  add(tag: number, text: string): number {
    const begin = writer.at
    const hash = writeLabel(tag, text)
    const slots = this.#slots
    let slot = hash & this.#mask
    for (let found = slots[slot]!; found > 0; found = slots[slot]!) {
      if ((this.#hashes[found - 1]! | 0) === hash && isRepeated(this.#offsets[found - 1]!, begin)) {
        writer.at = begin
        return found - 1
      }
      slot = (slot + 1) & this.#mask
    }
    this.#offsets[this.count] = begin
    this.#hashes[this.count] = hash
    slots[slot] = this.count + 1
    return this.count++
  }
}

/** Writes the field of a label. Returns its hash as a signed number, which needs no memory of its own. */
function writeLabel(tag: number, text: string): number {
  const { length } = text
  writer.reserve(length + 2)
  const { buffer, at } = writer
  let hash = (tag === typesTag ? hashOfNothing.type : hashOfNothing.tag) | 0
  let bits = length
  for (let index = 0; index < length; index++) {
    const code = text.charCodeAt(index)
    bits |= code
    buffer[at + 2 + index] = code
    hash = hashWith(hash, code)
  }
  // A character or the length takes more than one byte.
  if (bits >= 0x80) {
    const size = writer.text(tag, text)
    return (
      labelHash(tag === typesTag ? 'type' : 'tag', writer.buffer, writer.at - size, writer.at) | 0
    )
  }
  buffer[at] = tag
  buffer[at + 1] = length
  writer.at = at + 2 + length
  return endOfHash(hash) | 0
}

/** Whether the field that was written last, from `begin` on, equals an earlier one. */
function isRepeated(earlier: number, begin: number): boolean {
  const { buffer, at: end } = writer
  for (let at = begin; at < end; at++) if (buffer[at] !== buffer[earlier + at - begin]) return false
  return true
}

/** Shared by all blocks, because new memory for each costs more than the encoding of a small one. */
const writer = new FieldWriter()
const typeOf = new FieldWriter()
const tagsOf = new FieldWriter()
const labels = new Labels()
