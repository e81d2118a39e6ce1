/**
 * A group is what one write adds to a segment: the operations of a batch, and behind them its large
 * values. All numbers are little-endian.
 *
 *      4  'gos1'
 *      4  bytes of the operations
 *      8  bytes of the values
 *      8  number of the group: 1, 2, 3 … in the whole store
 *      8  number of the last group that was durable before this write
 *      4  CRC-32 of the operations
 *      4  CRC-32 of the bytes above, which begins with the salt of the segment
 *      4  ff ff ff ff
 *      …  operations
 *      …  values, one after the other
 *      4  ff ff ff ff
 *
 * An operation has 1 byte for its type (1 put, 2 delete, 3 put of a large value), then the key and, for
 * a put, the value. Keys and values are their length (a varint) and their bytes; of a large value, only
 * its length is there, and its CRC-32 (4 bytes). Type 4 puts a large value that the segment has already, and
 * also says how many bytes before the group it begins (a varint).
 *
 * The bytes at both ends are not zero, because fresh parts of a file are zeros: see `tail.ts`.
 */
import { crc32 } from 'node:zlib'
import {
  crc32Of,
  putUint32LittleEndian,
  putVarint,
  takeNumber,
  varintBytes,
  varintEnd,
  varintOf,
  viewOf,
} from '@goethe/core/internal/format'

export type Operation =
  | {
      readonly type: 'put'
      readonly key: Uint8Array
      readonly value: Uint8Array
      /** The CRC-32 of the value, if the caller knows it. */
      readonly checksum?: number | undefined
      /** The journal entry of which the value is a view; see `journal-entries.ts`. */
      readonly within?: Uint8Array | undefined
    }
  | { readonly type: 'del'; readonly key: Uint8Array }

/** An operation as a segment has it. `offset` counts from the beginning of the group, and may be negative. */
export type StoredOperation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array }
  | LargeValue

export interface LargeValue {
  readonly type: 'large'
  readonly key: Uint8Array
  readonly offset: number
  readonly length: number
  readonly checksum: number
}

export const groupHeaderBytes = 44
const checksumAt = 36
const endAt = 40
const endBytes = 4
const magic = 0x31736f67
const types = { put: 1, del: 2, large: 3, earlier: 4 } as const
const endMark = 0xffffffff
const end = new Uint8Array([255, 255, 255, 255])

export interface GroupHeader {
  readonly operationBytes: number
  readonly valueBytes: number
  readonly number: number
  readonly durable: number
  readonly checksum: number
}

export function groupBytes({ operationBytes, valueBytes }: GroupHeader): number {
  return groupHeaderBytes + operationBytes + valueBytes + endBytes
}

/** A batch on its way into a segment. */
export interface EncodedGroup {
  /** What to write, one after the other. */
  readonly parts: readonly Uint8Array[]
  readonly bytes: number
  /** For each operation, its large value in the group; undefined for others. */
  readonly large: readonly (Omit<LargeValue, 'type' | 'key'> | undefined)[]
}

interface GroupContext {
  readonly number: number
  readonly durable: number
  readonly salt: number
  /** How many bytes before the group the segment has a value already, if it does. */
  distanceOf?(value: Uint8Array, within: Uint8Array): number | undefined
}

