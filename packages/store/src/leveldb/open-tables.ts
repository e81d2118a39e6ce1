/**
 * LevelDB opens a table when a read first needs it. If that fails, for example because the process has too many
 * files open, an iterator skips the table. So the store has LevelDB open all tables of a small database at once.
 * They stay open, as do the tables that LevelDB writes later. Other databases need `checked-reads.ts`.
 */
import type { ClassicLevel } from 'classic-level'
import { type LevelFiles, listLevelFiles } from './check-files.js'

type Tables = Pick<ClassicLevel<Uint8Array, Uint8Array>, 'location' | 'getMany' | 'getProperty'>

/** LevelDB keeps 990 tables open, in 16 separate caches. With half as many, none of these is full. */
const tablesMax = 500
const levels = 7

/** No key ends like this, so a search for one asks each table that may have it. */
const absent = Buffer.from('\0absent\0')

export class OpenTables {
  readonly #level: Tables
  #areAll = false

  constructor(level: Tables) {
    this.#level = level
  }

  /** Call it only if all tables were checked: a damaged one can end the process. */
  async openAll(directory = this.#level.location): Promise<void> {
    const { tables } = (await listLevelFiles(directory)) as LevelFiles
    if (tables.length > tablesMax) return
    const keys = tables.map(({ smallest, largest }) => {
      const within = Buffer.concat([smallest, absent])
      return within.compare(largest) < 0 ? within : largest
    })
    await this.#level.getMany(keys, { fillCache: false })
    this.#areAll = true
  }

  /** True if no iterator has to open a table. */
  areAll(): boolean {
    let count = 0
    for (let level = 0; this.#areAll && level < levels; level++)
      count += Number(this.#level.getProperty(`leveldb.num-files-at-level${level}`))
    return (this.#areAll &&= count <= tablesMax)
  }
}
