/**
 * Locks the directory of a database, if it has one. LevelDB's own lock is lost when this process
 * opens the directory a second time or copies it. The log takes its lock before it opens LevelDB
 * and keeps it until the database closes, even if logs on it open and close.
 */
import {
  type DirectoryLock,
  type DirectoryLockAttempt,
  lockDirectory,
} from '@goethe/directory-lock'
import type { AnyDatabase } from './database.js'
import { lockedError, openError } from './store-errors.js'

/**
 * The property that marks a database with a locked directory. All copies of this package share it.
 */
const lockKey = Symbol.for('@goethe/core/directory-lock')

type LockedDatabase = AnyDatabase & { [lockKey]?: DirectoryLock }

/**
 * Only LevelDB and its relatives declare `createIfMissing`. The `location` of other databases is
 * not a directory.
 */
export function directoryOf(root: AnyDatabase): string | undefined {
  const { location } = root as { location?: unknown }
  return root.supports.createIfMissing === true && typeof location === 'string'
    ? location
    : undefined
}

/**
 * Opens a database and locks its directory. Call it right after the constructor of the database,
 * without an `await` in between: the database opens itself in the next microtask, and the lock must
 * come first. `check` throws if the database must not be opened. Rejects with the error of `check`,
 * GOETHE_LOCKED, GOETHE_INVALID_STORE.
 */
export async function openLocked(
  root: AnyDatabase,
  check?: (root: AnyDatabase) => void,
): Promise<void> {
  const wasOpen = root.status === 'open'
  try {
    check?.(root)
    lock(root)
  } catch (error) {
    // Closing the database before it opens keeps LevelDB from opening it. A database that the
    // application opened stays open.
    if (!wasOpen) await root.close()
    throw error
  }
  const locked = root as LockedDatabase
  try {
    await root.open()
  } catch (error) {
    locked[lockKey]?.release()
    throw openError(error, directoryOf(root))
  }
  locked[lockKey]?.noteHolder()
}

/** Locks the directory of a database until the database closes. */
function lock(root: LockedDatabase): void {
  const directory = directoryOf(root)
  if (directory === undefined || root[lockKey] !== undefined) return
  const { lock, refusal } = attempt(directory)
  if (refusal !== undefined) throw lockedError(refusal)
  const release = (): void => {
    root.off('closed', release)
    delete root[lockKey]
    lock.release()
  }
  const value: DirectoryLock = { noteHolder: () => lock.noteHolder(), release }
  Object.defineProperty(root, lockKey, { value, configurable: true })
  root.on('closed', release)
}

function attempt(directory: string): DirectoryLockAttempt {
  try {
    return lockDirectory(directory)
  } catch (error) {
    throw openError(error, directory)
  }
}
