/** The interface that a store needs from an abstract-level database; each of them has it. */

/** The part of an abstract-level database that the store uses. */
export interface LevelDatabase {
  readonly status?: string
  sublevel(name: string[], options: { keyEncoding: 'utf8'; valueEncoding: 'utf8' }): LevelSublevel
}

/** The same part of a database of abstract-level 1, whose `sublevel` takes one name at a time. */
export interface OlderLevelDatabase {
  readonly supports: object
  sublevel(
    name: string,
    options: { keyEncoding: 'utf8'; valueEncoding: 'utf8' },
  ): LevelSublevel & OlderLevelDatabase
}

/** The part of a sublevel that the store uses. */
export interface LevelSublevel {
  /** The database that contains it, and the prefix of its keys there. */
  readonly db: object
  readonly prefix: string
  open?(): Promise<void>
  get(key: string): Promise<string | undefined>
  getMany(keys: string[]): Promise<(string | undefined)[]>
  iterator(range: LevelRange): AsyncIterable<[string, string]>
  keys(range: LevelRange): AsyncIterable<string>
  clear(range: LevelRange): Promise<void>
  batch(operations: LevelOperation[]): Promise<void>
}

export type LevelOperation =
  | { type: 'put'; key: string; value: string }
  | { type: 'del'; key: string }

/** The keys to read, in the order of their characters. */
export interface LevelRange {
  gt?: string
  gte?: string
  lt?: string
  lte?: string
  /** Reads in descending order. Default: false. */
  reverse?: boolean
  /** Maximum number of entries. Default: all. */
  limit?: number
}
