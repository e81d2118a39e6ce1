/**
 * What it takes to read single events of a stored block: their ids, attributes and places, and checksums for pieces
 * of the block. An outline is made from a block that was verified as a whole. It is one buffer, because objects
 * for each event would cost more in cache misses and garbage collections than the read does.
 */
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import type { CheckedQuery, QueryTerms, Term } from '../arguments/event-query.js'
import { outlinePieceBytes, outlineReadsMax } from '../limits.js'
import { repeatedText, textOfBytes } from '../text/utf8.js'
import { type Block, fieldAt, viewOf } from './block.js'
import type { AttributeLayout } from './block-attributes.js'
import { crc32 } from './crc32.js'

/** Returns unverified bytes of the stored block, or undefined if it cannot. */
export type ReadPart = (from: number, to: number) => Uint8Array | undefined

/** Each event has a row of four places. A place is two cells: where something begins, and where it ends. */
const payloadCell = 0
const typeCell = 2
const metadataCell = 4
/** Its place is in the table itself: the places of the tags follow the rows. */
const tagsCell = 6
const rowCells = 8
const cellMax = 0xffff

const bytesPerOutline = 800

export class BlockOutline {
  readonly topic: string
  readonly firstId: bigint
  readonly lastId: bigint
  readonly #firstSequence: number
  readonly #blockBytes: number
  readonly #read: ReadPart
  /** How far each id is from the first one. */
  readonly #distances: Float64Array
  /** For each piece and for the end, the CRC-32 of all bytes before. */
  readonly #checksums: Uint32Array
  /** For each event, the `bitsOf` all its tags. A search compares only the tags of events with the right bits. */
  readonly #tagBits: Int32Array
  readonly #table: Uint16Array
  readonly #attributes: Uint8Array
  #reads = 0
  /** The verified bytes of a block that loads need often. */
  #bytes: Uint8Array | undefined

  /** Returns undefined if the block has no attributes, or is too large. */
  static of(block: Block, read: ReadPart): BlockOutline | undefined {
    const layout = block.attributes?.layout()
    if (layout === undefined) return undefined
    const tags = Math.max(layout.tagsOf.length - block.count, 0)
    const cells = rowCells * block.count + 2 * tags
    if (Math.max(cells, block.bytes.length) > cellMax) return undefined
    return new BlockOutline(block, layout, cells, read)
  }

