/**
 * The chained batch of the directory store. An operation with `replaces` may overwrite a large value, and `checksum` is
 * the CRC-32 of its value. `within` is the journal entry of which the value is a view. The writer sets `isReleased` if
 * it keeps only a pointer to the value, so that the caller may use those bytes again.
 */
import type { EventEmitter } from 'node:events'
import type { Database } from '@goethe/core'
import { mapped } from '@goethe/core/internal/support'
import { AbstractChainedBatch } from 'abstract-level'
import type { WriteOperation } from '../write/batch-groups.js'
import type { WriteOptions } from '../write/writer.js'

export type ByteOperations = Parameters<NonNullable<ReturnType<Database['batch']>['setBytes']>>[0]

type BatchOwner = Parameters<typeof writeOperations>[0] & Parameters<typeof reportWrite>[0]

export class SegmentBatch<Level extends BatchOwner, K, V> extends AbstractChainedBatch<
  Level,
  K,
  V
> {
  readonly #write: (operations: readonly WriteOperation[], options: WriteOptions) => Promise<void>
  #operations: WriteOperation[] = []
  #hasBytes = false

  constructor(
    level: Level,
    write: (operations: readonly WriteOperation[], options: WriteOptions) => Promise<void>,
  ) {
    super(level)
    this.#write = write
  }

  /**
   * Takes all operations of the batch as bytes. `put` would copy each of them three times, which takes longer
   * than writing it. The caller must not change these bytes, unless `write` reports them with `isReleased`.
   * Returns false if a hook has to see them.
   */
  setBytes(operations: ByteOperations): boolean {
    const written = writeOperations(this.db, operations)
    if (written === undefined) return false
    this.#hasBytes = written.length > 0
    this.#operations = written
    return true
  }

  override async write(options: WriteOptions = {}): Promise<void> {
    if (!this.#hasBytes) return super.write(options)
    try {
      await this._write(options)
      reportWrite(this.db, this.#operations)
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

  _del(key: Uint8Array, { replaces }: { replaces?: boolean }): void {
    this.#operations.push({ type: 'del', key: Buffer.from(key), replaces })
  }

  _clear(): void {
    this.#operations = []
  }

  _write(options: WriteOptions): Promise<void> {
    return this.#write(this.#operations, options)
  }
}

/** Returns undefined if a hook has to see the operations. */
export function writeOperations(
  level: { hooks: { prewrite: object }; keyEncoding(name: 'view'): object },
  operations: ByteOperations,
): WriteOperation[] | undefined {
  if ((level.hooks.prewrite as { noop?: boolean }).noop !== true) return undefined
  const encoding = level.keyEncoding('view')
  return mapped(operations, (operation) => {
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
      isReleased: false,
      keyEncoding: encoding,
      valueEncoding: encoding,
      encodedKey: key,
      encodedValue: value,
    } as WriteOperation
  })
}

export function reportWrite(
  level: Pick<EventEmitter, 'emit' | 'listenerCount'>,
  operations: readonly WriteOperation[],
): void {
  // A further listener may keep the bytes, so the caller must not use them again.
  if (level.listenerCount('write') > 1) for (const one of operations) one.isReleased = false
  level.emit('write', operations)
}
