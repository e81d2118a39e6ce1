/** Reads the groups behind a place, as a store does after a crash. */
import { crc32 } from 'node:zlib'
import {
  type GroupHeader,
  type LargeValue,
  type StoredOperation,
  decodeGroupHeader,
  decodeOperations,
  groupBytes,
  groupHeaderBytes,
} from './group.js'
import { type Segment, damageAt } from './segment.js'
import type { Segments } from './segments.js'
import type { Position } from './store-state.js'
import { groupsIn, tailAt } from './tail.js'

export interface ReadGroup {
  readonly segment: Segment
  readonly offset: number
  readonly operations: readonly StoredOperation[]
}

/**
 * Calls `use` with each group behind a place, in their order, and resolves with the place behind the
 * last one. Removes a write that a crash has cut off at the end. Rejects with GOETHE_CORRUPT if a group
 * is damaged that was durable.
 */
export async function replay(
  segments: Segments,
  from: Position,
  use: (group: ReadGroup) => Promise<void>,
): Promise<Position> {
  let position = from
  const written = segments.all.filter(({ number }) => number >= from.segment)
  for (const [index, segment] of written.entries()) {
    const begin = segment.number === from.segment ? from.offset : 0
    const bytes = await segment.read(begin, segment.end - begin)
    const groups = intactGroups(bytes, segment, position.group)
    const at = groups.at(-1)?.end ?? 0
    // Only the system's memory may have the last groups. If their sync failed, another one skips them.
    const unsure = groups.find(({ header }) => header.number > groups.at(-1)!.header.durable)
    if (unsure) await segment.overwrite(begin + unsure.at, bytes.subarray(unsure.at, at))
    await segment.syncAll()
    for (const group of groups) {
      await use({ segment, offset: begin + group.at, operations: operationsOf(bytes, group) })
      position = { segment: segment.number, offset: begin + group.end, group: group.header.number }
    }
    if (at === bytes.length) continue
    if (bytes.subarray(at).every((byte) => byte === 0)) {
      // If groups are missing here, the next segment shows it.
      await segment.cut(begin + at)
      continue
    }
    const later = written.slice(index + 1)
    const isDurable = await hasDurable(later, position.group + 1)
    const { salt } = segment
    const tail = tailAt({ bytes, begin, at, salt, before: position.group })
    if (isDurable || tail === 'damaged') {
      throw damageAt(segment, { offset: begin + at }, 'the data there does not match its checksum')
    }
    // Without a sync, the power may fail when the system has written out later segments first.
    await segments.drop(later)
    await segment.cut(begin + at)
    break
  }
  return position
}

/** Whether any of these segments says that a group was durable before. */
async function hasDurable(segments: readonly Segment[], group: number): Promise<boolean> {
  for (const segment of segments) {
    const bytes = await segment.read(0, segment.end)
    if (groupsIn(bytes, 0, segment.salt).some(({ durable }) => durable >= group)) return true
  }
  return false
}

/** A group within some bytes. */
interface FoundGroup {
  readonly header: GroupHeader
  readonly at: number
  readonly end: number
}

/** The intact groups at the beginning of the bytes that follow the one with the number `before`. */
function intactGroups(bytes: Uint8Array, { salt }: Segment, before: number): FoundGroup[] {
  const groups: FoundGroup[] = []
  for (;;) {
    const at = groups.at(-1)?.end ?? 0
    const header = decodeGroupHeader(bytes, at, salt)
    if (header?.number !== before + groups.length + 1) return groups
    const group = { header, at, end: at + groupBytes(header) }
    if (group.end > bytes.length || !isIntact(bytes, group)) return groups
    groups.push(group)
  }
}

function encodedOperations(bytes: Uint8Array, { header, at }: FoundGroup): Uint8Array {
  return bytes.subarray(at + groupHeaderBytes, at + groupHeaderBytes + header.operationBytes)
}

function operationsOf(bytes: Uint8Array, group: FoundGroup): StoredOperation[] {
  return decodeOperations(encodedOperations(bytes, group))
}

function isIntact(bytes: Uint8Array, group: FoundGroup): boolean {
  if (crc32(encodedOperations(bytes, group)) !== group.header.checksum) return false
  if (group.header.valueBytes === 0) return true
  return operationsOf(bytes, group).every((one) => {
    return one.type !== 'large' || one.offset < 0 || isValueIntact(bytes, group.at, one)
  })
}

function isValueIntact(
  bytes: Uint8Array,
  at: number,
  { offset, length, checksum }: LargeValue,
): boolean {
  return crc32(bytes.subarray(at + offset, at + offset + length)) === checksum
}
