/**
 * Tells after each write whether the file that took it is still at its path.
 *
 * A `stat` of that file would do. But since Linux 6.13, a file whose times were read gets a new, exact time at its next
 * write, and that makes a small synced write a third slower. So this class looks at the file's folder instead: nobody can
 * remove, rename or replace a file without changing the time of its folder.
 */
import { type Stats, lstatSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { PinnedInode } from './pinned-inode.js'

/** Changes within one tick of the system's clock may get the same time. A tick has at most 10 ms. */
export const folderTickMs = 50

export class WrittenFile {
  readonly inode: PinnedInode
  readonly #path: string
  /** Undefined on other systems than Linux, which may update the times of folders late. */
  readonly #folder: string | undefined
  /** The folder as it was last seen, and since when it has looked like that. */
  #seen: Stats | undefined
  #seenSinceMs = 0
  /** True if the file was at its path at a moment after which each change must give the folder another time. */
  #isProven = false

  constructor(inode: PinnedInode, path: string) {
    this.inode = inode
    this.#path = path
    if (process.platform === 'linux') this.#folder = dirname(path)
  }

  /** True if the path leads to this file, and not to a hard link in a copy of its folder. */
  isAtPath(): boolean {
    const isUnchanged = this.#isFolderUnchanged()
    if (isUnchanged && this.#isProven) return true
    const isSettled = isUnchanged && performance.now() - this.#seenSinceMs > folderTickMs
    const isThere = this.inode.isOnlyAtPath()
    this.#isProven = isThere && isSettled && this.#isInFolder()
    return isThere
  }

  /** The target of a symbolic link can go without a change of the folder. */
  #isInFolder(): boolean {
    try {
      return lstatSync(this.#path).isFile()
    } catch {
      // It has gone just now, and the next write will notice that.
      return false
    }
  }

  #isFolderUnchanged(): boolean {
    const before = this.#seen
    const now = (this.#seen = this.#folderNow())
    if (now === undefined) return false
    if (now.ctimeMs === before?.ctimeMs && now.ino === before.ino && now.dev === before.dev)
      return true
    this.#seenSinceMs = performance.now()
    return false
  }

  /** Undefined if its numbers prove nothing, as on a file system that stores whole seconds. */
  #folderNow(): Stats | undefined {
    if (this.#folder === undefined) return undefined
    try {
      const folder = statSync(this.#folder)
      return folder.ctimeMs % 1000 !== 0 && Number.isSafeInteger(folder.ino) ? folder : undefined
    } catch {
      // The look at the file itself decides.
      return undefined
    }
  }
}
