/**
 * Finds and repeats the groups behind the checkpoint, as a store does after a crash.
 *
 * A *segment* is an append-only file, and a *group* is one numbered write in it. The *checkpoint* is the position up to
 * which LevelDB has the groups durably. Each group's header names the last group that was `durable` before it. A bad
 * group that was durable is damage. Any other is a write that the crash has cut off.
 */
import { crc32 } from 'node:zlib'
import {
  type GroupHeader,
  type LargeValue,
  type StoredOperation,
  decodeGroupHeader,
  decodeOperations,
  groupBytes,
  groupHeaderBytes,
} from '../format/group.js'
import { damageError, missing } from '../damage.js'
import { type Segment, damageAt } from '../segments/segment.js'
import type { Segments } from '../segments/segments.js'
import type { Position } from '../format/store-state.js'
import { groupsIn, tailAt } from '../format/tail.js'
import { type WalkedGroup, walk } from '../segments/walk.js'

/** Where the intact groups end. */
export interface Ending {
  readonly position: Position
  /** For each segment with bytes behind the checkpoint: its groups end at `end`, and are durable up to `sure`. */
  readonly written: { segment: Segment; sure: number; end: number }[]
  /** Segments behind a write that was cut off. */
  readonly dropped: readonly Segment[]
}

/**
 * Reads the groups behind a position, and changes nothing. Rejects with GOETHE_CORRUPT if a group is damaged or
 * missing that was durable. All groups up to `durable` were.
 */
export async function findEnd(
  segments: Segments,
  from: Position,
  durable: number,
): Promise<Ending> {
  let position = from
  let dropped: Segment[] = []
  const written: Ending['written'] = []
  const behind = segments.all.filter(({ number }) => number >= from.segment)
  for (const [index, segment] of behind.entries()) {
    if (segment.number !== from.segment + index)
      throw damageError(missing(segments.pathOf(from.segment + index)))
    const begin = index === 0 ? from.offset : 0
    const bytes = await segment.read(begin, segment.end - begin)
    const groups = intactGroups(bytes, segment, position.group, durable)
    const last = groups.at(-1)
    const at = last?.end ?? 0
    const unsure = groups.find(
      ({ header }) => header.number > Math.max(last!.header.durable, durable),
    )
    if (bytes.length > 0)
      written.push({ segment, sure: begin + (unsure?.at ?? at), end: begin + at })
    position = {
      segment: segment.number,
      offset: begin + at,
      group: last?.header.number ?? position.group,
    }
    // If groups are missing here, the next segment or `durable` shows it.
    if (bytes.subarray(at).every((byte) => byte === 0)) continue
    // Without a sync, the power may fail when the system has written out later segments first.
    dropped = behind.slice(index + 1)
    const tail = tailAt({ bytes, begin, at, salt: segment.salt, before: position.group })
    if (
      tail === 'damaged' ||
      position.group < durable ||
      (await hasDurable(dropped, position.group + 1))
    ) {
      throw damageAt(
        segment,
        position,
        `group ${position.group + 1} is not there, or does not match its checksum`,
      )
    }
    break
  }
  if (position.group >= durable) return { position, written, dropped }
  throw damageError(
    `The segments in ${segments.directory} are damaged: they end with group ${position.group}, but ` +
      `${durable} groups were durable. A segment is missing or has lost its end`,
  )
}

/** Makes the intact groups durable, and removes what follows them. */
export async function cutToEnd(segments: Segments, { written, dropped }: Ending): Promise<void> {
  await segments.drop(dropped)
  for (const { segment, sure, end } of written) {
    // Only the system's memory may have the last groups. If their sync failed, another one skips them.
    if (sure < end) await segment.overwrite(sure, await segment.read(sure, end - sure))
    await segment.cut(end)
  }
  if (written.length > 0) await segments.sync()
}

/** Calls `use` with the groups behind a position, in their order. */
export async function replay(
  segments: Segments,
  from: Position,
  use: (segment: Segment, groups: readonly WalkedGroup[]) => Promise<void>,
): Promise<void> {
  for (const segment of segments.all.filter(({ number }) => number >= from.segment)) {
    const begin = segment.number === from.segment ? from.offset : 0
    for await (const { groups, damaged } of walk(segment, begin)) {
      if (damaged !== undefined)
        throw damageAt(segment, damaged, 'a group does not match its checksum')
      await use(segment, groups)
    }
  }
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
function intactGroups(
  bytes: Uint8Array,
  { salt }: Segment,
  before: number,
  durable: number,
): FoundGroup[] {
  const groups: FoundGroup[] = []
  for (;;) {
    const at = groups.at(-1)?.end ?? 0
    const header = decodeGroupHeader(bytes, at, salt)
    if (header?.number !== before + groups.length + 1) return groups
    const group = { header, at, end: at + groupBytes(header) }
    if (group.end > bytes.length || !isIntact(bytes, group, durable)) return groups
    groups.push(group)
  }
}

function encodedOperations(bytes: Uint8Array, { header, at }: FoundGroup): Uint8Array {
  return bytes.subarray(at + groupHeaderBytes, at + groupHeaderBytes + header.operationBytes)
}

function operationsOf(bytes: Uint8Array, group: FoundGroup): StoredOperation[] {
  return decodeOperations(encodedOperations(bytes, group))
}

function isIntact(bytes: Uint8Array, group: FoundGroup, durable: number): boolean {
  if (crc32(encodedOperations(bytes, group)) !== group.header.checksum) return false
  // A damaged value of a durable group costs only itself: its readers get the error.
  if (group.header.valueBytes === 0 || group.header.number <= durable) return true
  return operationsOf(bytes, group).every((one) => {
    // A value with a negative offset lies in an earlier group.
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
