/** Tells whether a log is open and takes writes. Every operation checks this first. */
import { GoetheError, closedError } from '../contract/errors.js'
import type { ImportMeta } from './store/meta.js'
import { runningImportError } from '../contract/backup/transfer-rules.js'

export class LogAccess {
  readonly #readOnly: (() => GoetheError) | undefined
  readonly #failure: () => GoetheError | undefined
  /** The import that created this log, if any; it may be incomplete. */
  imported: ImportMeta | undefined
  /**
   * True on a directory that is open without its bucket, until the program writes. Any write would make the directory
   * diverge, so the log stores nothing that only follows from reading.
   */
  onlyReads = false
  /** Defined while an import runs. It resolves when that has ended, or the log closes. */
  importEnd: Promise<void> | undefined
  #endImport = (): void => undefined
  #isImporting = false
  /** The calls of `finish` in flight. */
  #finishing = 0
  readonly #edits = new Set<Promise<unknown>>()
  /** Creates the error for all calls, once the log is closed. */
  #closed: (() => GoetheError) | undefined

  /**
   * `readOnly` returns the error for writes if the log is read-only; `failure` returns the error of
   * the write that failed, if one has.
   */
  constructor(
    readOnly: (() => GoetheError) | undefined,
    imported: ImportMeta | undefined,
    failure: () => GoetheError | undefined,
  ) {
    this.#readOnly = readOnly
    this.imported = imported
    this.#failure = failure
  }

  /** True during an import, and after an incomplete one. */
  get isImporting(): boolean {
    return this.#isImporting || this.imported?.complete === false
  }

  /** True if the log, whose last id this is, has no other events than those that an import gave it. */
  isRestoredAt(lastId: bigint): boolean {
    return this.imported?.throughId === lastId
  }

  close(reason: () => GoetheError = closedError): void {
    this.#closed ??= reason
    this.#endImport()
  }

  assertOpen(): void {
    if (this.#closed !== undefined) throw this.#closed()
  }

  /** Like `assertOpen`, but passes during `finish`. */
  assertReadable(): void {
    if (this.#finishing === 0) this.assertOpen()
  }

  /** Runs work that closing waits for, and that still has to read events then. */
  async finish<Result>(run: () => Promise<Result>): Promise<Result> {
    this.#finishing++
    try {
      return await run()
    } finally {
      this.#finishing--
    }
  }

  assertWritable(): void {
    const refusal = this.refusal()
    if (refusal !== undefined) throw refusal
  }

  /** The reason why the log takes no writes at the moment, if there is one. */
  refusal(): GoetheError | undefined {
    if (this.#closed !== undefined) return this.#closed()
    if (this.#readOnly !== undefined) return this.#readOnly()
    if (this.isImporting) return incompleteImportError()
    return this.#failure()
  }

  /** Runs a write of several steps, for which an import has to wait. Rejects if the log takes no writes. */
  async edit<Result>(run: () => Promise<Result>): Promise<Result> {
    this.assertWritable()
    const running = run()
    this.#edits.add(running)
    try {
      return await running
    } finally {
      this.#edits.delete(running)
    }
  }

  /** Runs an import after the edits in progress, and blocks all other writes meanwhile. Rejects if no import may start. */
  async whileImporting<Result>(run: () => Promise<Result>): Promise<Result> {
    this.assertOpen()
    if (this.#readOnly !== undefined) throw this.#readOnly()
    if (this.#isImporting) throw runningImportError()
    this.#isImporting = true
    this.importEnd = new Promise((resolve) => {
      this.#endImport = () => {
        this.importEnd = undefined
        resolve()
      }
    })
    try {
      if (this.#edits.size > 0) await Promise.allSettled(this.#edits)
      return await run()
    } finally {
      this.#isImporting = false
      this.#endImport()
    }
  }
}

export function incompleteImportError(): GoetheError {
  return new GoetheError(
    'GOETHE_IMPORT_INCOMPLETE',
    'An import into this log is incomplete; import the same export again',
  )
}
