/**
 * LevelDB's lock on its file LOCK keeps only other processes out. Within a process, LevelDB compares paths, so it
 * does not know a database that was opened through a descriptor. The store therefore puts its own kind of lock on that
 * file, which keeps out a `ClassicLevel` of this process too.
 */
import { type DirectoryLock, hasSystemLock, lockDirectory } from '@goethe/directory-lock'
import { lockedError } from '../directory/level-lock.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'

/** Returns the path with which LevelDB opens. Throws LEVEL_LOCKED if another LevelDB is open there. */
export function unlockedAddress(directory: PinnedDirectory): string {
  if (isReplaced(directory)) {
    const lock = take(directory)
    if (lock === undefined) throw lockedError(directory.path)
    lock.release()
  }
  return directory.pathOf()
}

/** Call it when LevelDB has opened, and release the result when it has closed. */
export function replaceLock(directory: PinnedDirectory): DirectoryLock | undefined {
  // The first attempt meets the lock of LevelDB, and ends it by closing the file.
  return isReplaced(directory) ? (take(directory) ?? take(directory)) : undefined
}

/** Without the addon, the store has no better lock, and closing the file would end that of LevelDB. */
function isReplaced(directory: PinnedDirectory): boolean {
  return directory.hasDescriptor && hasSystemLock()
}

function take(directory: PinnedDirectory): DirectoryLock | undefined {
  return lockDirectory(directory.pathOf(), 'LOCK').lock
}
