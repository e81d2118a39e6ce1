import { ChangedRowError, type RefusedRowError } from '@goethe/input'
import type { Output } from '../output/output.js'
import { escapeControls } from '../output/payload.js'
import { listedRowsMax } from './left-out-rows.js'

/** With --allow-changed, passes over the rows whose keys belong to events with other content. */
export class ChangedRows {
  /** Undefined unless the command has keys and that option. */
  count: number | undefined
  readonly #notes: Output

  constructor(notes: Output, options: { keyField?: string[]; allowChanged?: true }) {
    this.#notes = notes
    if (options.keyField && options.allowChanged) this.count = 0
  }

  /** Returns whether the command goes on without the row. */
  skips(error: RefusedRowError): boolean {
    if (this.count === undefined || !(error instanceof ChangedRowError)) return false
    if (++this.count <= listedRowsMax)
      void this.#notes.line(escapeControls(`Skipped: ${error.message}`))
    return true
  }

  /** Throws the error, unless the command goes on without its row. */
  readonly take = (error: RefusedRowError): void => {
    if (!this.skips(error)) throw error
  }
}
