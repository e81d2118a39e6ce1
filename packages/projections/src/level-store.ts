import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import type {
  LevelDatabase,
  LevelRange,
  LevelSublevel,
  OlderLevelDatabase,
} from './level-database.js'
import { LevelTransaction } from './level-transaction.js'
import { openSublevel } from './open-sublevel.js'
import type { ProjectionChange, ProjectionStore } from './projection-store.js'
import { withDatabaseLock } from './database-lock.js'
import { decodeVersions } from './versions.js'

/** The key of the projection's state. Keys of entries begin with the number of their version. */
const stateKey = 'state'

/**
 * Keeps a read model in an abstract-level database, which may be that of the log. Keys are text, and
 * values are anything that JSON can represent. `apply` gets a `LevelTransaction`; queries use this object.
 */
export function levelStore(database: LevelDatabase | OlderLevelDatabase, name: string): LevelStore {
  if (typeof database?.sublevel !== 'function') {
    throw new ArgumentError(
      'The database must be an abstract-level database, such as new ClassicLevel(path); got ' +
        describeValue(database),
    )
  }
  return new LevelStore(database, name)
}

/**
 * Each version of the read model has its own entries. Queries read the former version until the next
 * one is complete. The entries of a former version are removed when the program starts again, unless
 * a rollback may need them.
 */
export class LevelStore implements ProjectionStore<LevelTransaction> {
  readonly name: string
  readonly separatesVersions = true
  readonly #level: LevelSublevel
  #hasCleared = false

  /** @internal */
  constructor(database: LevelDatabase | OlderLevelDatabase, name: string) {
    this.name = name
    const escaped = encodeURIComponent(name).replaceAll('!', '%21')
    this.#level = openSublevel(database, ['goethe-projections', escaped])
  }

  /** Resolves to undefined if there is no such key. */
  async get<Value = any>(key: string): Promise<Value | undefined> {
    const text = await this.#level.get((await this.#prefix()) + key)
    return text === undefined ? undefined : (JSON.parse(text) as Value)
  }

  /** Resolves to the values in the order of the keys. */
  async getMany<Value = any>(keys: readonly string[]): Promise<(Value | undefined)[]> {
    const prefix = await this.#prefix()
    const texts = await this.#level.getMany(keys.map((key) => prefix + key))
    return texts.map((text) => (text === undefined ? undefined : (JSON.parse(text) as Value)))
  }

  /** Reads keys and values in the order of the keys. */
  async *entries<Value = any>(range: LevelRange = {}): AsyncGenerator<[string, Value]> {
    const prefix = await this.#prefix()
    for await (const [key, text] of this.#level.iterator(withPrefix(prefix, range))) {
      yield [key.slice(prefix.length), JSON.parse(text) as Value]
    }
  }

  readState(): Promise<string | undefined> {
    return this.#level.get(stateKey)
  }

  update(
    plan: (state: string | undefined) => ProjectionChange<LevelTransaction> | undefined,
  ): Promise<void> {
    return withDatabaseLock(this.#level.db, this.#level.prefix, async () => {
      const state = await this.readState()
      if (!this.#hasCleared) await this.#clearFormer(state)
      this.#hasCleared = true
      const change = plan(state)
      if (change === undefined) return
      // A version that starts anew after a rollback must not find its earlier entries.
      if (state !== undefined && !neededVersions(state).includes(change.version)) {
        await this.#level.clear(withPrefix(prefixOf(change.version), {}))
      }
      const transaction = new LevelTransaction(this.#level, prefixOf(change.version))
      for (const step of change.steps) await step(transaction)
      const operations = transaction.end()
      await this.#level.batch([...operations, { type: 'put', key: stateKey, value: change.state }])
    })
  }

  /** The prefix of the entries that queries read. */
  async #prefix(): Promise<string> {
    return prefixOf(decodeVersions(await this.readState())?.current.version ?? 0)
  }

  /** Removes the entries of versions that nobody needs any more. */
  async #clearFormer(state: string | undefined): Promise<void> {
    const needed = neededVersions(state)
    let key = await this.#firstKey('')
    while (key !== undefined) {
      const version = Number.parseInt(key, 10)
      const range = withPrefix(prefixOf(version), {})
      if (!needed.includes(version)) await this.#level.clear(range)
      key = await this.#firstKey(range.lt!)
    }
  }

  /** The first key of an entry from here on. */
  async #firstKey(from: string): Promise<string | undefined> {
    for await (const key of this.#level.keys({ gte: from, lt: stateKey, limit: 1 })) return key
    return undefined
  }
}

/** The version that queries read, the one that is being built, and the replaced ones that a rollback may need. */
function neededVersions(state: string | undefined): (number | undefined)[] {
  const { current, next, kept = [] } = decodeVersions(state) ?? {}
  return [current, next, ...kept].map((progress) => progress?.version)
}

const separator = '!'
const afterSeparator = '"'

function prefixOf(version: number): string {
  return `${version}${separator}`
}

/** The range of the same keys with a prefix, which includes no others. */
function withPrefix(prefix: string, { gt, gte, lt, lte, ...rest }: LevelRange): LevelRange {
  const range: LevelRange = { ...rest }
  if (gt !== undefined) range.gt = prefix + gt
  else range.gte = prefix + (gte ?? '')
  if (lte !== undefined) range.lte = prefix + lte
  else range.lt = lt === undefined ? prefix.replace(separator, afterSeparator) : prefix + lt
  return range
}
