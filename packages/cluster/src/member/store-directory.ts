/**
 * The directory of a member's store, and how a snapshot replaces the store.
 *
 *     store/       what readers see
 *     incoming/    a snapshot that is being fetched, or is complete and about to replace the store
 *     outgoing/    the replaced store, until the journal begins after the snapshot too
 *
 * The member locks its directory as long as it runs. It also locks the store in it as every log
 * does, so that nobody opens the store on its own. A snapshot is complete once it has the note of
 * its last applied entry, which is written last. When the directory is opened, this completes or
 * removes what a crash has left unfinished.
 */
import { existsSync } from 'node:fs'
import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { type Database, GoetheError } from '@goethe/core'
import type { DirectoryLock } from '@goethe/directory-lock'
import { AppliedStore } from '../applied-store.js'
import type { Position } from '../replica/position.js'
import { ownDirectory } from './owned-directory.js'
import type { SnapshotChunk } from './snapshot-source.js'
import { syncDirectory, syncStoreFiles } from './store-files.js'

export interface StoreDirectoryOptions {
  readonly directory: string
  /** Creates the database for a path without opening it. */
  database(path: string): Database
}

export class StoreDirectory {
  readonly #options: StoreDirectoryOptions
  readonly #lock: DirectoryLock
  #current: LockedStore
  #isReplaced: boolean

  private constructor(
    options: StoreDirectoryOptions,
    lock: DirectoryLock,
    current: LockedStore,
    isReplaced: boolean,
  ) {
    this.#options = options
    this.#lock = lock
    this.#current = current
    this.#isReplaced = isReplaced
  }

  /** Opens the store, or creates an empty one. Rejects with GOETHE_CORRUPT, GOETHE_LOCKED. */
  static async open(options: StoreDirectoryOptions): Promise<StoreDirectory> {
    const { store, incoming, outgoing } = paths(options.directory)
    const lock = ownDirectory(options.directory)
    try {
      // The crash came between the two renames of `replace`, so the snapshot is complete.
      if (!existsSync(store) && existsSync(incoming) && existsSync(outgoing)) {
        await rename(incoming, store)
        await syncDirectory(options.directory)
      }
      const current = await LockedStore.open(store, options)
      try {
        // Only now is it certain that no other process uses these files.
        await rm(incoming, { recursive: true, force: true })
      } catch (error) {
        await current.close()
        throw error
      }
      lock.noteHolder()
      return new StoreDirectory(options, lock, current, existsSync(outgoing))
    } catch (error) {
      lock.release()
      throw error
    }
  }

  /**
   * Whether a snapshot has replaced the store while the journal may still belong to the old one.
   * The disk remembers this until `settle`.
   */
  get isReplaced(): boolean {
    return this.#isReplaced
  }

  get current(): AppliedStore {
    return this.#current.store
  }

  /** Writes a snapshot beside the store. Resolves with the last entry in it, once it is durable. */
  async receive(chunks: AsyncIterable<SnapshotChunk>): Promise<Position> {
    const { incoming } = paths(this.#options.directory)
    await rm(incoming, { recursive: true, force: true })
    const fresh = storeAt(incoming, this.#options)
    await fresh.open()
    try {
      return await fresh.restore(chunks)
    } finally {
      await fresh.close()
    }
  }

  /** Replaces the store with the snapshot that was received, and opens it. */
  async replace(): Promise<void> {
    const { directory } = this.#options
    const { store, incoming, outgoing } = paths(directory)
    await this.#current.close()
    await rename(store, outgoing)
    await rename(incoming, store)
    await syncDirectory(directory)
    this.#isReplaced = true
    this.#current = await LockedStore.open(store, this.#options)
  }

  /** The journal now begins after the snapshot. Resolves once the disk will remember this. */
  async settle(): Promise<void> {
    if (!this.#isReplaced) return
    const { directory } = this.#options
    await rm(paths(directory).outgoing, { recursive: true, force: true })
    await syncDirectory(directory)
    this.#isReplaced = false
  }

  async close(): Promise<void> {
    // What is not durable is applied again after the next start, so a failed flush is no reason to
    // stay open.
    await this.current.flush().catch(() => undefined)
    try {
      await this.#current.close()
    } finally {
      this.#lock.release()
    }
  }
}

/** The open store of a member, and the lock that keeps logs out of its directory. */
class LockedStore {
  private constructor(
    readonly store: AppliedStore,
    readonly lock: DirectoryLock,
  ) {}

  static async open(path: string, options: StoreDirectoryOptions): Promise<LockedStore> {
    const lock = ownDirectory(path)
    try {
      const store = storeAt(path, options)
      await store.open().catch(throwLocked)
      lock.noteHolder()
      return new LockedStore(store, lock)
    } catch (error) {
      lock.release()
      throw error
    }
  }

  async close(): Promise<void> {
    try {
      await this.store.close()
    } finally {
      this.lock.release()
    }
  }
}

function throwLocked(error: unknown): never {
  const { code, message } = error as { code?: string; message?: string }
  if (code !== 'LEVEL_LOCKED') throw error
  throw new GoetheError(
    'GOETHE_LOCKED',
    `Another process already runs a member in this directory: ${message}`,
    { cause: error },
  )
}

function storeAt(path: string, { database }: StoreDirectoryOptions): AppliedStore {
  return new AppliedStore(database(path), () => syncStoreFiles(path))
}

function paths(directory: string) {
  return {
    store: join(directory, 'store'),
    incoming: join(directory, 'incoming'),
    outgoing: join(directory, 'outgoing'),
  }
}
