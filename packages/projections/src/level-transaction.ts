import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import type { LevelOperation, LevelSublevel } from './level-database.js'

/**
 * The changes that `apply` makes to a read model in an abstract-level database. Reads see the changes
 * of the same transaction. All are written in one atomic batch.
 */
export class LevelTransaction {
  readonly #level: Pick<LevelSublevel, 'get'>
  readonly #prefix: string
  /** The changed values as JSON; undefined for a deleted one. */
  readonly #changes = new Map<string, string | undefined>()
  #hasEnded = false

  /** @internal */
  constructor(level: Pick<LevelSublevel, 'get'>, prefix: string) {
    this.#level = level
    this.#prefix = prefix
  }

  /** Resolves to undefined if there is no such key. */
  async get<Value = any>(key: string): Promise<Value | undefined> {
    const at = this.#key(key)
    const text = this.#changes.has(at) ? this.#changes.get(at) : await this.#level.get(at)
    return text === undefined ? undefined : (JSON.parse(text) as Value)
  }

  /** Sets a value, which must be something that JSON can represent. */
  put(key: string, value: unknown): void {
    const text = JSON.stringify(value) as string | undefined
    if (text === undefined) {
      throw new ArgumentError(
        `The value of '${key}' must be serializable as JSON; got ${describeValue(value)}`,
      )
    }
    this.#change(this.#key(key), text)
  }

  del(key: string): void {
    this.#change(this.#key(key), undefined)
  }

  /** @internal Returns the changes. Later ones throw, because nothing would write them. */
  end(): LevelOperation[] {
    this.#hasEnded = true
    return Array.from(this.#changes, ([key, value]) =>
      value === undefined ? { type: 'del', key } : { type: 'put', key, value },
    )
  }

  #key(key: string): string {
    if (typeof key === 'string') return this.#prefix + key
    throw new ArgumentError(`A key must be a string; got ${describeValue(key)}`)
  }

  #change(key: string, value: string | undefined): void {
    if (this.#hasEnded) {
      throw new Error('The transaction has ended; `apply` must wait for its own promises')
    }
    this.#changes.set(key, value)
  }
}
