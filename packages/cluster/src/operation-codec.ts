/**
 * Encodes the operations of one atomic batch of the store: the content of a journal entry. Each
 * operation is 1 byte of type (1 put, 2 delete), the key and, for a put, the value. Keys and values
 * are their length (a varint: LEB128, as in the log's records) and their bytes.
 *
 * A put that replaces a value has no type of its own: it comes directly behind a deletion of its key.
 * Stored journals have this form.
 */
import { GoetheError } from '@goethe/core'
import { putVarint, varintBytes, varintEnd, varintOf } from '@goethe/core/internal/format'

export type Operation =
  | {
      readonly type: 'put'
      readonly key: Uint8Array
      readonly value: Uint8Array
      /** True if the key may have a large value already. Stores with segments need to know. */
      readonly replaces?: boolean | undefined
    }
  | { readonly type: 'del'; readonly key: Uint8Array }

const put = 1
const del = 2
/** Maximum bytes of a varint. A longer one would exceed the memory of any process. */
const lengthBytesMax = 5

/** Encodes operations in their order. */
export function encodeOperations(operations: readonly Operation[]): Uint8Array {
  let length = 0
  for (const operation of operations) {
    length += 1 + sizeOf(operation.key)
    if (operation.type === 'del') continue
    length += sizeOf(operation.value)
    if (operation.replaces === true) length += 1 + sizeOf(operation.key)
  }
  const bytes = new Uint8Array(length)
  let at = 0
  for (const operation of operations) {
    if (operation.type === 'put' && operation.replaces === true) {
      bytes[at++] = del
      at = write(bytes, at, operation.key)
    }
    bytes[at++] = operation.type === 'put' ? put : del
    at = write(bytes, at, operation.key)
    if (operation.type === 'put') at = write(bytes, at, operation.value)
  }
  return bytes
}

/**
 * Decodes operations. Keys and values are views of `bytes`. Throws GOETHE_CORRUPT for invalid
 * bytes.
 */
export function decodeOperations(bytes: Uint8Array): Operation[] {
  const reader = new Reader(bytes)
  const operations: Operation[] = []
  while (!reader.ended) {
    const type = reader.byte()
    if (type === put) {
      const key = reader.bytes()
      const value = reader.bytes()
      const before = operations.at(-1)
      const replaces = before?.type === 'del' && Buffer.compare(before.key, key) === 0
      if (replaces) operations.pop()
      operations.push(
        replaces ? { type: 'put', key, value, replaces } : { type: 'put', key, value },
      )
    } else if (type === del) operations.push({ type: 'del', key: reader.bytes() })
    else throw corrupt(`there is no type ${type}`)
  }
  return operations
}

function sizeOf({ length }: Uint8Array): number {
  return varintBytes(length) + length
}

function write(bytes: Uint8Array, at: number, value: Uint8Array): number {
  const from = putVarint(bytes, at, value.length)
  bytes.set(value, from)
  return from + value.length
}

class Reader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get ended(): boolean {
    return this.#at === this.#bytes.length
  }

  byte(): number {
    if (this.ended) throw corrupt('they end within an operation')
    return this.#bytes[this.#at++]!
  }

  bytes(): Uint8Array {
    const length = this.#length()
    const end = this.#at + length
    if (end > this.#bytes.length) throw corrupt('they end within a key or a value')
    const value = this.#bytes.subarray(this.#at, end)
    this.#at = end
    return value
  }

  #length(): number {
    const from = this.#at
    const limit = from + lengthBytesMax
    this.#at = varintEnd(this.#bytes, from, Math.min(limit, this.#bytes.length))
    if (this.#at !== -1) return varintOf(this.#bytes, from, this.#at)
    throw corrupt(
      limit > this.#bytes.length ? 'they end within an operation' : 'a length does not end',
    )
  }
}

function corrupt(what: string): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', `The operations of a batch cannot be decoded: ${what}`)
}