/** `isLarge` tells which values go behind the operations. */
export function encodeGroup(
  operations: readonly Operation[],
  isLarge: (key: Uint8Array, value: Uint8Array) => boolean,
  { number, durable, salt, distanceOf }: GroupContext,
): EncodedGroup {
  let operationBytes = 0
  let valueBytes = 0
  /** For each large value its distance, or 0 if it goes behind the operations. */
  let distances: (number | undefined)[] | undefined
  for (let index = 0; index < operations.length; index++) {
    const operation = operations[index]!
    operationBytes += 1 + sizeOf(operation.key)
    if (operation.type === 'del') continue
    const { key, value, within } = operation
    if (!isLarge(key, value)) {
      operationBytes += sizeOf(value)
      continue
    }
    const distance = (within && distanceOf?.(value, within)) ?? 0
    distances ??= new Array<undefined>(operations.length)
    distances[index] = distance
    operationBytes += varintBytes(value.length) + 4
    if (distance > 0) operationBytes += varintBytes(distance)
    else valueBytes += value.length
  }
  const headBytes = groupHeaderBytes + operationBytes
  // Every byte is written below.
  const head = uncleared(valueBytes === 0 ? headBytes + endBytes : headBytes)
  const parts = [head]
  const large = new Array<Omit<LargeValue, 'type' | 'key'> | undefined>(operations.length)
  let at = groupHeaderBytes
  let offset = headBytes
  for (let index = 0; index < operations.length; index++) {
    const operation = operations[index]!
    const distance = distances?.[index]
    if (operation.type === 'del') {
      head[at] = types.del
      at = write(head, at + 1, operation.key)
    } else if (distance === undefined) {
      head[at] = types.put
      at = write(head, write(head, at + 1, operation.key), operation.value)
    } else {
      const { key, value, checksum = crc32(value) } = operation
      const { length } = value
      head[at] = distance > 0 ? types.earlier : types.large
      at = putVarint(head, write(head, at + 1, key), length)
      putUint32LittleEndian(head, at, checksum)
      at += 4
      large[index] = { offset: distance > 0 ? -distance : offset, length, checksum }
      if (distance > 0) at = putVarint(head, at, distance)
      else {
        offset += length
        if (length > 0) parts.push(value)
      }
    }
  }
  putUint32LittleEndian(head, 0, magic)
  putUint32LittleEndian(head, 4, operationBytes)
  putCount(head, 8, valueBytes)
  putCount(head, 16, number)
  putCount(head, 24, durable)
  putUint32LittleEndian(head, endAt, endMark)
  if (valueBytes === 0) putUint32LittleEndian(head, headBytes, endMark)
  else parts.push(end)
  sealGroup(head, salt, headBytes)
  return { parts, bytes: offset + endBytes, large }
}

/** Writes the checksums of a group whose operations were changed. They end at `headBytes`. */
export function sealGroup(bytes: Uint8Array, salt: number, headBytes = bytes.length): void {
  putUint32LittleEndian(bytes, 32, crc32Of(bytes, groupHeaderBytes, headBytes))
  putUint32LittleEndian(bytes, checksumAt, crc32Of(bytes, 0, checksumAt, salt))
}

/** Writes 8 bytes. */
function putCount(bytes: Uint8Array, at: number, value: number): void {
  putUint32LittleEndian(bytes, at, value)
  putUint32LittleEndian(bytes, at + 4, value / 2 ** 32)
}

/** Returns undefined if no intact header begins there. */
export function decodeGroupHeader(
  bytes: Uint8Array,
  at: number,
  salt: number,
): GroupHeader | undefined {
  if (at + groupHeaderBytes > bytes.length) return undefined
  const head = bytes.subarray(at, at + groupHeaderBytes)
  const view = viewOf(head)
  if (view.getUint32(0, true) !== magic) return undefined
  if (view.getUint32(checksumAt, true) !== crc32(head.subarray(0, checksumAt), salt))
    return undefined
  return {
    operationBytes: view.getUint32(4, true),
    valueBytes: takeNumber(view, 8),
    number: takeNumber(view, 16),
    durable: takeNumber(view, 24),
    checksum: view.getUint32(32, true),
  }
}

/** `bytes` are the operations of a group whose checksum is right. */
export function decodeOperations(bytes: Uint8Array): StoredOperation[] {
  const operations: StoredOperation[] = []
  const view = viewOf(bytes)
  let at = 0
  let offset = groupHeaderBytes + bytes.length
  const number = (): number => {
    const from = at
    at = varintEnd(bytes, from, bytes.length)
    if (at === -1) throw new RangeError('The operations of a group end within a number')
    return varintOf(bytes, from, at)
  }
  const take = (): Uint8Array => {
    const length = number()
    at += length
    return bytes.subarray(at - length, at)
  }
  while (at < bytes.length) {
    const type = bytes[at++]!
    const key = take()
    if (type === types.del) operations.push({ type: 'del', key })
    else if (type === types.put) operations.push({ type: 'put', key, value: take() })
    else {
      const length = number()
      const checksum = view.getUint32(at, true)
      at += 4
      const isEarlier = type === types.earlier
      operations.push({
        type: 'large',
        key,
        offset: isEarlier ? -number() : offset,
        length,
        checksum,
      })
      if (!isEarlier) offset += length
    }
  }
  return operations
}

/** Returns no Buffer, because V8 computes checksums faster if all arrays have one class. */
function uncleared(length: number): Uint8Array {
  const { buffer, byteOffset } = Buffer.allocUnsafe(length)
  return new Uint8Array(buffer, byteOffset, length)
}

function sizeOf({ length }: Uint8Array): number {
  return varintBytes(length) + length
}

function write(bytes: Uint8Array, at: number, value: Uint8Array): number {
  const from = putVarint(bytes, at, value.length)
  bytes.set(value, from)
  return from + value.length
}
