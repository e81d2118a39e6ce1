/**
 * The directory of a member's store, and how a snapshot replaces the store.
 *
 *     store/       what readers see
 *     incoming/    a snapshot that is being fetched, or is complete and about to replace the store
 *     healed/      the same for a copy that a damaged member fetches while it goes on working
 *     outgoing/    the replaced store, until the journal begins after the snapshot too
 *
 * The member locks its directory as long as it runs. It also locks the store in it as every log
 * does, so that nobody opens the store on its own. A snapshot is complete once it has the note of
 * its last applied entry, which is written last. When the directory is opened, this completes or
 * removes what a crash has left unfinished.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Database, GoetheError } from '@goethe/core'
import type { DirectoryLock } from '@goethe/directory-lock'
import { PinnedDirectory, isDamage, replaceFile, syncDirectory } from '@goethe/store'
import { AppliedStore } from '../applied-store.js'
import type { JournalPosition } from '../replica/position.js'
import { ownDirectory } from './owned-directory.js'
import { SnapshotProof } from './snapshot-proof.js'
import type { SnapshotChunk } from '../snapshot-source.js'
import { removeFolder } from './remove-folder.js'

export interface StoreDirectoryOptions {
  readonly directory: string
  /** Creates the database for a path without opening it. `member` is the directory around that path. */
  database(path: string, member: PinnedDirectory): Database
}

type CopyFolder = 'incoming' | 'healed'

interface ReceiveOptions {
  /** Default `incoming`. */
  readonly folder?: CopyFolder
  /** Rejects if the copy must not replace the store. */
  check?(copy: AppliedStore): Promise<void>
}

export class StoreDirectory {
  /** The directory of the member. Whatever changes files there takes their paths from it. */
  readonly pinned: PinnedDirectory
  readonly #options: StoreDirectoryOptions
  readonly #lock: DirectoryLock
  #current: LockedStore
  #isReplaced: boolean
  #onLost: ((error: GoetheError) => void) | undefined

  private constructor(
    options: StoreDirectoryOptions,
    pinned: PinnedDirectory,
    lock: DirectoryLock,
    current: LockedStore,
    isReplaced: boolean,
  ) {
    this.#options = options
    this.pinned = pinned
    this.#lock = lock
    this.#current = current
    this.#isReplaced = isReplaced
  }

