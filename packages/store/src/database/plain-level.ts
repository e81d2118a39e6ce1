import { mkdir } from 'node:fs/promises'
import type { GoetheError } from '@goethe/core'
import type { DirectoryLock } from '@goethe/directory-lock'
import { ClassicLevel } from 'classic-level'
import { type FileProblem, damagedTableError } from '../damage.js'
import { type TableCheck, checkLevelFiles, verifyLevelFiles } from '../leveldb/check-files.js'
import { replaceLock, unlockedAddress } from '../leveldb/lock-file.js'
import { OpenTables } from '../leveldb/open-tables.js'
import { verifyPinnedLevel } from '../leveldb/verify-pinned.js'
import { PinnedDirectory } from '../directory/pinned-directory.js'
import { privateDirectoryMode } from '../directory/private-directory.js'

type Method = (...args: unknown[]) => Promise<void>

/** abstract-level calls these methods, which the declarations of classic-level leave out. */
const classic = ClassicLevel.prototype as unknown as Record<
  '_open' | '_close' | '_put' | '_del' | '_batch' | '_clear' | 'compactRange',
  Method
> & { _chainedBatch(): { _write: Method } }

interface PlainLevelOptions {
  createIfMissing?: boolean
  /** Throws if the path no longer leads to the directory for which the caller has chosen this database. */
  checkPath?: (() => void) | undefined
}

/** The database of a directory without segments. Any `ClassicLevel` can open what it writes. */
export class PlainLevel extends ClassicLevel<Uint8Array, Uint8Array> {
  readonly #checkPath: (() => void) | undefined
  /** The directory that the path led to at the opening. Its `check` throws once it was removed or replaced. */
  #directory: PinnedDirectory | undefined
  /** Why the database has closed itself. */
  #loss: Error | undefined
  /** The first damage that a check has found. A compaction may hide it from the next check. */
  #damage: Error | undefined
  #lock: DirectoryLock | undefined

  static {
    for (const name of ['_put', '_del', '_batch', '_clear'] as const) {
      const value = function (this: PlainLevel, ...args: unknown[]): Promise<void> {
        return this.#write(() => classic[name].apply(this, args))
      }
      Object.defineProperty(this.prototype, name, { value, writable: true, configurable: true })
    }
  }

  constructor(location: string, { createIfMissing = true, checkPath }: PlainLevelOptions = {}) {
    // LevelDB's default buffer of 4 MiB makes writes of many keys slow.
    const writeBufferSize = 64 * 1024 * 1024
    super(location, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      writeBufferSize,
      createIfMissing,
    })
    this.#checkPath = checkPath
    this.hooks.postopen.add(() => new OpenTables(this).openAll(this.#directory!.pathOf()))
  }

  /** @internal The directory of the open database. */
  get directory(): PinnedDirectory {
    return this.#directory!
  }

  /** @internal Calls back if the directory is replaced or a table is damaged. Returns a function that unsubscribes. */
  onFailure(listener: (error: GoetheError) => void): () => void {
    this.on('failure', listener)
    return () => this.off('failure', listener)
  }

  /** @internal Throws if the path of the database now leads to another directory, where others may write. */
  checkPlace(): void {
    if (this.#loss !== undefined) throw this.#loss
    this.#directory?.check()
  }

  async _open(options: { createIfMissing?: boolean }): Promise<void> {
    this.#checkPath?.()
    if (options.createIfMissing)
      await mkdir(this.location, { recursive: true, mode: privateDirectoryMode })
    this.#checkPath?.()
    const directory = new PinnedDirectory(this.location)
    try {
      this.#checkPath?.()
      const address = unlockedAddress(directory)
      await checkLevelFiles(address)
      await classic._open.call(at(this, address), options)
      directory.pin('CURRENT')
      this.#lock = replaceLock(directory)
    } catch (error) {
      await classic._close.call(this)
      directory.close()
      throw directory.explain(error)
    }
    this.#directory = directory
    this.#loss = undefined
    this.#damage = undefined
    directory.watch((error) => void this.#stop(error))
  }

  #stop(error: Error): Error {
    this.#loss = error
    void Promise.resolve().then(() => {
      this.emit('failure', error)
      // Reads can start a compaction too.
      this.close().catch(() => undefined)
    })
    return error
  }

  async _close(): Promise<void> {
    await classic._close.call(this)
    this.#lock?.release()
    this.#directory?.close()
    this.#directory = undefined
  }

  /** @internal */
  _chainedBatch(): object {
    const batch = classic._chainedBatch.call(this)
    const write = batch._write
    batch._write = (options) => this.#write(() => write.call(batch, options))
    return batch
  }

  /** Rejects with GOETHE_CORRUPT instead of giving a damaged table a valid checksum. */
  override async compactRange(start: unknown, end: unknown, options?: object): Promise<void> {
    if (this.#directory !== undefined) {
      const encoding = this.keyEncoding(
        (options as { keyEncoding?: 'view' })?.keyEncoding ?? 'view',
      )
      const bytesOf = (key: unknown): Buffer => Buffer.from(encoding.encode(key as Uint8Array))
      const compacted = [bytesOf(start), bytesOf(end)] as const
      await this.checkTables({ compacted })
    }
    return this.#write(() => classic.compactRange.call(this, start, end, options))
  }

  /** @internal Rejects with GOETHE_CORRUPT and closes the database if a table is damaged, or was since the opening. */
  async checkTables(check?: TableCheck): Promise<void> {
    const directory = this.#directory
    if (this.#damage !== undefined) throw this.#stop(this.#damage)
    if (directory === undefined) return
    for await (const { message } of verifyPinnedLevel(directory, check)) {
      // The files of another directory are no damage.
      directory.check()
      throw this.#stop((this.#damage = damagedTableError(message)))
    }
  }

  /** Yields the damage in the files of LevelDB. */
  async *verifyFiles(): AsyncGenerator<FileProblem> {
    const directory = this.#directory
    directory?.checkDirectory()
    const problems = directory ? verifyPinnedLevel(directory) : verifyLevelFiles(this.location)
    for await (const problem of problems) {
      directory?.checkDirectory()
      this.#damage ??= damagedTableError(problem.message)
      yield problem
    }
  }

  /** A write may make LevelDB create files, so the check comes before it too. */
  async #write(write: () => Promise<void>): Promise<void> {
    const directory = this.#directory
    directory?.check()
    try {
      await write()
    } catch (error) {
      throw directory?.explain(error) ?? error
    } finally {
      directory?.check()
    }
  }
}

/** Returns the database as it would be with another location, which classic-level keeps under a symbol. */
function at(level: PlainLevel, location: string): object {
  const key = Object.getOwnPropertySymbols(level).find((one) => one.description === 'location')
  return key === undefined
    ? level
    : (Object.create(level, { [key]: { value: location } }) as object)
}
