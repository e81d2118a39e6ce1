import type { Committer } from '../../../append/committer.js'
import type { LogFeature } from '../../../../contract/format/features.js'
import { queueBytesPerPayload } from '../../../../contract/limits.js'
import { type ImportMeta, importMetaOperation } from '../../../store/meta.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import type { StoreFormat } from '../../../store/store-format.js'
import type { ImportedSpans } from './import-history.js'

/** Size of a batch in bytes. */
const batchBytes = 4 * 1024 * 1024

export interface ImportBatchContext {
  store: Store
  format: StoreFormat
  committer: Committer
  onProgress(imported: ImportMeta): void
}

interface ImportStart extends Omit<ImportMeta, 'complete' | 'spanName'> {
  /** The point in its history at which the exported log stood. */
  point: string
}

/** Collects the writes of an import. Each batch also stores how far the import has come. */
export class ImportBatch {
  readonly #context: ImportBatchContext
  readonly #spans: ImportedSpans
  readonly #start: ImportStart
  /**
   * Set once an import removes or redacts events. It names the state of that export, and no older one can complete the
   * import.
   */
  #goal: string | undefined
  #operations: StoreOperation[] = []
  #bytes = 0
  readonly #features = new Set<LogFeature>()
  /** The id of the last imported event, including the next batch. */
  throughId: bigint

  constructor(context: ImportBatchContext, start: ImportStart, spans: ImportedSpans) {
    this.#spans = spans
    this.#context = context
    this.#start = start
    this.#goal = start.goal
    this.throughId = start.throughId
  }

  /** Adds a feature with the next batch. Throws if the log must not get it yet. */
  need(feature: LogFeature): void {
    const refusal = this.#context.format.refusal(feature)
    if (refusal !== undefined) throw refusal
    this.#features.add(feature)
  }

  add(operation: StoreOperation, bytes: number): void {
    this.#operations.push(operation)
    this.#bytes += bytes
  }

  /** Writes the batch if it is large enough. */
  async writeIfFull(): Promise<void> {
    if (this.#bytes >= batchBytes) await this.write({ complete: false })
  }

  /**
   * Writes the batch with the goal. Call it before the import removes or redacts events, which no older export can
   * bring back.
   */
  async writeGoal(): Promise<void> {
    this.#goal = this.#start.point
    await this.write({ complete: false })
  }

  async write({ complete }: { complete: boolean }): Promise<void> {
    // Spans are the parts of the exported log's history. Each goes into the batch that has its first event.
    const spans = complete ? this.#spans.rest() : this.#spans.through(this.throughId)
    const spanName = this.#spans.last?.name ?? ''
    const { logId, marked } = this.#start
    const goal = complete ? undefined : this.#goal
    const imported = { logId, throughId: this.throughId, complete, spanName, goal, marked }
    const operations = [
      ...spans,
      ...this.#operations,
      importMetaOperation(this.#context.store, imported),
    ]
    this.#operations = []
    this.#bytes = 0
    await this.#context.committer.commit({
      parts: [],
      bytes: queueBytesPerPayload,
      operations: () => [
        ...[...this.#features].flatMap((feature) => this.#context.format.add(feature)),
        ...operations,
      ],
    })
    this.#context.onProgress(imported)
  }
}