  /** Opens the store, or creates an empty one. Rejects with GOETHE_CORRUPT, GOETHE_LOCKED. */
  static async open(options: StoreDirectoryOptions): Promise<StoreDirectory> {
    const lock = ownDirectory(options.directory)
    let pinned: PinnedDirectory | undefined
    try {
      pinned = new PinnedDirectory(options.directory)
      const { store, incoming, healed, outgoing } = paths(pinned.pathOf())
      // The crash came between the two renames of `replace`, so the snapshot is complete.
      if (!existsSync(store) && existsSync(incoming) && existsSync(outgoing)) {
        await replaceFile(incoming, store)
        await syncDirectory(pinned.pathOf())
      }
      const current = await LockedStore.open(pinned, options)
      try {
        // An empty store would pass for a snapshot, and the member would forget its journal.
        if (existsSync(outgoing) && current.store.applied.lsn === 0) {
          throw new GoetheError(
            'GOETHE_CORRUPT',
            'The snapshot that has replaced the store is missing',
          )
        }
        // Only now is it certain that no other process uses these files.
        await removeFolder(incoming)
        await removeFolder(healed)
      } catch (error) {
        await current.close()
        throw error
      }
      lock.noteHolder()
      return new StoreDirectory(options, pinned, lock, current, existsSync(outgoing))
    } catch (error) {
      pinned?.close()
      lock.release()
      throw pinned?.explain(error) ?? error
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

  /** Calls back when somebody else has moved or replaced the files of the member, or those of its store. */
  watch(onLost: (error: GoetheError) => void): void {
    this.#onLost = onLost
    this.pinned.watch(onLost)
    this.#watchStore()
  }

  #watchStore(): void {
    const store = this.current
    store.root.onFailure?.((error) => {
      // The member replaces a damaged store with a snapshot.
      if (isDamage(error)) store.noteDamage(error)
      else this.#onLost?.(error)
    })
  }

  /**
   * Writes a snapshot beside the store. Resolves with the last entry in it, once it is durable and was read
   * back. A snapshot that fails takes no space.
   */
  async receive(
    chunks: AsyncIterable<SnapshotChunk>,
    { folder = 'incoming', check }: ReceiveOptions = {},
  ): Promise<JournalPosition> {
    await this.discard(folder)
    const proof = new SnapshotProof()
    try {
      const applied = await this.withCopy(folder, (copy) => copy.restore(proof.observe(chunks)))
      await this.withCopy(folder, async (copy) => {
        await proof.check(copy)
        await check?.(copy)
      })
      return applied
    } catch (error) {
      await this.discard(folder).catch(() => undefined)
      throw error
    }
  }

  /** Opens a copy beside the store for as long as `use` runs. */
  async withCopy<Result>(
    folder: CopyFolder,
    use: (copy: AppliedStore) => Promise<Result>,
  ): Promise<Result> {
    const copy = storeAt(pathForStore(this.pinned, folder), this.pinned, this.#options)
    try {
      await copy.open()
      return await use(copy)
    } finally {
      await copy.close()
    }
  }

  async discard(folder: CopyFolder): Promise<void> {
    await removeFolder(this.pinned.pathOf(folder))
  }

  /** Replaces the store with the snapshot that was received, and opens it. */
  async replace(folder: CopyFolder = 'incoming'): Promise<void> {
    const directory = this.pinned.pathOf()
    const { store, incoming, outgoing } = paths(directory)
    if (folder !== 'incoming') {
      await removeFolder(incoming)
      await replaceFile(join(directory, folder), incoming)
    }
    await syncDirectory(directory)
    // A damaged store may fail to write its last checkpoint, which nobody needs.
    await this.#current.close().catch(() => undefined)
    this.pinned.check()
    await replaceFile(store, outgoing)
    await syncDirectory(directory)
    await replaceFile(incoming, store)
    await syncDirectory(directory)
    this.#isReplaced = true
    this.#current = await LockedStore.open(this.pinned, this.#options)
    this.#watchStore()
  }

  /** The journal now begins after the snapshot. Resolves once the disk will remember this. */
  async settle(): Promise<void> {
    if (!this.#isReplaced) return
    const directory = this.pinned.pathOf()
    await removeFolder(paths(directory).outgoing)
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
      this.pinned.close()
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

  static async open(pinned: PinnedDirectory, options: StoreDirectoryOptions): Promise<LockedStore> {
    const path = pathForStore(pinned, 'store')
    const lock = ownDirectory(path)
    let store: AppliedStore | undefined
    try {
      store = storeAt(path, pinned, options)
      await store.open().catch(throwLocked)
      lock.noteHolder()
      return new LockedStore(store, lock)
    } catch (error) {
      // The database is open if only its notes are damaged.
      await store?.close().catch(() => undefined)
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
    `Another process already runs a member in this directory: ${message}; give each member its own directory`,
    { cause: error },
  )
}

/** A store pins its own folder, so it gets a path that people can read. */
function pathForStore(pinned: PinnedDirectory, folder: string): string {
  pinned.check()
  return join(pinned.path, folder)
}

function storeAt(
  path: string,
  pinned: PinnedDirectory,
  { database }: StoreDirectoryOptions,
): AppliedStore {
  return new AppliedStore(database(path, pinned))
}

function paths(directory: string) {
  return {
    store: join(directory, 'store'),
    incoming: join(directory, 'incoming'),
    healed: join(directory, 'healed'),
    outgoing: join(directory, 'outgoing'),
  }
}