  private constructor(block: Block, layout: AttributeLayout, cells: number, read: ReadPart) {
    const { count, bytes } = block
    this.topic = block.topic
    this.firstId = block.firstId
    this.lastId = block.lastId
    this.#firstSequence = block.firstSequence
    this.#blockBytes = bytes.length
    this.#read = read
    const pieces = Math.ceil(bytes.length / outlinePieceBytes)
    const bitsAt = 8 * count + 4 * (pieces + 1)
    const tableAt = bitsAt + 4 * count
    const buffer = new ArrayBuffer(tableAt + 2 * cells + layout.bytes.length)
    this.#distances = new Float64Array(buffer, 0, count)
    this.#checksums = new Uint32Array(buffer, 8 * count, pieces + 1)
    this.#tagBits = new Int32Array(buffer, bitsAt, count)
    this.#table = new Uint16Array(buffer, tableAt, cells)
    this.#attributes = new Uint8Array(buffer, tableAt + 2 * cells)
    this.#attributes.set(layout.bytes)
    fillTable(this.#table, block, layout)
    for (let index = 0; index < count; index++) {
      this.#distances[index] = block.distanceAt(index)
      this.#tagBits[index] = this.#bitsAt(index * rowCells)
    }
    for (let at = 0; at < pieces; at++) {
      const piece = viewOf(bytes, this.#startOf(at), this.#startOf(at + 1))
      this.#checksums[at + 1] = crc32(piece, this.#checksums[at])
    }
  }

  /** Bytes of memory. */
  get capacity(): number {
    return bytesPerOutline + this.#table.buffer.byteLength + (this.#bytes?.length ?? 0)
  }

  /** Takes a copy of the block if loads have read many pieces of it. Returns whether the capacity has grown. */
  copyIfBusy(): boolean {
    if (this.#reads < outlineReadsMax) return false
    this.#reads = 0
    const bytes = this.#readPieces(0, this.#checksums.length - 1)
    if (bytes !== undefined) this.#bytes = new Uint8Array(bytes)
    return bytes !== undefined
  }

  /**
   * The events that match, among those with consecutive ids up to this one. Undefined if their bytes cannot be
   * read, or have changed.
   */
  matching(query: CheckedQuery, id: bigint): LogEvent[] | undefined {
    const indexes = this.#search(query, id)
    if (indexes.length === 0) return []
    const table = this.#table
    const first = Math.floor(table[indexes[0]! * rowCells + payloadCell]! / outlinePieceBytes)
    const end = Math.ceil(table[indexes.at(-1)! * rowCells + payloadCell + 1]! / outlinePieceBytes)
    const start = this.#bytes === undefined ? this.#startOf(first) : 0
    const bytes = this.#bytes ?? this.#readPieces(first, end)
    if (bytes === undefined) return undefined
    if (bytes !== this.#bytes) this.#reads++
    const events: LogEvent[] = []
    for (let at = 0; at < indexes.length; at++) {
      const index = indexes[at]!
      const row = index * rowCells
      events.push(
        new LogEvent(
          this.firstId + BigInt(this.#distances[index]!),
          this.#firstSequence + index,
          this.topic,
          viewOf(bytes, table[row + payloadCell]! - start, table[row + payloadCell + 1]! - start),
          this.#attributesAt(row, query.items[0]!.tags[0]),
        ),
      )
    }
    return events
  }

  #readPieces(first: number, end: number): Uint8Array | undefined {
    const bytes = this.#read(this.#startOf(first), this.#startOf(end))
    return bytes && crc32(bytes, this.#checksums[first]) === this.#checksums[end]
      ? bytes
      : undefined
  }

  #startOf(piece: number): number {
    return Math.min(piece * outlinePieceBytes, this.#blockBytes)
  }

  #search({ items }: CheckedQuery, id: bigint): number[] {
    const distances = this.#distances
    const distance = Number(id - this.firstId)
    // In a block that was not merged, each distance is the index.
    const isDense = distance >= 0 && distance < distances.length && distances[distance] === distance
    const last = isDense ? distance : lastUpTo(distances, distance)
    const indexes: number[] = []
    if (last < 0 || distances[last] !== distance) return indexes
    let first = isDense ? 0 : last
    while (first > 0 && distances[first - 1] === distances[first]! - 1) first--
    const tagBits = this.#tagBits
    const needed = neededBits(items)
    for (let at = first | 0, end = last | 0; at <= end; at++) {
      if ((tagBits[at]! & needed) !== needed) continue
      let item = 0
      while (item < items.length && !this.#matches(at * rowCells, items[item]!)) item++
      if (item < items.length) indexes.push(at)
    }
    return indexes
  }

  #matches(row: number, { types, tags }: QueryTerms): boolean {
    const end = this.#table[row + tagsCell + 1]!
    for (let tag = 0; tag < tags.length; tag++) {
      let cell = this.#table[row + tagsCell]!
      while (cell < end && !this.#isAt(cell, tags[tag]!.bytes)) cell += 2
      if (cell === end) return false
    }
    return types === undefined || types.some(({ bytes }) => this.#isAt(row + typeCell, bytes))
  }

  #bitsAt(row: number): number {
    const table = this.#table
    let bits = 0
    for (let cell = table[row + tagsCell]!; cell < table[row + tagsCell + 1]!; cell += 2)
      bits |= bitsOf(this.#attributes, table[cell]!, table[cell + 1]!)
    return bits
  }

  #isAt(cell: number, text: Uint8Array): boolean {
    const from = this.#table[cell]!
    if (this.#table[cell + 1]! - from !== text.length) return false
    // Tags often differ only at their end.
    let last = text.length - 1
    while (last >= 0 && this.#attributes[from + last] === text[last]) last--
    return last < 0
  }

  /** `likely` is a tag that needs no decoding. */
  #attributesAt(row: number, likely: Term | undefined): EventAttributes {
    const from = this.#table[row + tagsCell]!
    const tags = new Array<string>((this.#table[row + tagsCell + 1]! - from) / 2)
    for (let tag = 0, cell = from; tag < tags.length; tag++, cell += 2)
      tags[tag] = likely && this.#isAt(cell, likely.bytes) ? likely.text : this.#textAt(cell)!
    const type = this.#textAt(row + typeCell, repeatedText)
    return new EventAttributes(type, tags, this.#textAt(row + metadataCell))
  }

  #textAt(cell: number, decode = textOfBytes): string | undefined {
    const from = this.#table[cell]!
    const to = this.#table[cell + 1]!
    return from === to ? undefined : decode(this.#attributes, from, to)
  }
}

/** Up to three of 32 bits for a tag. They depend on its end, where tags mostly differ. */
function bitsOf(bytes: Uint8Array, from: number, to: number): number {
  let hash = to - from
  for (let at = Math.max(from, to - 4); at < to; at++) hash = (hash << 7) ^ bytes[at]!
  hash = Math.imul(hash, 0x9e3779b1)
  return (1 << (hash >>> 27)) | (1 << (hash >>> 22)) | (1 << (hash >>> 17))
}

/** The bits of every event that matches one of the items. */
function neededBits(items: CheckedQuery['items']): number {
  let needed = -1
  for (let item = 0; item < items.length; item++) {
    const { tags } = items[item]!
    let bits = 0
    for (let at = 0; at < tags.length; at++)
      bits |= bitsOf(tags[at]!.bytes, 0, tags[at]!.bytes.length)
    needed &= bits
  }
  return needed
}

/** The index of the last number that is at most `limit`, or -1. The numbers ascend. */
function lastUpTo(numbers: Float64Array, limit: number): number {
  let low = 0
  let high = numbers.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (numbers[middle]! <= limit) low = middle + 1
    else high = middle
  }
  return low - 1
}

function fillTable(table: Uint16Array, block: Block, layout: AttributeLayout): void {
  const { types, tags, metadata, typeOf, tagsOf } = layout
  const put = (cell: number, places: readonly number[], number: number): void => {
    table[cell] = places[2 * number]!
    table[cell + 1] = places[2 * number + 1]!
  }
  let free = block.count * rowCells
  for (let index = 0, at = block.payloadsAt, tagAt = 0; index < block.count; index++) {
    const row = index * rowCells
    const { from, to } = fieldAt(block.bytes, at)
    table[row + payloadCell] = from
    table[row + payloadCell + 1] = at = to
    if (typeOf.length > 0 && typeOf[index]! > 0) put(row + typeCell, types, typeOf[index]! - 1)
    if (metadata.length > 0) put(row + metadataCell, metadata, index)
    table[row + tagsCell] = free
    for (let left = tagsOf[tagAt++] ?? 0; left > 0; left--, free += 2)
      put(free, tags, tagsOf[tagAt++]!)
    table[row + tagsCell + 1] = free
  }
}
