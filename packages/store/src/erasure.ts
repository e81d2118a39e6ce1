/**
 * Erases what is no longer in use from segments that stay: large values that were deleted or replaced, and
 * the copies of small values, which LevelDB has too.
 */
import { sealGroup } from './group.js'
import { isJournalKey } from './journal-entries.js'
import { isSamePlace } from './pointer.js'
import type { StoreParts } from './reclaim.js'
import type { Segment } from './segment.js'
import { walk } from './walk.js'

/** A part of a segment. */
interface Part {
  readonly offset: number
  readonly length: number
}

/**
 * Replaces the unused bytes of a segment by zeros. The tables of LevelDB must have everything of the
 * segment, because recovery could not read it any more. Waits for readers that began earlier, which may
 * still see the values.
 */
export async function eraseUnused(
  segment: Segment,
  { index, pointers, segments, writer }: StoreParts,
): Promise<void> {
  const used: Part[] = []
  const unused: Part[] = []
  for await (const { offset, bytes, operations } of walk(segment)) {
    const large = operations.flatMap((operation) => (operation.type === 'large' ? operation : []))
    const isAllTrimmed = large.every(({ key }) => isJournalKey(key))
    const stored = isAllTrimmed ? [] : await index.getMany(large.map(({ key }) => key))
    for (const [at, value] of large.entries()) {
      const current = stored[at] && pointers.decode(stored[at])
      const place = { ...value, segment: segment.number, offset: offset + value.offset }
      const part = { offset: place.offset, length: value.length }
      if (current !== undefined && isSamePlace(current, place)) used.push(part)
      // An earlier value is a part of a journal entry.
      else if (value.offset >= 0) unused.push(part)
    }
    let hasCopies = false
    for (const operation of operations) {
      if (operation.type !== 'put' || operation.value.every((byte) => byte === 0)) continue
      operation.value.fill(0)
      hasCopies = true
    }
    if (!hasCopies) continue
    sealGroup(bytes, segment.salt)
    await segment.overwrite(offset, bytes)
  }
  if (unused.length > 0) {
    // A loss of power must not bring back a value that was deleted just now.
    await writer.sync()
    await segments.readers.left()
  }
  used.sort((one, other) => one.offset - other.offset)
  for (const { offset, length } of without(unused, used)) {
    if (length > 0) await segment.overwrite(offset, new Uint8Array(length))
  }
  await segment.syncAll()
}

/** Cuts holes into parts. Both are in ascending order. */
function* without(parts: readonly Part[], holes: readonly Part[]): Generator<Part> {
  let next = 0
  for (const { offset, length } of parts) {
    let from = offset
    for (; next < holes.length && holes[next]!.offset < offset + length; next++) {
      const hole = holes[next]!
      if (hole.offset > from) yield { offset: from, length: hole.offset - from }
      from = Math.max(from, hole.offset + hole.length)
    }
    yield { offset: from, length: offset + length - from }
  }
}
