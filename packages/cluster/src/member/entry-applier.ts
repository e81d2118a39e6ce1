import { Serial } from '@goethe/core/internal/support'
import type { AppliedStore } from '../applied-store.js'
import type { StoredEntry } from '../journal/stored-entry.js'
import type { JournalPosition } from '../replica/position.js'

/** Bytes of operations that are applied in one batch. */
const batchBytesMax = 4 * 1024 * 1024

/** The store is flushed after this many bytes, so that journals can be trimmed up to there. */
const flushBytes = 64 * 1024 * 1024

interface EntryApplierOptions {
  readonly store: AppliedStore
  /** Returns entries from `lsn` on, at least one. */
  read(lsn: number, bytesMax: number): readonly StoredEntry[] | Promise<readonly StoredEntry[]>
  /** Called after each batch, in order, before its progress. */
  onApplied(entries: readonly StoredEntry[]): void
  onProgress(applied: JournalPosition, flushedLsn: number): void
}

/** Applies committed entries to the store, one batch after the other. */
export class EntryApplier {
  readonly #options: EntryApplierOptions
  #unflushedBytes = 0
  /** One thing at a time: a flush must not replace a newer position by an older one. */
  readonly #work = new Serial()

  constructor(options: EntryApplierOptions) {
    this.#options = options
  }

  /**
   * Rejects if the store or the journal fails. Then only opening them again shows what was applied.
   */
  apply(fromLsn: number, toLsn: number): Promise<void> {
    return this.#work.run(() => this.#apply(fromLsn, toLsn))
  }

  /** Makes all applied entries durable. */
  flush(): Promise<void> {
    return this.#work.run(async () => {
      if (this.#unflushedBytes === 0) return
      await this.#options.store.flush()
      this.#unflushedBytes = 0
      this.#progress()
    })
  }

  async #apply(fromLsn: number, toLsn: number): Promise<void> {
    const { store, read, onApplied } = this.#options
    for (let lsn = fromLsn; lsn <= toLsn;) {
      const found = await read(lsn, batchBytesMax)
      const entries = found.at(-1)!.lsn <= toLsn ? found : found.filter((one) => one.lsn <= toLsn)
      for (const { operations } of entries) this.#unflushedBytes += operations.length + 1
      const flush = this.#unflushedBytes >= flushBytes
      await store.apply(entries, { flush })
      if (flush) this.#unflushedBytes = 0
      lsn = entries.at(-1)!.lsn + 1
      onApplied(entries)
      this.#progress()
    }
  }

  #progress(): void {
    const { store, onProgress } = this.#options
    onProgress(store.applied, store.flushedLsn)
  }
}
