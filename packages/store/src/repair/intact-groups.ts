/**
 * Finds the intact groups in a segment that may be damaged anywhere. A *segment* is a file to which the store appends
 * its writes. A *group* is one numbered write: a header that begins with 'gos1', the operations, and their large
 * values. Each of these has its own checksum.
 */
import { crc32 } from 'node:zlib'
import {
  type GroupHeader,
  type StoredOperation,
  decodeGroupHeader,
  decodeOperations,
  groupBytes,
  groupHeaderBytes,
} from '../format/group.js'
import { isCutOff } from '../format/tail.js'
import { correctBit } from './checksums.js'

export interface IntactGroup {
  readonly type: 'group'
  readonly offset: number
  readonly number: number
  /** Their large values may be damaged. */
  readonly operations: readonly StoredOperation[]
}

interface Flaw {
  readonly type: 'corrected' | 'unreadable'
  readonly offset: number
}

/** Corrects single flipped bits in `file`. The groups up to the number `durable` were written completely. */
export function* intactGroups(
  file: Buffer,
  salt: number,
  durable: number,
): Generator<IntactGroup | Flaw, void, undefined> {
  for (let offset = 0; offset < file.length;) {
    const stored = decodeGroupHeader(file, offset, salt)
    const header = stored ?? correctHeader(file, offset, salt)
    if (header === undefined) {
      if (isZeros(file.subarray(offset))) return
      yield { type: 'unreadable', offset }
      offset = nextHeader(file, offset + 1, salt)
      continue
    }
    const { number, checksum, operationBytes } = header
    const end = offset + groupBytes(header)
    const bytes = file.subarray(offset + groupHeaderBytes).subarray(0, operationBytes)
    const matches = crc32(bytes) === checksum
    const isReadable = matches || (bytes.length === operationBytes && correctBit(bytes, checksum))
    const operations = isReadable ? decodeOperations(bytes) : []
    const group: IntactGroup = { type: 'group', offset, number, operations }
    // A write that a crash has cut off must not replace anything.
    const isTorn =
      number > durable &&
      nextHeader(file, end, salt) === file.length &&
      lacksValue(file, group) &&
      isCutOff(file, offset, end)
    if (!isReadable || isTorn) yield { type: 'unreadable', offset }
    else {
      if (stored === undefined || !matches) yield { type: 'corrected', offset }
      yield group
    }
    offset = end
  }
}

export function isZeros(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length; at++) if (bytes[at] !== 0) return false
  return true
}

function lacksValue(file: Buffer, { offset, operations }: IntactGroup): boolean {
  return operations.some((one) => {
    if (one.type !== 'large') return false
    return crc32(file.subarray(offset + one.offset).subarray(0, one.length)) !== one.checksum
  })
}

function correctHeader(file: Buffer, offset: number, salt: number): GroupHeader | undefined {
  const bytes = Buffer.from(file.subarray(offset, offset + groupHeaderBytes))
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    bytes[bit >> 3]! ^= 1 << (bit & 7)
    const header = decodeGroupHeader(bytes, 0, salt)
    if (header !== undefined) return header
    bytes[bit >> 3]! ^= 1 << (bit & 7)
  }
  return undefined
}

/** Returns the length of the file if no intact header follows. */
function nextHeader(file: Buffer, from: number, salt: number): number {
  for (let at = file.indexOf('gos1', from); at >= 0; at = file.indexOf('gos1', at + 1)) {
    if (decodeGroupHeader(file, at, salt) !== undefined) return at
  }
  return file.length
}
