/** Why the last attempts of delayed events failed. An error may quote events, so the log never stores these. */
import { attemptErrorsMax } from '../../../../contract/limits.js'
import { BoundedMap } from '../../../../contract/support/bounded-map.js'

export class AttemptErrors {
  /** The oldest first. */
  readonly #errors = new BoundedMap<string, { attempt: number; error: string }>(attemptErrorsMax)

  /** `name` is that of the consumer with its topics. */
  note(name: string, id: bigint, attempt: number, error: string | undefined): void {
    const key = `${name}:${id}`
    this.#errors.delete(key)
    // A copy, because a shortened text keeps its whole original in memory.
    if (error !== undefined)
      this.#errors.set(key, { attempt, error: JSON.parse(JSON.stringify(error)) as string })
  }

  of(name: string, id: bigint, attempt: number): string | undefined {
    const known = this.#errors.get(`${name}:${id}`)
    return known?.attempt === attempt ? known.error : undefined
  }

  clear(): void {
    this.#errors.clear()
  }
}
