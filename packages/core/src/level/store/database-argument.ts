import { describeValue } from '../../contract/arguments/names.js'
import { ArgumentError } from '../../contract/errors.js'
import type { AnyDatabase } from './database.js'

/** Throws an ArgumentError with the remedy unless the first argument of `EventLog.open` is a store. */
export function checkDatabase(database: Partial<AnyDatabase> | undefined): void {
  if (database?.supports === undefined) {
    throw new ArgumentError(
      'A store must be an abstract-level database, such as new MemoryLevel() from memory-level; ' +
        `got ${describeValue(database)}. For a directory, call openLog`,
    )
  }
  if (typeof database.keyEncoding !== 'function') {
    throw new ArgumentError(
      'This store is older than abstract-level. Replace levelup, leveldown or level 7 with ' +
        'level 8 or newer, and memdown with memory-level',
    )
  }
}
