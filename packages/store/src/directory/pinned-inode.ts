/** A file or a directory, and the path at which it was found. */
import {
  type BigIntStats,
  closeSync,
  constants,
  fstatSync,
  openSync,
  readlinkSync,
  statSync,
} from 'node:fs'
import { hasCode } from '../system/files.js'

/** O_PATH of Linux needs no right to read the file. */
const pathOnly = 0o10000000
const exactly = { bigint: true } as const

export class PinnedInode {
  readonly #path: string
  readonly #address: string
  readonly #identity: BigIntStats
  /** Keeps the system from giving the inode to another file. */
  #descriptor: number | undefined
  #holders = 1

  /** `address` reaches the same file as `path`, but through a descriptor. Throws the errors of the file system. */
  constructor(path: string, address = path) {
    this.#path = path
    this.#address = address
    // Windows needs no descriptor: it moves no directory with open files, and its file ids have a counter.
    if (process.platform === 'win32') this.#identity = statSync(address, exactly)
    else {
      const flags = process.platform === 'linux' ? pathOnly : constants.O_RDONLY
      this.#descriptor = openSync(address, flags)
      this.#identity = fstatSync(this.#descriptor, exactly)
    }
  }

  /** Returns a path that leads to the inode wherever it is. Undefined if the system has none. */
  link(): string | undefined {
    const link = `/proc/self/fd/${this.#descriptor}`
    try {
      return this.#is(statSync(link, exactly)) ? link : undefined
    } catch {
      // This system has no /proc, or this process may not use it.
      return undefined
    }
  }

  isAtPath(): boolean {
    return this.#isAt(this.#path)
  }

  /** True also after its directory has moved, if the address has a descriptor. */
  isAtAddress(): boolean {
    return this.#isAt(this.#address)
  }

  /** True if the path leads to this file, and no other directory has it. It takes one system call. */
  isOnlyAtPath(): boolean {
    try {
      const found = statSync(this.#path, exactly)
      return found.nlink === 1n && this.#is(found)
    } catch {
      return false
    }
  }

  /** Keeps the inode until one more call of `close`. */
  share(): this {
    this.#holders++
    return this
  }

  close(): void {
    if (--this.#holders > 0) return
    if (this.#descriptor !== undefined) closeSync(this.#descriptor)
    this.#descriptor = undefined
  }

  #isAt(path: string): boolean {
    try {
      return this.#is(statSync(path, exactly))
    } catch (error) {
      return hasCode(error, 'EACCES', 'EPERM') && this.#hasKeptName()
    }
  }

  /** A process that has given up its rights may be unable to follow the path. Linux still tells it the name. */
  #hasKeptName(): boolean {
    try {
      return readlinkSync(`/proc/self/fd/${this.#descriptor}`) === this.#path
    } catch {
      return false
    }
  }

  #is({ dev, ino }: BigIntStats): boolean {
    return ino === this.#identity.ino && dev === this.#identity.dev
  }
}
