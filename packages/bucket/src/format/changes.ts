/**
 * The net result of some batches: for each key its last value, or that it was deleted. It is the body of a link (an
 * incremental upload) and of a part (a piece of a checkpoint). docs/internals/storage.md has the encoding.
 */
import { crc32Of, putVarint, varintEnd, varintOf } from '@goethe/core/internal/format'
import { isPackKey } from '@goethe/core/internal/level'
import { compress, decompress } from './compression.js'

export type Operation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array }

const checksumBytes = 4
/** A value with more bytes than this before a checksum is no small record, and is stored whole. */
const recordBytesMax = 128
/** The three varints of a key take at most this many bytes. */
const numberBytesMax = 15

export function textOfKey(key: Uint8Array): string {
  const bytes = Buffer.isBuffer(key) ? key : Buffer.from(key.buffer, key.byteOffset, key.length)
  return bytes.toString('latin1')
}

export class Changes {
  /** A deleted key has no value. */
  readonly #last = new Map<string, Uint8Array | undefined>()
  /** These sums also count the entries that later ones have replaced. */
  #keyBytes = 0
  #valueBytes = 0

  get isEmpty(): boolean {
    return this.#last.size === 0
  }

  /** Keeps the values of the operations, without a copy. */
  add(operations: readonly Operation[]): void {
    for (const operation of operations)
      this.set(operation.key, operation.type === 'put' ? operation.value : undefined)
  }

  /** Like `add`, for one key. */
  set(key: Uint8Array, value: Uint8Array | undefined): void {
    const name = textOfKey(key)
    // Packs are compressed copies of events, which each store makes for itself.
    if (isPackKey(name)) return
    this.#last.set(name, value)
    this.#keyBytes += name.length + numberBytesMax
    this.#valueBytes += value?.length ?? 0
  }

  /**
   * Resolves with the compressed bytes, and their number before compression. Leaves the changes empty, so that
   * their memory is free during the upload.
   */
  async encode(): Promise<{ body: Buffer; bytes: number }> {
    const writer = new PlainWriter(this.#keyBytes, this.#valueBytes)
    for (const name of [...this.#last.keys()].sort()) writer.add(name, this.#last.get(name))
    const plain = writer.end()
    this.#last.clear()
    this.#keyBytes = this.#valueBytes = 0
    return { body: await compress(plain), bytes: plain.length }
  }
}

/**
 * Writes 4 bytes that tell where the keys end, the keys in their order, and behind them all values. A key is the length
 * of the prefix that it shares with the one before, the length of its rest, that rest, and the code of its value. The
 * code is 0 for a deletion, and otherwise twice the stored length plus 1, or plus 2 if a checksum was left out.
 */
class PlainWriter {
  readonly #bytes: Buffer
  readonly #valuesAt: number
  #keysEnd = 4
  #valuesEnd: number
  #before = ''

  constructor(keyBytesMax: number, valueBytesMax: number) {
    this.#valuesEnd = this.#valuesAt = this.#keysEnd + keyBytesMax
    this.#bytes = Buffer.allocUnsafe(this.#valuesAt + valueBytesMax)
  }

  add(name: string, value: Uint8Array | undefined): void {
    this.#putKey(name)
    const code = value === undefined ? 0 : this.#putValue(value)
    this.#keysEnd = putVarint(this.#bytes, this.#keysEnd, code)
  }

  end(): Buffer {
    const bytes = this.#bytes
    bytes.writeUInt32LE(this.#keysEnd)
    bytes.copyWithin(this.#keysEnd, this.#valuesAt, this.#valuesEnd)
    return bytes.subarray(0, this.#keysEnd + this.#valuesEnd - this.#valuesAt)
  }

  #putKey(name: string): void {
    const bytes = this.#bytes
    const before = this.#before
    let shared = 0
    while (shared < before.length && before.charCodeAt(shared) === name.charCodeAt(shared)) shared++
    let at = putVarint(bytes, putVarint(bytes, this.#keysEnd, shared), name.length - shared)
    for (let index = shared; index < name.length; index++) bytes[at++] = name.charCodeAt(index)
    this.#keysEnd = at
    this.#before = name
  }

  /** Returns the number that tells its length, and whether its checksum is left out. */
  #putValue(value: Uint8Array): number {
    const hasChecksum = endsWithChecksum(value)
    const kept = hasChecksum ? value.length - checksumBytes : value.length
    this.#bytes.set(value, this.#valuesEnd)
    this.#valuesEnd += kept
    return 2 * kept + (hasChecksum ? 2 : 1)
  }
}

/** The caller has checked the hash of the body. */
export async function decodeChanges(body: Buffer): Promise<Operation[]> {
  if (body.length === 0) return []
  const plain = await decompress(body)
  const keysEnd = plain.readUInt32LE(0)
  const operations: Operation[] = []
  let before = plain.subarray(0, 0)
  let at = 4
  let valueAt = keysEnd
  const number = (): number => {
    const from = at
    at = varintEnd(plain, from, keysEnd)
    if (at === -1) throw new RangeError('The keys of an object end within a number')
    return varintOf(plain, from, at)
  }
  while (at < keysEnd) {
    const shared = number()
    const key = Buffer.allocUnsafe(shared + number())
    for (let index = 0; index < key.length; index++)
      key[index] = index < shared ? before[index]! : plain[at++]!
    before = key
    const code = number()
    if (code === 0) {
      operations.push({ type: 'del', key })
      continue
    }
    const kept = plain.subarray(valueAt, (valueAt += Math.floor((code - 1) / 2)))
    operations.push({ type: 'put', key, value: code % 2 === 0 ? withChecksum(kept) : kept })
  }
  return operations
}

/** The log's small records end with a checksum, which does not compress. The hash of the object covers them. */
function endsWithChecksum(value: Uint8Array): boolean {
  const end = value.length - checksumBytes
  if (end < 0 || end > recordBytesMax) return false
  const stored =
    value[end]! | (value[end + 1]! << 8) | (value[end + 2]! << 16) | (value[end + 3]! << 24)
  return crc32Of(value, 0, end) === stored >>> 0
}

function withChecksum(fields: Buffer): Buffer {
  const record = Buffer.allocUnsafe(fields.length + checksumBytes)
  record.set(fields)
  record.writeUInt32LE(crc32Of(fields, 0, fields.length), fields.length)
  return record
}
