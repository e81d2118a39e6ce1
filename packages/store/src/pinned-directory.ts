/**
 * The directory that a path led to at an opening. The path may lead elsewhere later: after `rm -r`, `mv`, or the end
 * of a mount. The lock file identifies the directory, so one that was emptied counts as another one too.
 *
 * Open descriptors keep the system from giving the same inode to another file. On Linux, the descriptor of the
 * directory is also its address, which LevelDB's own threads cannot follow into another directory.
 */
import { closeSync, constants, existsSync, openSync, realpathSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { clearInterval, setInterval } from 'node:timers'
import { GoetheError } from '@goethe/core'
import { lockDirectory } from '@goethe/directory-lock'
import { hasCode } from './files.js'

const lockName = 'goethe.lock'

/** How soon an idle store notices. Each write checks by itself. */
const watchMs = 1000

/** O_PATH of Linux needs no right to read the file. */
const pathOnly = 0o10000000

export class PinnedDirectory {
  /** Absolute, and without links. Use it in messages, and `pathOf` for files. */
  readonly path: string
  readonly #address: string
  readonly #lockPath: string
  readonly #identity: { readonly dev: bigint; readonly ino: bigint }
  readonly #descriptors: number[] = []
  #onReplaced: ((error: GoetheError) => void) | undefined
  #timer: NodeJS.Timeout | undefined
  #isClosed = false

  /** The directory must exist. Throws the errors of the file system. */
  constructor(directory: string) {
    this.path = realpathSync(directory)
    this.#lockPath = join(this.path, lockName)
    try {
      this.#address = this.#openAddress() ?? this.path
      const lock = join(this.#address, lockName)
      if (!existsSync(lock)) lockDirectory(this.#address).lock?.release()
      this.#keepOpen(lock)
      this.#identity = statSync(lock, { bigint: true })
    } catch (error) {
      this.close()
      throw error
    }
  }

  /** True if `pathOf` leads through a descriptor. */
  get hasDescriptor(): boolean {
    return this.#address !== this.path
  }

  /** Throws GOETHE_WRITE_FAILED unless the path still leads to this directory. It takes one system call. */
  check(): void {
    if (!this.#isAt(this.#lockPath)) throw this.#replaced()
  }

  /**
   * Returns the path with which this process reaches a file, or the directory itself. Use it at once. Throws as
   * `check` does if that path could lead to the files of somebody else.
   */
  pathOf(...names: string[]): string {
    if (this.#isClosed)
      throw new GoetheError('GOETHE_CLOSED', `The store in ${this.path} is closed`)
    if (!this.#isAt(join(this.#address, lockName))) throw this.#replaced()
    return join(this.#address, ...names)
  }

  /** Calls back once: when a call or a timer finds the directory replaced. */
  watch(onReplaced: (error: GoetheError) => void): void {
    this.#onReplaced = onReplaced
    this.#timer ??= setInterval(() => this.look(), watchMs).unref()
  }

  /** Like `check`, but returns false instead of throwing. */
  look(): boolean {
    if (this.#isAt(this.#lockPath)) return true
    this.#replaced()
    return false
  }

  /** Puts the directory's path in place of its address, in the messages of an error and its causes. */
  explain<Thrown>(error: Thrown): Thrown {
    if (!this.hasDescriptor) return error
    const address = new RegExp(`${this.#address}(?!\\d)`, 'g')
    for (let one: unknown = error; one instanceof Error; one = one.cause) {
      for (const key of ['message', 'stack'] as const) {
        const text = one[key]?.replace(address, () => this.path)
        if (text !== undefined && text !== one[key]) one[key] = text
      }
    }
    return error
  }

  /** Nothing may use a result of `pathOf` any more: the system gives the descriptor to another file. Idempotent. */
  close(): void {
    this.#isClosed = true
    this.#onReplaced = undefined
    clearInterval(this.#timer)
    for (const descriptor of this.#descriptors.splice(0)) closeSync(descriptor)
  }

  #openAddress(): string | undefined {
    if (process.platform !== 'linux') return undefined
    const address = `/proc/self/fd/${this.#keepOpen(this.path)}`
    try {
      const [found, own] = [address, this.path].map((path) => statSync(path, { bigint: true }))
      return found!.ino === own!.ino && found!.dev === own!.dev ? address : undefined
    } catch {
      // This system has no /proc, or this process may not use it.
      return undefined
    }
  }

  /** Windows needs no descriptor: it moves no directory with open files, and its file ids have a counter. */
  #keepOpen(path: string): number | undefined {
    if (process.platform === 'win32') return undefined
    const descriptor = openSync(path, process.platform === 'linux' ? pathOnly : constants.O_RDONLY)
    this.#descriptors.push(descriptor)
    return descriptor
  }

  #isAt(lock: string): boolean {
    try {
      const { dev, ino } = statSync(lock, { bigint: true })
      return ino === this.#identity.ino && dev === this.#identity.dev
    } catch (error) {
      // A process that has given up its rights may be unable to look.
      return hasCode(error, 'EACCES', 'EPERM')
    }
  }

  #replaced(): GoetheError {
    const error = new GoetheError(
      'GOETHE_WRITE_FAILED',
      `The directory ${this.path} was removed, moved, emptied or replaced while its log was open. This ` +
        'process writes nothing there: put the directory back, or start the program again',
    )
    const tell = this.#onReplaced
    this.#onReplaced = undefined
    tell?.(error)
    return error
  }
}
