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
  const distances = new Array<number>(Math.min(count, bytes.length + 1))
  const end = bytes.length
  let distance = 0
  let at = 0
  distances[0] = 0
  for (let index = 1; index < count; index++) {
    // Each seek does this for a thousand events. Shifts are faster than products, but have room for only 28 bits.
    let low = 0
    let part = 0x80
    for (let shift = 0; part >= 0x80 && shift < 28 && at < end; shift += 7) {
      part = bytes[at++]!
      low |= (part & 0x7f) << shift
    }
    distance += low + 1
    for (let scale = 2 ** 28; part >= 0x80; scale *= 0x80) {
      if (at === end) throw new BlockError('its ids end before its events')
      part = bytes[at++]!
      distance += (part & 0x7f) * scale
    }
    distances[index] = distance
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
