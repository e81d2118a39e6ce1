/**
 * The directory that a path led to when the store opened. The path may lead elsewhere later: after `rm -r`, `mv`, or
 * the end of a mount. Some files are pinned with it, so it also counts as replaced after it was emptied, or after
 * `rsync`.
 *
 * On Linux, the store reaches its files by a path through the directory's descriptor, which we call its address. So
 * LevelDB's own threads never write into a directory that has replaced this one.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { clearInterval, setInterval } from 'node:timers'
import { GoetheError } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import { lockDirectory } from '@goethe/directory-lock'
import { absolutePath } from './absolute-path.js'
import { LostFiles, replacedError } from './lost-files.js'
import { PinnedInode } from './pinned-inode.js'
import { WrittenFile } from './written-file.js'

export const lockName = 'goethe.lock'

/** How often an idle store checks its directory. Each write checks by itself. */
const watchMs = 1000

export class PinnedDirectory {
  /** The absolute path, if possible without links. Use it in messages, and `pathOf` for files. */
  readonly path: string
  readonly #address: string
  readonly #directory: PinnedInode
  readonly #lock: PinnedInode | undefined
  readonly #files = new Set<PinnedInode>()
  /** The one of `#files` that takes the writes. */
  #written: WrittenFile | undefined
  #onReplaced: ((error: GoetheError) => void) | undefined
  #timer: NodeJS.Timeout | undefined
  #isClosed = false

  /**
   * The directory must exist. With `withLock`, this pins its lock file too, and creates one if necessary. Throws the
   * errors of the file system.
   */
  constructor(directory: string, { withLock = true }: { withLock?: boolean } = {}) {
    this.path = absolutePath(directory)
    const isLinux = process.platform === 'linux'
    this.#directory = new PinnedInode(this.path)
    this.#address = (isLinux ? this.#directory.link() : undefined) ?? this.path
    if (!withLock) return
    try {
      if (!existsSync(join(this.#address, lockName))) lockDirectory(this.#address).lock?.release()
      this.#lock = this.#pin([lockName])
    } catch (error) {
      this.close()
      throw error
    }
  }

  /** True if `pathOf` leads through a descriptor. */
  get hasDescriptor(): boolean {
    return this.#address !== this.path
  }

  /** From now on, the directory counts as replaced once this file is removed or replaced. */
  pin(...names: string[]): void {
    this.#pin(names)
  }

  /** Like `pin`, for the file that takes the writes. It releases the file that has taken them before. */
  pinWritten(...names: string[]): void {
    const before = this.#written?.inode
    this.#written = new WrittenFile(this.#pin(names), join(this.path, ...names))
    if (before === undefined) return
    this.#files.delete(before)
    before.close()
  }

  /** Throws GOETHE_WRITE_FAILED unless the path still leads to this directory and its pinned files. */
  check(): void {
    if (!this.#isInPlace()) throw this.#replaced()
  }

  /** Like `check`, but ignores all pinned files except the lock file. The caller looks at the others itself. */
  checkDirectory(): void {
    if (!this.#directory.isAtPath() || this.#lock?.isAtAddress() === false) throw this.#replaced()
  }

  /**
   * Throws as `check` does unless the next opening at the path would find what was just written. It mostly takes two
   * system calls. It takes more if the file has a hard link, because a copy of the directory could then have it too.
   */
  checkWritten(): void {
    // `rm DIRECTORY/*` leaves the segments. The system follows the lock's path faster than its address.
    if (this.#written?.isAtPath() !== true || this.#lock?.isAtPath() === false) this.check()
  }

  /**
   * Returns the path with which this process reaches a file, or the directory itself. Use it at once. Throws as
   * `check` does if that path could lead to the files of somebody else.
   */
  pathOf(...names: string[]): string {
    this.#checkOpen()
    if (!(this.hasDescriptor ? this.#hasOwnFiles() : this.#isInPlace())) throw this.#replaced()
    return join(this.#address, ...names)
  }

  /** Like `pathOf`, for a caller that only reads, and that looks for missing files itself. */
  pathToInspect(...names: string[]): string {
    this.#checkOpen()
    if (!this.hasDescriptor) this.checkDirectory()
    return join(this.#address, ...names)
  }

  /** Calls back once: when a call or a timer finds the directory replaced. `LostFiles` hears of it too. */
  watch(onReplaced: (error: GoetheError) => void): void {
    this.#onReplaced = onReplaced
    this.#timer ??= setInterval(() => this.look(), watchMs).unref()
  }

  /** Like `check`, but returns false instead of throwing. */
  look(): boolean {
    if (this.#isInPlace()) return true
    this.#replaced()
    return false
  }

  /** Puts the directory's path in place of its address, in the messages of an error and its causes. */
  explain<Thrown>(error: Thrown): Thrown {
    if (!this.hasDescriptor) return error
    for (let one: unknown = error; isError(one); one = one.cause) {
      for (const key of ['message', 'stack'] as const) {
        const text = one[key] && this.withPath(one[key])
        if (text !== undefined && text !== one[key]) one[key] = text
      }
    }
    return error
  }

  /** Puts the directory's path in place of its address. */
  withPath(text: string): string {
    if (!this.hasDescriptor) return text
    return text.replace(new RegExp(`${this.#address}(?!\\d)`, 'g'), () => this.path)
  }

  /** After this call, do not use a result of `pathOf`, because the system reuses the descriptor. Idempotent. */
  close(): void {
    if (this.#isClosed) return
    if (this.#timer !== undefined) this.#reportFiles()
    this.#isClosed = true
    this.#onReplaced = undefined
    clearInterval(this.#timer)
    for (const inode of [this.#directory, ...this.#files]) inode.close()
    this.#files.clear()
  }

  #checkOpen(): void {
    if (this.#isClosed)
      throw new GoetheError('GOETHE_CLOSED', `The store in ${this.path} is closed`)
  }

  #pin(names: readonly string[]): PinnedInode {
    const file = new PinnedInode(join(this.path, ...names), this.pathOf(...names))
    this.#files.add(file)
    return file
  }

  #isInPlace(): boolean {
    return this.#directory.isAtPath() && this.#hasOwnFiles()
  }

  #hasOwnFiles(): boolean {
    for (const file of this.#files) if (!file.isAtAddress()) return false
    return true
  }

  #replaced(): GoetheError {
    const error = replacedError(this.path)
    const tell = this.#onReplaced
    this.#onReplaced = undefined
    if (tell !== undefined) this.#reportFiles()
    tell?.(error)
    return error
  }

  #reportFiles(): void {
    LostFiles.report(this.path, [this.#directory, ...this.#files])
  }
}
