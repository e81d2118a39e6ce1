/**
 * Keeps other processes out of a store if the addon of the directory's lock is missing. LevelDB's own lock is not
 * enough then: the store cuts files before LevelDB opens, as it must after a crash, and again after LevelDB has closed.
 *
 * Only LevelDB can lock a file in such a process. So the store opens an empty database whose file LOCK is a link to
 * `goethe.lock`. That lock also conflicts with the addon's. Like every lock of `fcntl`, it ends when this process closes
 * any descriptor of the file.
 */
import { mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { hasSystemLock } from '@goethe/directory-lock'
import { ClassicLevel } from 'classic-level'
import { type PinnedDirectory, lockName } from '../directory/pinned-directory.js'

export interface BorrowedLock {
  close(): Promise<void>
}

/** Does nothing with the addon. Rejects as LevelDB does, with the cause LEVEL_LOCKED, if the store is open elsewhere. */
export async function borrowLock(directory: PinnedDirectory): Promise<BorrowedLock | undefined> {
  if (hasSystemLock()) return undefined
  const lock = await lockFile(directory.pathOf(lockName))
  try {
    // An owner may have only LevelDB's lock. With these options, LevelDB tries it and then fails before it reads anything.
    const options = { createIfMissing: false, errorIfExists: true }
    await new ClassicLevel(directory.pathOf(), options).open().catch(throwIfLocked)
    return lock
  } catch (error) {
    await lock?.close()
    throw error
  }
}

/** Resolves with undefined if the system offers no link in a temporary directory. */
async function lockFile(path: string): Promise<BorrowedLock | undefined> {
  // There, LevelDB cannot lock a file that this process has open.
  if (process.platform === 'win32') return undefined
  let folder: string | undefined
  try {
    folder = await mkdtemp(join(tmpdir(), 'goethe-lock-'))
    await symlink(path, join(folder, 'LOCK'))
    const level = new ClassicLevel(folder)
    await level.open()
    return level
  } catch (error) {
    throwIfLocked(error)
    return undefined
  } finally {
    // An unused database needs no files, so a crash leaves none behind.
    if (folder !== undefined) await rm(folder, { recursive: true }).catch(() => undefined)
  }
}

function throwIfLocked(error: unknown): void {
  if ((error as { cause?: { code?: string } }).cause?.code === 'LEVEL_LOCKED') throw error
}
