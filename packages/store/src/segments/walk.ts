/**
 * Reads the operations of the groups in a segment, without their large values. A *segment* is a file of the store's
 * write-ahead log. A *group* is one batch in it: a header, the operations, and then the large values. The segment's
 * `salt` goes into the checksum of each header.
 */
import { crc32 } from 'node:zlib'
import { isGoetheError } from '@goethe/core'
import { nextTurn } from '@goethe/core/internal/support'
import { hasCode } from '../system/files.js'
import {
  type StoredOperation,
  decodeGroupHeader,
  decodeOperations,
  groupBytes,
  groupHeaderBytes,
} from '../format/group.js'
import type { Segment } from './segment.js'
import { groupsIn } from '../format/tail.js'

export interface WalkedGroup {
  readonly offset: number
  /** The bytes of header and operations. The operations are views of them. */
  readonly bytes: Buffer
  readonly operations: readonly StoredOperation[]
}

/** A part of a segment. */
export interface SegmentSpan {
  readonly offset: number
  readonly length: number
}

/** Some groups, and the damaged part behind them, if there is one. */
interface Stretch {
  readonly groups: readonly WalkedGroup[]
  readonly damaged?: SegmentSpan
  readonly isUnreadable?: boolean
}

/**
 * Bytes read at a time: few between large values, which are skipped, and more while small groups follow each
 * other.
 */
const windowBytesMin = 4 * 1024
const windowBytesMax = 256 * 1024

/** A stretch ends at either size. The event loop gets a turn after it. */
const stretchGroupsMax = 256
const stretchBytesMax = 1024 * 1024

/** Yields the groups from an offset on. After damage, it continues with the next intact header. */
export async function* walk(segment: Segment, begin = 0): AsyncGenerator<Stretch, void, undefined> {
  const { end, salt } = segment
  const read = windowOn(segment)
  let groups: WalkedGroup[] = []
  for (let offset = begin; offset < end;) {
    const header = decodeGroupHeader(await read(offset, groupHeaderBytes), 0, salt)
    const bytes = header && (await read(offset, groupHeaderBytes + header.operationBytes))
    const next = header ? offset + groupBytes(header) : await nextHeader(segment, offset + 1, end)
    const isIntact =
      bytes !== undefined && crc32(bytes.subarray(groupHeaderBytes)) === header!.checksum
    if (isIntact) {
      groups.push({ offset, bytes, operations: decodeOperations(bytes.subarray(groupHeaderBytes)) })
    }
    if (
      !isIntact ||
      groups.length >= stretchGroupsMax ||
      next - groups[0]!.offset >= stretchBytesMax
    ) {
      yield isIntact ? { groups } : { groups, damaged: { offset, length: next - offset } }
      groups = []
      await nextTurn()
    }
    offset = next
  }
  if (groups.length > 0) yield { groups }
}

/** Like `walk`, but all that follows an unreadable sector or a missing file counts as one damaged part. */
export async function* walkReadable(segment: Segment): AsyncGenerator<Stretch, void, undefined> {
  let offset = 0
  try {
    for await (const stretch of walk(segment)) {
      yield stretch
      offset = stretch.groups.at(-1)?.offset ?? offset
    }
  } catch (error) {
    if (!isUnreadable(error)) throw error
    yield { groups: [], damaged: { offset, length: segment.end - offset }, isUnreadable: true }
  }
}

export function isUnreadable(error: unknown): boolean {
  return hasCode(error, 'EIO') || isGoetheError(error, 'GOETHE_CORRUPT')
}

/** Returns a function that reads ascending parts of a segment, and reads ahead. */
function windowOn(segment: Segment): (offset: number, length: number) => Promise<Buffer> {
  let from = 0
  let window: Buffer = Buffer.alloc(0)
  let size = windowBytesMin
  return async (offset, length) => {
    if (offset + length > from + window.length) {
      const isNext = offset <= from + window.length
      size = isNext ? Math.min(size * 2, windowBytesMax) : windowBytesMin
      window = await segment.read(offset, Math.min(Math.max(length, size), segment.end - offset))
      from = offset
    }
    return window.subarray(offset - from, offset - from + length)
  }
}

async function nextHeader(segment: Segment, begin: number, end: number): Promise<number> {
  for (let from = begin; from < end; from += windowBytesMax) {
    const bytes = await segment.read(from, Math.min(windowBytesMax + groupHeaderBytes, end - from))
    const [first] = groupsIn(bytes, 0, segment.salt)
    if (first !== undefined) return from + first.at
  }
  return end
}
