/** The format of a log that is not open, for programs that choose or change its store. */
import { type LogFeature, featuresOf, withFeature } from '../../contract/format/features.js'
import type { Database } from './database.js'
import { formatOperation, readMeta } from './meta.js'
import { Store } from './store.js'

/**
 * Opens the database as `EventLog.open` does, and leaves it open. Returns the features of its log, or
 * undefined if it has no log.
 */
export function storedFeatures(database: Database): Promise<LogFeature[] | undefined> {
  return withStore(database, async (store) => {
    const meta = await readMeta(store)
    return meta && featuresOf(meta.format)
  })
}

/** Writes the format of the database's log with this feature, durably. Leaves the database open. */
export function storeFeature(database: Database, feature: LogFeature): Promise<void> {
  return withStore(database, async (store) => {
    const meta = await readMeta(store)
    if (meta) await store.write([formatOperation(store, withFeature(meta.format, feature))])
  })
}

async function withStore<Result>(
  database: Database,
  work: (store: Store) => Promise<Result>,
): Promise<Result> {
  const store = await Store.open(database, 'fsync')
  try {
    return await work(store)
  } finally {
    store.release()
  }
}
