/**
 * A trim only deletes entries, so its events can stay in the files. This class begins their erasure: for
 * `waitForErasure`, and once a day.
 */
import { isGoetheError } from '../../../../contract/errors.js'
import { isSameDay } from '../../../../contract/removal/unmoved-holds.js'
import { beyondAllIds } from '../../../../contract/arguments/position.js'
import type { LogAccess } from '../../../log-access.js'
import type { TrimContext } from '../trim-context.js'
import { eraseTrimmedRemains } from './trimmed-remains.js'

export class TrimErasure {
  readonly #context: TrimContext
  readonly #access: LogAccess
  #running: Promise<void> | undefined
  /** When `daily` was last called. */
  #calledAt: bigint | undefined

  constructor(context: TrimContext, access: LogAccess) {
    this.#context = context
    this.#access = access
  }

  /**
   * Resolves when the log has a pending erasure for the trims that came while its last id was at most `upTo`. A log that
   * must not write leaves that to the writer.
   */
  async begin(upTo = beyondAllIds): Promise<void> {
    // The run in progress may have begun before the last trim. Its callers get its error.
    if (this.#isDue(upTo)) await this.#running?.catch(() => undefined)
    if (!this.#isDue(upTo)) return
    const erase = (): Promise<void> => eraseTrimmedRemains(this.#context, () => false, 'unerased')
    await (this.#running ??= this.#access.edit(erase).finally(() => (this.#running = undefined)))
  }

  /** Call this after each regular run of retention. It goes by the date, so that a service may restart more often than daily. */
  async daily(): Promise<void> {
    const now = this.#context.now()
    const isNewDay = !isSameDay(this.#calledAt ?? now, now)
    this.#calledAt = now
    if (!isNewDay) return
    await this.begin().catch((error: unknown) => {
      if (!isGoetheError(error, 'GOETHE_CLOSED')) throw error
    })
  }

  #isDue(upTo: bigint): boolean {
    const access = this.#access
    return (
      this.#context.unerased.hasAny(upTo) && !access.onlyReads && access.refusal() === undefined
    )
  }
}
