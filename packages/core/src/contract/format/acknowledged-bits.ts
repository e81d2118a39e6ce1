/**
 * The acknowledged events after a cursor's position, with one bit for each event. Thousands of events may
 * be in flight, and each acknowledgement stores the record of the cursor.
 *
 * The ranges are divided into pages, so that a change encodes only its own page again. A page has a sequence,
 * and the bits of the events after it, the first in the lowest bit of the first byte. They are stored in
 * parts: the number of zero bytes, the number of bytes ff, the number of other bytes, and those bytes.
 */
import { type RecordReader, RecordWriter } from './record.js'
import type { SequenceRange } from './sequence-ranges.js'

const full = 0xff

/** A run of equal bytes that is at least this long begins a new part. */
const runMin = 4

interface Part {
  zeros: number
  full: number
  readonly others: number[]
}

/** A page has the ranges that begin within so many sequences. */
const pageSequences = 512

interface Page {
  readonly ranges: readonly SequenceRange[]
  readonly bytes: Uint8Array
}

/** Encoded pages by their first range. Ranges never change, and successive records share most of them. */
const pages = new WeakMap<SequenceRange, Page>()

/** `ranges` ascend. */
export function writeAcknowledged(writer: RecordWriter, ranges: readonly SequenceRange[]): void {
  const encoded: Uint8Array[] = []
  for (let from = 0; from < ranges.length;) {
    const page = pageAt(ranges, from)
    encoded.push(page.bytes)
    from += page.ranges.length
  }
  writer.number(encoded.length).reserve(encoded.reduce((sum, { length }) => sum + length, 4))
  for (const bytes of encoded) writer.raw(bytes)
}

function pageAt(all: readonly SequenceRange[], from: number): Page {
  const first = all[from]!
  const end = (Math.floor(first.from / pageSequences) + 1) * pageSequences
  const isPastPage = (index: number): boolean => index >= all.length || all[index]!.from >= end
  const known = pages.get(first)
  if (
    known !== undefined &&
    isPastPage(from + known.ranges.length) &&
    isAt(all, from, known.ranges)
  )
    return known
  let to = from
  while (!isPastPage(to)) to++
  const ranges = all.slice(from, to)
  const parts = partsOf(first.from - 1, ranges)
  const writer = new RecordWriter().number(first.from - 1).number(parts.length)
  for (const { zeros, full, others } of parts) {
    writer.number(zeros).number(full).bytes(new Uint8Array(others))
  }
  const page = { ranges, bytes: writer.fields() }
  pages.set(first, page)
  return page
}

function isAt(
  all: readonly SequenceRange[],
  from: number,
  some: readonly SequenceRange[],
): boolean {
  for (let at = 0; at < some.length; at++) if (all[from + at] !== some[at]) return false
  return true
}

function partsOf(position: number, ranges: readonly SequenceRange[]): Part[] {
  let part: Part = { zeros: 0, full: 0, others: [] }
  const parts = [part]
  const add = (byte: number, count: number): void => {
    const isRun = byte === 0 || byte === full
    if (part.others.length > 0 && isRun && count >= runMin) {
      part = { zeros: 0, full: 0, others: [] }
      parts.push(part)
    }
    const hasOthers = part.others.length > 0
    if (byte === 0 && !hasOthers && part.full === 0) part.zeros += count
    else if (byte === full && !hasOthers) part.full += count
    else for (let left = count; left > 0; left--) part.others.push(byte)
  }
  /** The byte in progress, and its index. */
  let byte = 0
  let at = 0
  /** Ends the byte in progress, and fills the bytes before index `next` with the value `between`. */
  const moveTo = (next: number, between: number): void => {
    if (next === at) return
    add(byte, 1)
    if (next > at + 1) add(between, next - at - 1)
    at = next
    byte = 0
  }
  for (const { from, to } of ranges) {
    const [first, last] = [from - position - 1, to - position - 1]
    moveTo(Math.floor(first / 8), 0)
    const lastByte = Math.floor(last / 8)
    if (lastByte === at) byte |= bits(first % 8, last % 8)
    else {
      byte |= bits(first % 8, 7)
      moveTo(lastByte, full)
      byte = bits(0, last % 8)
    }
  }
  add(byte, 1)
  return parts
}

/** A byte with the bits from `first` to `last`. */
function bits(first: number, last: number): number {
  return ((1 << (last + 1)) - 1) & ~((1 << first) - 1)
}

/** The ids of the ranges are not stored: `toId` is 0. */
export function readAcknowledged(reader: RecordReader): SequenceRange[] {
  return Array.from({ length: reader.number() }, () => readPage(reader)).flat()
}

function readPage(reader: RecordReader): SequenceRange[] {
  const ranges: SequenceRange[] = []
  let next = reader.number() + 1
  const add = (count: number): void => {
    const before = ranges.at(-1)
    if (before?.to === next - 1) before.to += count
    else ranges.push({ from: next, to: next + count - 1, toId: 0n })
    next += count
  }
  for (let parts = reader.number(); parts > 0; parts--) {
    next += reader.number() * 8
    const fullBytes = reader.number()
    if (fullBytes > 0) add(fullBytes * 8)
    for (const byte of reader.bytes()) {
      for (let bit = 0; bit < 8; bit++) {
        if ((byte & (1 << bit)) === 0) next++
        else add(1)
      }
    }
  }
  return ranges
}
