/** Takes the locks of a directory, opens its store, and releases both in the right order. */
import { mkdir } from 'node:fs/promises'
import { GoetheError } from '@goethe/core'
import { lockLevel } from '../directory/level-lock.js'
import { PinnedDirectory } from '../directory/pinned-directory.js'
import { privateDirectoryMode } from '../directory/private-directory.js'
import { type BorrowedLock, borrowLock } from '../leveldb/borrowed-lock.js'
import {
  type OpenFlags,
  type OpenStore,
  type StoreSettings,
  closeFiles,
  openStore,
} from '../opening/open-store.js'
import type { SegmentLevelOptions } from './segment-options.js'

type Owner = Parameters<typeof lockLevel>[0]
type Locking = Pick<SegmentLevelOptions, 'isLocked' | 'checkPath'>

export class StoreHandle {
  /** Undefined unless the store is open. */
  parts: OpenStore | undefined
  readonly settings: StoreSettings
  readonly #owner: Owner
  readonly #locking: Locking
  #borrowedLock: BorrowedLock | undefined
  #unlock: () => void = () => undefined

  constructor(owner: Owner, settings: StoreSettings, locking: Locking) {
    this.#owner = owner
    this.settings = settings
    this.#locking = locking
  }

  /** Throws GOETHE_CLOSED unless the store is open. */
  opened(): OpenStore {
    if (this.parts === undefined)
      throw new GoetheError('GOETHE_CLOSED', `The store in ${this.#owner.location} is closed`)
    return this.parts
  }

  async open(flags: OpenFlags): Promise<OpenStore> {
    const { location } = this.#owner
    const { isLocked, checkPath } = this.#locking
    checkPath?.()
    if (flags.createIfMissing)
      await mkdir(location, { recursive: true, mode: privateDirectoryMode })
    checkPath?.()
    // With `isLocked`, the caller has locked the directory. `checkPath` throws if its path leads elsewhere by now.
    if (isLocked !== true) this.#unlock = lockLevel(this.#owner)
    let directory: PinnedDirectory | undefined
    try {
      directory = new PinnedDirectory(location)
      checkPath?.()
      // Without the addon for file locks, the store has an empty LevelDB lock the directory for it.
      this.#borrowedLock = await borrowLock(directory)
      const parts = (this.parts = await openStore(directory, this.settings, flags))
      // If the directory is replaced, the store refuses all further reads and writes.
      directory.watch((error) => void parts.writer.distrust(error))
      return parts
    } catch (error) {
      await this.#release(directory)
      directory?.explain(error)
      // LevelDB's own message says that it is not open, and its cause says why.
      throw (error as Error).cause ?? error
    }
  }

  async close(): Promise<void> {
    const { parts } = this
    // A close that rejected has released everything.
    if (parts === undefined) return
    parts.directReads.close()
    try {
      await parts.upkeep.close()
    } finally {
      this.parts = undefined
      try {
        await closeFiles(parts)
      } finally {
        // An upload position may still be writing the state, through the descriptor of the directory.
        await parts.upkeep.checkpoints.settled()
        await this.#release(parts.directory)
      }
    }
  }

  async #release(directory: PinnedDirectory | undefined): Promise<void> {
    await this.#borrowedLock?.close()
    directory?.close()
    this.#unlock()
  }
}
