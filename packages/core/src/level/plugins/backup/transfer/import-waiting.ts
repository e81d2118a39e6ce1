/** Makes the scheduled events of a log equal to those of an export. */
import { partsOfName, positionOf } from '../../../../contract/arguments/waiting-position.js'
import { decodeWaiting, featuresToWait } from '../../../../contract/format/waiting-record.js'
import { waitingSpan } from '../../../store/erasure-records.js'
import { compareBytes } from '../../../store/keyspace.js'
import type { StoreOperation } from '../../../store/store.js'
import { reading } from '../../../store/stored-entry.js'
import {
  deleteWaiting,
  nameOfKey,
  putWaiting,
  storedPosition,
  waitingKey,
  waitingRange,
} from '../../../store/waiting-entries.js'
import type { ImportBatch } from './import-batch.js'
import { StoredEntryDiff } from './stored-entry-diff.js'
import type { TrimContext } from '../../removal/trim-context.js'

export class WaitingImport {
  readonly #context: TrimContext
  readonly #batch: ImportBatch
  readonly #stored: StoredEntryDiff
  /** True if the log may have had scheduled events before. */
  readonly #hadAny: boolean

  constructor(
    context: TrimContext,
    batch: ImportBatch,
    isLeftOut: (topic: string, key: string) => boolean,
  ) {
    const { store, format } = context
    this.#context = context
    this.#batch = batch
    this.#stored = new StoredEntryDiff(
      () => store.scan(waitingRange(store)),
      (stored) => {
        const { topic, key } = partsOfName(nameOfKey(store, stored))
        return isLeftOut(topic, key)
      },
    )
    this.#hadAny = format.has('schedules')
  }

  async add(name: string, bytes: Uint8Array): Promise<void> {
    const { store } = this.#context
    const key = waitingKey(store, name)
    const record = reading('export', key, partsOfName(name).topic, () => decodeWaiting(bytes))
    for (const feature of featuresToWait(record)) this.#batch.need(feature)
    const stored = await this.#stored.passTo(key, this.#remove)
    if (stored !== undefined && compareBytes(stored, bytes) === 0) return
    if (stored !== undefined) this.#write(deleteWaiting(store, name, storedPosition(name, stored)))
    this.#write(putWaiting(store, name, positionOf(name, record), bytes.slice()), bytes.length)
  }

  /** Removes the events that the export lacks. Call it after the export's last one. */
  async end(): Promise<void> {
    if (!this.#hadAny) return
    await this.#stored.finish(this.#remove)
    // An export does not tell whether a redaction has removed one of them.
    this.#write(this.#context.erasures.operationsToErase([waitingSpan('')]))
  }

  close(): Promise<void> {
    return this.#stored.close()
  }

  readonly #remove = async (key: Uint8Array): Promise<void> => {
    const { store } = this.#context
    const name = nameOfKey(store, key)
    this.#write(deleteWaiting(store, name, storedPosition(name, await store.get(key))))
    await this.#batch.writeIfFull()
  }

  #write(operations: readonly StoreOperation[], recordBytes = 0): void {
    for (const operation of operations) this.#batch.add(operation, 128 + recordBytes / 2)
  }
}
