/**
 * The files that the stores of this process have lost at some paths. An opening changes the files that it finds, and
 * they may be a copy that is still arriving. So a program that opens its log again by itself waits for these.
 */
import { GoetheError } from '@goethe/core'
import type { PinnedInode } from './pinned-inode.js'

/** A store is too many layers below the program that waits, so it tells all of them. */
const waiting = new Set<LostFiles>()

export class LostFiles {
  readonly #directories: readonly string[]
  readonly #inodes: PinnedInode[] = []

  /** Notes losses from now until `close`. The paths are absolute, and without links. */
  constructor(...directories: string[]) {
    this.#directories = directories
    waiting.add(this)
  }

  /**
   * A store calls this when it finds its directory replaced, and when it closes. While some files are away, the others
   * must stay too.
   */
  static report(directory: string, inodes: readonly PinnedInode[]): void {
    for (const one of waiting) {
      if (!one.#directories.includes(directory)) continue
      if (one.areAway || !areInPlace(inodes))
        one.#inodes.push(...inodes.map((inode) => inode.share()))
    }
  }

  get areAway(): boolean {
    return !areInPlace(this.#inodes)
  }

  /** Throws GOETHE_WRITE_FAILED while files are away. Otherwise forgets them, because an opening replaces some. */
  expectBack(): void {
    if (this.areAway) throw replacedError(this.#directories[0]!)
    this.forget()
  }

  forget(): void {
    for (const inode of this.#inodes.splice(0)) inode.close()
  }

  /** Idempotent. */
  close(): void {
    waiting.delete(this)
    this.forget()
  }
}

function areInPlace(inodes: readonly PinnedInode[]): boolean {
  return inodes.every((inode) => inode.isAtPath())
}

export function replacedError(directory: string): GoetheError {
  return new GoetheError(
    'GOETHE_WRITE_FAILED',
    `The directory ${directory} was removed, moved, emptied or replaced while its log was open. This ` +
      'process writes nothing there: put the directory back as it was, or start the program again',
  )
}

export function replacedAtOpening(directory: string): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_STORE',
    `The directory ${directory} was removed, moved or replaced during the opening of its log. Open ` +
      'the log again once the directory is in place',
  )
}
