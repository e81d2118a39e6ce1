/**
 * The ids of a merged block, whose events were appended one by one: for each event after the first, a
 * varint (LEB128) of how far its id is from the next free one.
 */
import { BlockError } from './block-error.js'
import { putVarint } from './varint.js'

/** Even the distance between two ids of 64 bits takes no more. */
const varintBytesMax = 10

/** Encodes ascending ids. */
export function encodeIds(ids: readonly bigint[]): Uint8Array {
  const bytes = new Uint8Array(varintBytesMax * ids.length)
  let at = 0
  for (let index = 1; index < ids.length; index++) {
    at = putVarint(bytes, at, Number(ids[index]! - ids[index - 1]!) - 1)
  }
  return bytes.slice(0, at)
}

/** Returns how far each id is from the first one. */
export function decodeIds(bytes: Uint8Array, count: number): number[] {
  const distances = [0]
  let distance = 0
  let at = 0
  for (let index = 1; index < count; index++) {
    // One pass is a third faster than the two of varint.ts, and a replay does this for each event.
    let scale = 1
    distance++
    for (;;) {
      const part = bytes[at++]
      if (part === undefined) throw new BlockError('its ids end before its events')
      distance += (part & 0x7f) * scale
      if (part < 0x80) break
      scale *= 0x80
    }
    distances.push(distance)
  }
  if (at !== bytes.length) throw new BlockError('it has more ids than events')
  return distances
}

/** Like `decodeIds`, where the number of ids is not known. */
export function distancesOf(bytes: Uint8Array): number[] {
  const ends = bytes.filter((part) => part < 0x80).length
  return decodeIds(bytes, ends + 1)
}

/** Whether one of the ids is this far from the first one. */
export function hasDistance(bytes: Uint8Array, wanted: number): boolean {
  let distance = 0
  for (let at = 0; distance < wanted && at < bytes.length; distance++) {
    for (let scale = 1, part = 0x80; part >= 0x80; scale *= 0x80) {
      part = bytes[at++] ?? 0
      distance += (part & 0x7f) * scale
    }
  }
  return distance === wanted
}
