/**
 * A directory as a bucket. A missing mount must not count as an empty bucket. So the parent must exist at first. The
 * folder `chain`, which has the log's uploads (the links), must exist from the moment that it was seen.
 *
 * A call fails with `unavailable` if a retry may help, with `placeGone` if the directory is missing but may come back,
 * and with `unusable` if somebody must correct the setup.
 */
import { randomUUID } from 'node:crypto'
import { link, mkdir, open, readFile, readdir, rm, stat, unlink } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { isGoetheError } from '@goethe/core'
import { privateDirectoryMode, replaceFile, syncDirectory, syncHandle } from '@goethe/store'
import { ChainFolder, type SeenLink } from './chain-folder.js'
import {
  type ListedObject,
  type Listing,
  type ObjectStore,
  pageObjectsMax,
  placeGone,
  unavailable,
  unusable,
} from './object-store.js'

/** Tells that an object exists, and its bytes if they are known. */
type OnFound = (name: string, bytes: Uint8Array | undefined, isWritten: boolean) => void

const chainFolder = 'chain'
/** A call on a network drive may never end. */
const deadlineMs = 60_000
/** Each such call blocks one of the four threads that the log needs for its own files. */
const overdueCallsMax = 2

export class FileObjects implements ObjectStore {
  readonly url: string
  readonly lacksClock = true
  onReplaced?: () => void
  readonly #root: string
  readonly #chain: ChainFolder
  #hasChain = false
  #overdueCalls = 0

  constructor(url: string, root: string) {
    this.url = url
    this.#root = root
    this.#chain = new ChainFolder(join(root, chainFolder), () => this.onReplaced?.())
  }

  get(name: string, signal?: AbortSignal): Promise<Buffer | undefined> {
    return this.#attempt(async (onFound) => {
      const bytes = await this.#unlessMissing(() => readFile(join(this.#root, name)))
      if (bytes !== undefined) onFound(name, bytes, false)
      return bytes
    }, signal)
  }

  create(name: string, bytes: Uint8Array): Promise<boolean> {
    // A hard link fails if the name exists, so only one of two writers creates the object.
    return this.#write(name, bytes, link)
  }

  async put(name: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
    await this.#write(name, bytes, replaceFile, signal)
  }

  delete(name: string): Promise<void> {
    return this.#attempt(() => this.#unlessMissing(() => unlink(join(this.#root, name))))
  }

  list(folder: string, after = ''): Promise<Listing> {
    return this.#attempt(async () => {
      const all = (await this.#namesIn(folder)).filter((name) => name > after).sort()
      const objects: ListedObject[] = []
      let at = 0
      for (; at < all.length && objects.length < pageObjectsMax; at++) {
        const name = all[at]!
        const found = await this.#unlessMissing(() => stat(join(this.#root, name)))
        if (found !== undefined) objects.push({ name, bytes: found.size, time: found.mtimeMs })
      }
      return { objects, hasMore: at < all.length, now: Date.now() }
    })
  }

  async #namesIn(folder: string): Promise<string[]> {
    const reading = () => readdir(join(this.#root, folder), { withFileTypes: true })
    const found: string[][] = []
    for (const entry of (await this.#unlessMissing(reading)) ?? []) {
      const name = folder + entry.name
      if (entry.name.startsWith('.') || name === 'lost+found') continue
      found.push(entry.isDirectory() ? await this.#namesIn(`${name}/`) : [name])
    }
    return found.flat()
  }

  /** An object gets its name only when it is complete and durable. */
  #write(
    name: string,
    bytes: Uint8Array,
    publish: (from: string, to: string) => Promise<void>,
    signal?: AbortSignal,
  ): Promise<boolean> {
    return this.#attempt(async (onFound) => {
      const path = join(this.#root, name)
      const fresh = join(this.#root, 'scratch', randomUUID())
      await this.#checkMounted()
      await this.#makeFolder(dirname(fresh))
      await this.#makeFolder(dirname(path))
      try {
        const file = await open(fresh, 'wx')
        try {
          await file.writeFile(bytes)
          await syncHandle(file, 'datasync')
        } finally {
          await file.close()
        }
        const isNew = await unlessExists(publish(fresh, path))
        await syncDirectory(dirname(path))
        onFound(name, isNew ? bytes : undefined, isNew)
        return isNew
      } finally {
        await rm(fresh, { force: true })
      }
    }, signal)
  }

  async #makeFolder(path: string): Promise<void> {
    if ((await this.#unlessMissing(() => stat(path))) !== undefined) return
    if (path !== this.#root) await this.#makeFolder(dirname(path))
    await unlessExists(mkdir(path, { mode: privateDirectoryMode }))
    await syncDirectory(dirname(path))
  }

  /** Tries twice, because the mount may have been gone only for the first attempt. */
  async #unlessMissing<Result>(work: () => Promise<Result>): Promise<Result | undefined> {
    for (let attempts = this.#hasChain ? 2 : 1; attempts > 0; attempts--) {
      try {
        return await work()
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
        await this.#checkMounted()
      }
    }
    return undefined
  }

  async #checkMounted(): Promise<void> {
    const needed = this.#hasChain ? join(this.#root, chainFolder) : dirname(this.#root)
    await stat(needed).catch(() => {
      if (!this.#hasChain)
        throw unusable(this.url, `the directory ${needed} does not exist; create it first`)
      const advice = 'mount it again. If it was deleted, create it, and the log sends a full copy'
      throw placeGone(this.url, `the directory ${needed} has gone; ${advice}`)
    })
  }

  /**
   * Rejects if the work may have used another directory than the log's. `#chain` compares the identity of the folder
   * `chain` before and after the work, and remembers the link that the work has read or written.
   */
  async #inOwnDirectory<Result>(work: (onFound: OnFound) => Promise<Result>): Promise<Result> {
    const begun = await this.#chain.begin()
    if (begun === 'foreign') {
      const advice = 'put it back, or open the log again to use the other one'
      throw placeGone(this.url, `another directory has taken the place of ${this.#root}; ${advice}`)
    }
    let seen: SeenLink | undefined
    const result = await work((name, bytes, isWritten) => {
      if (dirname(name) !== chainFolder) return
      this.#hasChain = true
      seen = bytes && { name: basename(name), bytes, isWritten }
    })
    if (await this.#chain.end(begun, seen)) return result
    await this.#checkMounted()
    throw unavailable(this.url, 'its directory has changed during a call')
  }

  async #attempt<Result>(
    work: (onFound: OnFound) => Promise<Result>,
    signal?: AbortSignal,
  ): Promise<Result> {
    const late = () => unavailable(this.url, 'its file system does not answer')
    if (this.#overdueCalls >= overdueCallsMax) throw late()
    const running = this.#inOwnDirectory(work)
    const { promise: overdue, reject } = Promise.withResolvers<never>()
    const giveUp = (): void => {
      this.#overdueCalls++
      void running.catch(() => undefined).then(() => this.#overdueCalls--)
      reject(late())
    }
    const timer = setTimeout(giveUp, deadlineMs).unref()
    signal?.addEventListener('abort', giveUp)
    try {
      return await Promise.race([running, overdue])
    } catch (error) {
      if (isGoetheError(error)) throw error
      const { code = '', message } = error as NodeJS.ErrnoException
      const lasts = ['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'EISDIR', 'ENOTSUP'].includes(code)
      throw (lasts ? unusable : unavailable)(this.url, message)
    } finally {
      clearTimeout(timer)
      signal?.removeEventListener('abort', giveUp)
    }
  }
}

async function unlessExists(work: Promise<unknown>): Promise<boolean> {
  try {
    await work
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}
