/** Keeps the writers of other processes and tabs out of a store. Two writers would assign the same sequences. */
import { GoetheError } from '../../contract/errors.js'
import { needsAdapter } from './adapted-database.js'
import type { AnyDatabase } from './database.js'
import { directoryOf } from './store-directory.js'
import { openError } from './store-errors.js'
import { type Unlock, lockTabs } from './tab-lock.js'

/** The properties by which stores describe themselves. */
type Described = AnyDatabase & { type?: string; namePrefix?: string; location?: string }

const unlockable =
  'Goethe cannot lock this store, and a second process that writes to the log would damage it. If only one ' +
  'process at a time opens the log, pass `soleWriter: true` to EventLog.open. For several processes, use ' +
  '`openLog(directory, { shared: true })`, PostgreSQL or a server'

/** Throws GOETHE_INVALID_STORE if nothing keeps a second writer out of this store. */
export function checkLockable(root: Described): void {
  if (root.supports.permanence === false || directoryOf(root) !== undefined) return
  if (root.type === 'browser-level' || root.localCopy !== undefined) return
  // LevelDB's relatives have a lock of their own. A proxy only repeats what the store behind it supports.
  if (root.supports.createIfMissing && !needsAdapter(root) && root.type !== 'many-level') return
  throw new GoetheError('GOETHE_INVALID_STORE', unlockable)
}

/** Locks the log with this prefix, if the store is IndexedDB. Rejects with GOETHE_LOCKED. */
export async function lockInBrowser(root: Described, prefix: string): Promise<Unlock | undefined> {
  if (root.type !== 'browser-level') return undefined
  // Tabs may run different releases, so the name must never change.
  const name = `@goethe/core/log:${root.namePrefix}${root.location}:${prefix}`
  const unlock = await lockTabs(name).catch((error: unknown) => {
    throw openError(error, undefined)
  })
  if (unlock !== undefined) return unlock
  throw new GoetheError(
    'GOETHE_LOCKED',
    `The log '${root.location}' is already open in another tab, in a worker or in this page; close it there, and retry`,
  )
}
