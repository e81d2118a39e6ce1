/**
 * Allows one owner at a time for a directory, with a lock on the file `goethe.lock` in it.
 *
 * LevelDB locks its file LOCK with `fcntl`. POSIX drops such a lock as soon as the process closes
 * any descriptor of that file, which a second attempt to open the store does, and a copy of the
 * directory too. The lock here belongs to the open file instead of the process. It lasts until
 * `release` or the end of the process. It also excludes other users in the same process, and works
 * between containers that share a volume.
 *
 * The file is never removed. Otherwise, a process that had already opened the old file would lock a
 * file that no other process can find.
 */
import {
  closeSync,
  fchownSync,
  fstatSync,
  mkdirSync,
  openSync,
  realpathSync,
  statSync,
} from 'node:fs'
import { join } from 'node:path'
import type { DirectoryLock, DirectoryLockAttempt, DirectoryLockRefusal } from '../index.js'
import { identityAt, identityOf } from './file-identity.js'
import { describeHolder, isThisProcess, noteHolder, readHolder } from './lock-holder.js'
import { openAlone, tieToThread } from './other-threads.js'
import { type SystemLock, hasSystemLock, systemLock } from './system-lock.js'

const fileName = 'goethe.lock'

/**
 * Locks a directory, and creates it if it does not exist. If the directory is locked already,
 * returns a refusal that names the holder. Works synchronously, and throws the errors of the file
 * system. A lock with another `name` is independent of the usual one.
 */
export function lockDirectory(directory: string, name = fileName): DirectoryLockAttempt {
  // The directory will hold a log, which other users of the machine must not read.
  mkdirSync(directory, { recursive: true, mode: 0o770 })
  // The last argument makes the lock exclusive.
  return lockFile(directory, name, () => openLockFile(directory, name), true)
}

/**
 * Keeps owners out of a directory without writing to it. Other processes may read it too. A directory
 * without a lock file has no owner, and is not locked.
 */
export function lockForReading(directory: string): DirectoryLockAttempt {
  const path = join(directory, fileName)
  if (statSync(path, { throwIfNoEntry: false }))
    return lockFile(directory, fileName, () => openSync(path, 'r'), false)
  return { lock: { noteHolder: () => undefined, release: () => undefined } }
}

function lockFile(
  directory: string,
  name: string,
  open: () => number,
  isExclusive: boolean,
): DirectoryLockAttempt {
  // `hasSystemLock` is false without the native addon. The identity names the file itself, whatever its path.
  const file = hasSystemLock() ? open() : openUnlessHeld(join(directory, name), open, isExclusive)
  if (file === undefined) return { refusal: refusalOf(directory, true) }
  const identity = identityOf(file)
  const held = heldFiles()
  const system = systemLock()
  if (held.has(identity) || !system.take(file, isExclusive)) {
    closeSync(file)
    return { refusal: refusalOf(directory, held.has(identity)) }
  }
  held.add(identity)
  return { lock: new LockedDirectory(directory, file, identity, system) }
}

/**
 * Without the native addon, the holder may have locked the file with `fcntl`, and closing any descriptor would drop
 * that lock. So this does not open a file that this process already holds.
 */
function openUnlessHeld(path: string, open: () => number, appends: boolean): number | undefined {
  return heldFiles().has(identityAt(path) ?? '') ? undefined : openAlone(path, open, appends)
}

class LockedDirectory implements DirectoryLock {
  readonly #directory: string
  readonly #file: number
  readonly #identity: string
  readonly #system: SystemLock
  /** Without the native addon, a descriptor that makes the lock end with this thread. */
  readonly #tie: number | undefined
  #isReleased = false

  constructor(directory: string, file: number, identity: string, system: SystemLock) {
    this.#directory = withoutLinks(directory)
    this.#file = file
    this.#identity = identity
    this.#system = system
    this.#tie = hasSystemLock() ? undefined : tieToThread(file)
  }

  noteHolder(): void {
    // The path may lead to another directory by now.
    if (identityAt(join(this.#directory, fileName)) === this.#identity) noteHolder(this.#directory)
  }

  release(): void {
    if (this.#isReleased) return
    this.#isReleased = true
    heldFiles().delete(this.#identity)
    // Closing the file is not enough: a child process that is just starting has a copy of the
    // descriptor for a moment, and would keep the lock.
    this.#system.release(this.#file)
    if (this.#tie !== undefined) closeSync(this.#tie)
    closeSync(this.#file)
  }
}

/** Resolves links, or returns the path unchanged if that fails, as for a path through /proc into a container. */
function withoutLinks(directory: string): string {
  try {
    return realpathSync.native(directory)
  } catch {
    return directory
  }
}

function openLockFile(directory: string, name: string): number {
  const path = join(directory, name)
  const isNew = statSync(path, { throwIfNoEntry: false }) === undefined
  const file = openSync(path, 'a+')
  if (isNew) giveToOwner(file, directory)
  return file
}

/**
 * Gives a new lock file to the owner of the directory. Otherwise, an administrator who opens the
 * log as root would lock out the service that owns it.
 */
function giveToOwner(file: number, directory: string): void {
  try {
    const { uid, gid } = statSync(directory)
    if (fstatSync(file).uid !== uid) fchownSync(file, uid, gid)
  } catch {
    // Only root may change the owner. For other users, the file stays as it was created.
  }
}

function refusalOf(directory: string, isHeldHere: boolean): DirectoryLockRefusal {
  const holder = readHolder(directory)
  // A worker thread has its own `heldFiles`, but belongs to the same process.
  const isOwn = isHeldHere || (holder !== undefined && isThisProcess(holder))
  return { isOwn, holder: holder && describeHolder(holder) }
}

/**
 * Returns the lock files that this thread holds. All copies of this package in the thread share
 * them.
 */
function heldFiles(): Set<string> {
  const key = Symbol.for('@goethe/directory-lock/held')
  const shared = globalThis as { [key]?: Set<string> }
  return (shared[key] ??= new Set())
}
