import type { Store, StoreOperation } from './store.js'

const batchBytesMax = 4 * 1024 * 1024

/** Writes any number of entries in batches of a limited size. Reads see them after `flush`. */
export class BatchWriter {
  readonly store: Store
  readonly #onWrite: (entries: number) => void
  readonly #operationsMax: number
  #operations: StoreOperation[] = []
  #bytes = 0

  constructor(store: Store, onWrite: (entries: number) => void, operationsMax = 2000) {
    this.store = store
    this.#onWrite = onWrite
    this.#operationsMax = operationsMax
  }

  put(key: Uint8Array, value: Uint8Array = new Uint8Array(0)): Promise<void> {
    this.#bytes += key.length + value.length
    return this.add([{ type: 'put', key, value }])
  }

  async add(operations: readonly StoreOperation[]): Promise<void> {
    for (const operation of operations) this.#operations.push(operation)
    if (this.#bytes >= batchBytesMax || this.#operations.length >= this.#operationsMax)
      await this.flush()
  }

  async flush(): Promise<void> {
    const operations = this.#operations.splice(0)
    this.#bytes = 0
    if (operations.length === 0) return
    await this.store.write(operations)
    this.#onWrite(operations.length)
  }
}
