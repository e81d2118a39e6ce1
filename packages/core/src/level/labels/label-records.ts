/**
 * The entries of the `labels` sublevel. They tell which blocks have an event with some label, a type or a tag:
 *
 *     'c' id                    the labels of the blocks that one commit wrote
 *     's' level, id             a section, which replaces the entries of many commits
 *     'p' level, id, part       a part of a section: the labels whose hash begins with these bits
 *     'd' level, id             a replaced section whose parts are being deleted
 *
 * `id` is the last id of the commit, or of the last commit of the section. All numbers in keys are
 * big-endian; `level` has 1 byte, `part` has 4.
 */
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import { packRows, unpackRows } from '../format/packed-rows.js'
import type { Keyspace } from '../store/keyspace.js'
import { putUint64BigEndian, uint64BigEndian } from '../../contract/format/fixed-integers.js'

/** The labels of a block, as hashes. */
export interface BlockLabels {
  /** The id of the block's last event. */
  readonly id: bigint
  readonly hashes: Uint32Array
}

/** A section covers all commits after the section before it, up to `lastId`. */
export interface Section {
  /** Merging sections makes one of the next level, as in an LSM tree. */
  readonly level: number
  readonly lastId: bigint
  /** Number of blocks with labels. */
  readonly blocks: number
  /** The section has 2 ^ `partBits` parts. */
  readonly partBits: number
  /** True if its entry cannot be read, so that nobody knows its parts. */
  readonly isDamaged?: boolean
}

type EntryKind = 'c' | 's' | 'p' | 'd'

export function commitKey(labels: Keyspace, id: bigint): Uint8Array {
  return entryKey(labels, 'c', id)
}

export function sectionKey(labels: Keyspace, kind: 's' | 'd', section: SectionName): Uint8Array {
  return entryKey(labels, kind, section.lastId, section.level)
}

export function partKey(labels: Keyspace, section: SectionName, part: number): Uint8Array {
  return entryKey(labels, 'p', section.lastId, section.level, part)
}

type SectionName = Pick<Section, 'level' | 'lastId'>

function entryKey(
  labels: Keyspace,
  kind: EntryKind,
  id: bigint,
  level?: number,
  part?: number,
): Uint8Array {
  let at = labels.prefix.length
  const key = new Uint8Array(at + (level === undefined ? 9 : 10) + (part === undefined ? 0 : 4))
  key.set(labels.prefix)
  key[at++] = kind.charCodeAt(0)
  if (level !== undefined) key[at++] = level
  putUint64BigEndian(key, at, id)
  at += 8
  for (let shift = 24; part !== undefined && shift >= 0; shift -= 8) key[at++] = part >>> shift
  return key
}

/** What a key says. */
export function readKey(
  labels: Keyspace,
  key: Uint8Array,
): { kind: EntryKind; level: number; id: bigint } {
  const at = labels.prefix.length
  const kind = String.fromCharCode(key[at]!) as EntryKind
  return kind === 'c'
    ? { kind, level: 0, id: uint64BigEndian(key, at + 1) }
    : { kind, level: key[at + 1]!, id: uint64BigEndian(key, at + 2) }
}

/** Encodes the labels of the blocks of one commit. */
export function encodeCommitLabels(blocks: readonly BlockLabels[]): Uint8Array {
  const size = blocks.reduce((sum, { hashes }) => sum + 12 + 4 * hashes.length, 8)
  const writer = new RecordWriter(size).number(blocks.length)
  for (const { id, hashes } of blocks) writer.id(id).words(hashes)
  return writer.seal()
}

/** Throws RecordError if the bytes are damaged. */
export function decodeCommitLabels(bytes: Uint8Array): BlockLabels[] {
  const reader = new RecordReader(bytes)
  const blocks: BlockLabels[] = []
  for (let left = reader.number(); left > 0; left--)
    blocks.push({ id: reader.id(), hashes: reader.words() })
  return blocks
}

export function encodeSection({ blocks, partBits }: Section): Uint8Array {
  return new RecordWriter().number(blocks).number(partBits).seal()
}

/** Throws RecordError if the bytes are damaged. */
export function decodeSection({ level, lastId }: SectionName, bytes: Uint8Array): Section {
  const reader = new RecordReader(bytes)
  return { level, lastId, blocks: reader.number(), partBits: reader.number() }
}

/**
 * Where the labels of a part are: the block `ids[i]` has the label `hashes[i]`. Blocks of the same
 * label are in the order of the log. If very many blocks have a label, it has only two ids, of its
 * first and its last block, both marked with `rangeMark`.
 */
export interface Postings {
  readonly hashes: Uint32Array
  readonly ids: BigUint64Array
}

/** No id reaches this: it is the time in the year 2262. */
export const rangeMark = 2n ** 63n

/** `packRows` stores how each row differs from the one before. An id has two words, and neighbours are mostly close. */
const idStep = [0, 0]

/** A part has at least one label. So a compact one begins with a 0. */
export function encodePart({ hashes, ids }: Postings, isCompact = false): Uint8Array {
  if (isCompact) {
    const packed = packRows(new Uint32Array(ids.buffer, ids.byteOffset, 2 * ids.length), idStep)
    const writer = new RecordWriter(32 + hashes.byteLength + packed.length)
    return writer.number(0).words(hashes).bytes(packed).seal()
  }
  return new RecordWriter(16 + 12 * hashes.length).words(hashes).raw(bytesOf(ids)).seal()
}

/** Throws RecordError if the bytes are damaged. */
export function decodePart(bytes: Uint8Array): Postings {
  const reader = new RecordReader(bytes)
  const count = reader.number()
  if (count === 0 && !reader.ended) {
    const hashes = reader.words()
    return {
      hashes,
      ids: new BigUint64Array(unpackRows(reader.bytes(), hashes.length, idStep).buffer),
    }
  }
  const [hashes, ids] = [reader.raw(4 * count), reader.raw(8 * count)]
  // A copy, because the bytes may be borrowed, and arrays of numbers cannot begin at any offset.
  const copy = new Uint8Array(12 * count)
  copy.set(ids)
  copy.set(hashes, ids.length)
  return {
    hashes: new Uint32Array(copy.buffer, ids.length),
    ids: new BigUint64Array(copy.buffer, 0, count),
  }
}

/** The numbers are little-endian on all machines that JavaScript runs on today. */
function bytesOf(numbers: BigUint64Array): Uint8Array {
  return new Uint8Array(numbers.buffer, numbers.byteOffset, numbers.byteLength)
}
