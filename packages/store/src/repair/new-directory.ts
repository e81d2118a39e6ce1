/**
 * The directory of the new log. A repair works in a folder within it, and moves the log up at the end. Until
 * then, a file CURRENT that names no MANIFEST keeps every program from opening or creating a database there.
 */
import { mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises'
import { dirname, join, sep } from 'node:path'
import { GoetheError } from '@goethe/core'
import { checkNotUnfinished, isAnybodys, unfinishedRepair } from '../directory/data-directory.js'
import { syncDirectory, syncHandle } from '../system/files.js'
import { absolutePath } from '../directory/absolute-path.js'
import { PinnedDirectory } from '../directory/pinned-directory.js'
import { closeToOthers, privateDirectoryMode } from '../directory/private-directory.js'
import { checkPlace } from './check-place.js'

export class NewDirectory {
  readonly #pinned: PinnedDirectory

  private constructor(pinned: PinnedDirectory) {
    this.#pinned = pinned
  }

  /** Rejects with GOETHE_INVALID_STORE unless the directory is empty or new, and outside of the original. */
  static async create(path: string, original: string): Promise<NewDirectory> {
    if (join(absolutePath(path), sep).startsWith(join(absolutePath(original), sep))) {
      throw invalid(`The directory ${path} is within the damaged one: use another directory`)
    }
    await checkNotUnfinished(path)
    // The copy must not be open to more users than the original.
    const mode = ((await stat(original)).mode & privateDirectoryMode) | 0o700
    await mkdir(path, { recursive: true, mode })
    const pinned = new PinnedDirectory(path, { withLock: false })
    try {
      if (!(await readdir(pinned.pathOf())).every(isAnybodys)) {
        throw invalid(`The directory ${path} is not empty: use an empty or new directory`)
      }
      await closeToOthers(pinned.pathOf())
      await syncPath(pinned.pathOf('CURRENT'), 'wx')
      pinned.pin('CURRENT')
      await mkdir(pinned.pathOf(unfinishedRepair))
      await syncDirectory(pinned.pathOf())
      return new NewDirectory(pinned)
    } catch (error) {
      pinned.close()
      throw pinned.explain(error)
    }
  }

  /** Where the log is until `finish`. */
  get log(): string {
    return this.temporary('log')
  }

  temporary(name: string): string {
    return this.#pinned.pathOf(unfinishedRepair, name)
  }

  /** Throws GOETHE_INVALID_STORE if the path leads to another directory now. */
  check(): void {
    checkPlace(this.#pinned)
  }

  /**
   * The files are reached through the directory's descriptor. This puts the real path into the messages of an error.
   */
  explain(error: unknown): unknown {
    return this.#pinned.explain(error)
  }

  /** All databases must be closed. Resolves when the new log would survive a loss of power. */
  async finish(): Promise<void> {
    const pinned = this.#pinned
    for (const entry of await readdir(this.log, { withFileTypes: true })) {
      const from = join(this.log, entry.name)
      if (entry.isFile()) await syncPath(from, 'r+')
      await rename(from, pinned.pathOf(entry.name === 'CURRENT' ? 'CURRENT.new' : entry.name))
    }
    // The temporary databases have deleted data, so they go first.
    await rm(pinned.pathOf(unfinishedRepair), { recursive: true })
    const path = pinned.pathOf()
    await syncDirectory(path)
    this.check()
    await rename(join(path, 'CURRENT.new'), join(path, 'CURRENT'))
    await syncDirectory(path)
    await syncDirectory(dirname(pinned.path))
  }

  /** Removes what a failed repair has written before `finish`. Rejects if the files there are another log's. */
  async discard(): Promise<void> {
    await rm(this.#pinned.pathOf(unfinishedRepair), { recursive: true, force: true })
    await rm(this.#pinned.pathOf('CURRENT'), { force: true })
  }

  close(): void {
    this.#pinned.close()
  }
}

async function syncPath(path: string, flags: string): Promise<void> {
  const handle = await open(path, flags)
  try {
    await syncHandle(handle)
  } finally {
    await handle.close()
  }
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', message)
}
