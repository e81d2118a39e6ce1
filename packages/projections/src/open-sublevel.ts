import type { LevelDatabase, LevelSublevel, OlderLevelDatabase } from './level-database.js'

const text = { keyEncoding: 'utf8', valueEncoding: 'utf8' } as const

/** Returns a nested sublevel that behaves the same on every version of abstract-level. */
export function openSublevel(
  database: LevelDatabase | OlderLevelDatabase,
  [outer, inner]: [string, string],
): LevelSublevel {
  if (!isOlder(database)) {
    const sublevel = database.sublevel([outer, inner], text)
    // By itself it opens with `queueMicrotask`, which Jest's fake timers stop. Its calls report a failure.
    if (database.status === 'open') sublevel.open?.().catch(() => undefined)
    return sublevel
  }
  const level = database.sublevel(outer, text).sublevel(inner, text)
  const get = (key: string): Promise<string | undefined> =>
    level.get(key).catch((error: { code?: unknown }) => {
      if (error.code === 'LEVEL_NOT_FOUND') return undefined
      throw error
    })
  return {
    db: level.db,
    prefix: level.prefix,
    get,
    // The `getMany` of sqlite-level finds no key.
    getMany: (keys) => Promise.all(keys.map(get)),
    iterator: (range) => level.iterator(range),
    keys: (range) => level.keys(range),
    clear: (range) => level.clear(range),
    batch: (operations) => level.batch(operations),
  }
}

/** abstract-level has hooks since version 2. */
function isOlder(database: LevelDatabase | OlderLevelDatabase): database is OlderLevelDatabase {
  return 'supports' in database && !('hooks' in database)
}
