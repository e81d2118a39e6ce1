import { AbstractChainedBatch } from 'abstract-level'
import type { SegmentLevel } from './segment-level.js'
import type { WriteOperation, WriteOptions } from './writer.js'
import type { Database } from '@goethe/core'

type ByteOperations = Parameters<NonNullable<ReturnType<Database['batch']>['setBytes']>>[0]

export class SegmentBatch<K, V> extends AbstractChainedBatch<SegmentLevel<K, V>, K, V> {
  readonly #write: (operations: readonly WriteOperation[], options: WriteOptions) => Promise<void>
  #operations: WriteOperation[] = []
  #hasBytes = false

  constructor(
    level: SegmentLevel<K, V>,
    write: (operations: readonly WriteOperation[], options: WriteOptions) => Promise<void>,
  ) {
    super(level)
    this.#write = write
  }

  /**
   * Takes all operations of the batch as bytes. `put` would copy each of them three times, which takes longer
   * than writing it. The caller must never change these bytes. Returns false if a hook has to see them.
   */
  setBytes(operations: ByteOperations): boolean {
    if ((this.db.hooks.prewrite as { noop?: boolean }).noop !== true) return false
    const encoding = this.db.keyEncoding('view')
    this.#hasBytes = operations.length > 0
    this.#operations = operations.map((operation) => {
      const { type, key, options } = operation
      const value = type === 'put' ? operation.value : undefined
      // With what listeners of `write` expect.
      return {
        type,
        key,
        value,
        replaces: options?.replaces,
        checksum: options?.checksum,
        within: options?.within,
        keyEncoding: encoding,
        valueEncoding: encoding,
        encodedKey: key,
        encodedValue: value,
      } as WriteOperation
    })
    return true
  }

  override async write(options: WriteOptions = {}): Promise<void> {
    if (!this.#hasBytes) return super.write(options)
    try {
      await this._write(options)
      this.db.emit('write', this.#operations)
    } finally {
      await this.close()
    }
  }

  _put(
    key: Uint8Array,
    value: Uint8Array,
    { replaces, checksum }: { replaces?: boolean; checksum?: number },
  ): void {
    this.#operations.push({
      type: 'put',
      key: Buffer.from(key),
      value: Buffer.from(value),
      replaces,
      checksum,
    })
  }

  _del(key: Uint8Array): void {
    this.#operations.push({ type: 'del', key: Buffer.from(key) })
  }

  _clear(): void {
    this.#operations = []
  }

  _write(options: WriteOptions): Promise<void> {
    return this.#write(this.#operations, options)
  }
}
