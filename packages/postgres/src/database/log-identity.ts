/**
 * Notices that the schema has another log than the one that this process has opened, as after somebody has dropped the
 * schema and created it again. Each change asks admission.sql to compare the ids, which costs no statement.
 */
import { GoetheError, warn } from '@goethe/core/engine'

export class LogIdentity {
  /** The id at the opening. */
  id: string | undefined
  readonly #schema: string
  readonly #isRequired: boolean
  #isReplaced = false

  /** `isRequired` is the option `requireSameLog`. */
  constructor(schema: string, isRequired: boolean) {
    this.#schema = schema
    this.#isRequired = isRequired
  }

  /** True while the database should refuse a change of another log. After the warning, it should not. */
  get isChecked(): boolean {
    return this.#isRequired || !this.#isReplaced
  }

  /** Takes note of the id that the schema has now. */
  note(id: string): void {
    if (id !== (this.id ??= id)) this.noteReplaced()
  }

  /** Warns, or else throws the error that each later call gets too. */
  noteReplaced(): void {
    this.#isReplaced = true
    this.assertUsable()
    warn(
      'GOETHE_LOG_REPLACED',
      `${this.#problem}, and the process goes on with the new log. If the log has moved, stop this process and correct ` +
        "its address. To refuse the new log, pass 'requireSameLog: true'",
      { scope: this },
    )
  }

  assertUsable(): void {
    if (!this.#isReplaced || !this.#isRequired) return
    const message = `${this.#problem}. Check the address and the schema, and open the log again`
    throw new GoetheError('GOETHE_INVALID_STORE', message)
  }

  get #problem(): string {
    return `Schema '${this.#schema}' no longer has the log ${this.id} that this process has opened, but another one`
  }
}
