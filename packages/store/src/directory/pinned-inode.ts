/** A file or a directory, and the path at which it was found. */
import {
  type BigIntStats,
  type Stats,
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
  /** The same as numbers, with which a check is faster. Undefined if the file system uses more bits than they have. */
  readonly #numbers: Pick<Stats, 'dev' | 'ino'> | undefined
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
    const [dev, ino] = [Number(this.#identity.dev), Number(this.#identity.ino)]
    if (Number.isSafeInteger(dev) && Number.isSafeInteger(ino)) this.#numbers = { dev, ino }
  }

  /** Returns a path that leads to the inode wherever it is. Undefined if the system has none. */
  link(): string | undefined {
    const link = `/proc/self/fd/${this.#descriptor}`
    try {
      return this.#linksAt(link) === undefined ? undefined : link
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
      return this.#linksAt(this.#path) === 1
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
      return this.#linksAt(path) !== undefined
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

  /** The number of hard links to this inode, if the path leads to it. Throws the errors of the file system. */
  #linksAt(path: string): number | undefined {
    const own = this.#numbers ?? this.#identity
    const { dev, ino, nlink } = this.#numbers ? statSync(path) : statSync(path, exactly)
    return ino === own.ino && dev === own.dev ? Number(nlink) : undefined
  }
}
