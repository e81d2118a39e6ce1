/**
 * Notices that the schema has another log than the one that this process has opened, as after somebody has dropped the
 * schema and created it again. Each change asks admission.sql to compare the ids, which costs no statement.
 */
import { GoetheError } from '@goethe/core/internal/basics'

export class LogIdentity {
  /** The id at the opening. */
  id: string | undefined
  /** The option `requireSameLog`. */
  readonly isChecked: boolean
  readonly #schema: string
  #isReplaced = false

  constructor(schema: string, isChecked: boolean) {
    this.#schema = schema
    this.isChecked = isChecked
  }

  /** Takes note of the id that the schema has now. */
  note(id: string): void {
    if (id !== (this.id ??= id) && this.isChecked) throw this.noteReplaced()
  }

  /** Returns the error that each later call gets too. */
  noteReplaced(cause?: unknown): GoetheError {
    this.#isReplaced = true
    return new GoetheError(
      'GOETHE_INVALID_STORE',
      `Schema '${this.#schema}' no longer has the log ${this.id} that this process has opened, but another one. ` +
        'Check the address and the schema, and open the log again',
      cause === undefined ? {} : { cause },
    )
  }

  assertUsable(): void {
    if (this.#isReplaced) throw this.noteReplaced()
  }
}
