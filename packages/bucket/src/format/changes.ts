/**
 * The result of some batches: for each key its last value, or that it was deleted. Links and parts have the same
 * encoding; see docs/storage.md.
 */
import { crc32Of, putVarint, varintEnd, varintOf } from '@goethe/core/contract'
import { compress, decompress } from './compression.js'

export type Operation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array }

const checksumBytes = 4
const recordBytesMax = 128

export function textOfKey(key: Uint8Array): string {
  const bytes = Buffer.isBuffer(key) ? key : Buffer.from(key.buffer, key.byteOffset, key.length)
  return bytes.toString('latin1')
}

/** The log's compressed copies of small blocks belong to one store, which makes them again by itself. */
export function isDerived(name: string): boolean {
  return (
    name.startsWith('!meta!') &&
    (name === '!meta!packed' || name.startsWith('!meta!pack:') || name.startsWith('!meta!repack:'))
  )
}

export class Changes {
  readonly #last = new Map<string, Operation>()

  get isEmpty(): boolean {
    return this.#last.size === 0
  }

  /** Keeps the bytes of the operations, without a copy. */
  add(operations: readonly Operation[]): void {
    for (const operation of operations) {
      const name = textOfKey(operation.key)
      if (!isDerived(name)) this.#last.set(name, operation)
    }
  }

  /** Resolves with the compressed bytes, and their number before compression. */
  async encode(): Promise<{ body: Buffer; bytes: number }> {
    const operations = [...this.#last.keys()].sort().map((name) => this.#last.get(name)!)
    const keys = Buffer.allocUnsafe(operations.reduce((sum, { key }) => sum + key.length + 15, 4))
    const values: Uint8Array[] = []
    let before: Uint8Array = keys.subarray(0, 0)
    let at = 4
    for (const operation of operations) {
      const { key } = operation
      let shared = 0
      while (shared < before.length && before[shared] === key[shared]) shared++
      at = putVarint(keys, putVarint(keys, at, shared), key.length - shared)
      for (let index = shared; index < key.length; index++) keys[at++] = key[index]!
      before = key
      if (operation.type === 'del') {
        keys[at++] = 0
        continue
      }
      const { value } = operation
      const isSealed = endsWithChecksum(value)
      const kept = isSealed ? value.subarray(0, -checksumBytes) : value
      at = putVarint(keys, at, 2 * kept.length + (isSealed ? 2 : 1))
      values.push(kept)
    }
    keys.writeUInt32LE(at)
    const plain = Buffer.concat([keys.subarray(0, at), ...values])
    return { body: await compress(plain), bytes: plain.length }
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
