/**
 * The result of some batches: for each key its last value, or that it was deleted. Links and parts have the same
 * encoding; see docs/storage.md.
 */
import { putVarint, varintEnd, varintOf } from '@goethe/core/contract'
import { compress, decompress } from './compression.js'

export type Operation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array }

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
      at = putVarint(keys, at, operation.type === 'put' ? operation.value.length + 1 : 0)
      if (operation.type === 'put') values.push(operation.value)
      before = key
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
    const length = number() - 1
    if (length < 0) operations.push({ type: 'del', key })
    else operations.push({ type: 'put', key, value: plain.subarray(valueAt, (valueAt += length)) })
    before = key
  }
  return operations
}
