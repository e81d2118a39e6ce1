/** Sends the steps of one import to the functions of import.sql, import-topics.sql and import-records.sql. */
import type { AbortSignalLike } from '@goethe/core/internal/api'
import { abortedError } from '@goethe/core/internal/basics'
import type { LogContext } from '../context.js'
import { callBytesMax, importedRowsMax } from '../limits.js'
import type {
  AnswerOf,
  Exactly,
  Operation,
  RequestArgument,
  RequestOf,
} from '../operations/index.js'
import type { ImportOperations } from '../operations/backup.js'

type Step = keyof ImportOperations

/** `take` adds the owner. */
type StepRequest<Name extends Step> = Omit<RequestOf<Name>, 'owner'>

export class ImportSteps {
  readonly #context: LogContext
  readonly #signal: AbortSignalLike | undefined
  readonly #owner: string
  #batch: { operation: Step; field: string; rows: unknown[]; bytes: number } | undefined

  constructor(context: LogContext, signal: AbortSignalLike | undefined) {
    this.#context = context
    this.#signal = signal
    this.#owner = context.database.newCall()
  }

  /** Throws if the log has closed, or if the caller has aborted the import. */
  check(): void {
    this.#context.lifecycle.assertOpen()
    if (this.#signal?.aborted) throw abortedError(this.#signal)
  }

  /** Rows for the same field of the same operation share a step. `bytes` is about the size of the row. */
  async add<Name extends Step>(
    operation: Name,
    field: keyof StepRequest<Name> & string,
    row: unknown,
    bytes: number,
  ): Promise<void> {
    if (this.#batch?.operation !== operation || this.#batch.field !== field) await this.#flush()
    const batch = (this.#batch ??= { operation, field, rows: [], bytes: 0 })
    batch.rows.push(row)
    batch.bytes += bytes
    if (batch.rows.length >= importedRowsMax || batch.bytes >= callBytesMax) await this.#flush()
  }

  /** Takes a step after the rows so far. */
  async take<Name extends Step, Given extends StepRequest<Name>>(
    operation: Name,
    request: Exactly<StepRequest<Name>, Given>,
  ): Promise<AnswerOf<Name>> {
    await this.#flush()
    return await this.#send(operation, request)
  }

  /** Takes a step for each page of names, until one answers that it was the last. */
  async walk(operation: 'import_removals' | 'apply_topics'): Promise<void> {
    let after: string | null = ''
    while (after !== null) after = await this.take(operation, { after })
  }

  /** Reads what the steps so far have stored. */
  async ask<Name extends Operation, Given extends RequestOf<Name>>(
    operation: Name,
    ...request: RequestArgument<Name, Given>
  ): Promise<AnswerOf<Name>> {
    await this.#flush()
    this.check()
    return await this.#context.database.ask(operation, ...request)
  }

  async #flush(): Promise<void> {
    const batch = this.#batch
    this.#batch = undefined
    if (batch !== undefined) await this.#send(batch.operation, { [batch.field]: batch.rows })
  }

  /** `take` and `add` have checked the fields of the request. */
  #send(operation: Step, request: object): Promise<AnswerOf<Step>> {
    this.check()
    return this.#context.database.changeOnce(operation, { owner: this.#owner, ...request })
  }
}
