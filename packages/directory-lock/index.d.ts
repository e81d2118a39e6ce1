/**
 * The API of both entries of this package: the one for Node.js, and the one for environments
 * without files. This file is written by hand, so that core, which is checked without the types of
 * Node.js, needs no build of this package.
 */

/** A lock on a directory. Nobody else can lock the directory until `release`. */
export interface DirectoryLock {
  /**
   * Leaves a note that this process holds the directory. Processes that are refused show it to
   * their users. Call this only once it is certain that no other kind of lock holds the directory.
   */
  noteHolder(): void
  /**
   * Releases the lock. Further calls do nothing. The operating system also releases the lock when
   * the process ends, even after a crash.
   */
  release(): void
}

/** Why a directory could not be locked. */
export interface DirectoryLockRefusal {
  /** True if this process itself holds the lock. */
  readonly isOwn: boolean
  /** The probable holder, such as "process 1234: goethe serve", or undefined if it is unknown. */
  readonly holder: string | undefined
}

/** Has either `lock` or `refusal`. */
export type DirectoryLockAttempt =
  | { readonly lock: DirectoryLock; readonly refusal?: undefined }
  | { readonly refusal: DirectoryLockRefusal; readonly lock?: undefined }

/**
 * Locks a directory, and creates it if it does not exist. If the directory is locked already,
 * returns a refusal that names the holder. Works synchronously, and throws the errors of the file
 * system. A lock with another `name` is independent of the usual one.
 */
export function lockDirectory(directory: string, name?: string): DirectoryLockAttempt

/**
 * Describes who probably holds the lock of a directory, such as "process 1234, started …: goethe
 * serve".
 */
export function describeLockHolder(directory: string): string | undefined

/**
 * Keeps owners out of a directory without writing to it. Other processes may read it too. A directory
 * without a lock file has no owner, and is not locked.
 */
export function lockForReading(directory: string): DirectoryLockAttempt

/** False without the addon. A lock then keeps no other process out. */
export function hasSystemLock(): boolean
