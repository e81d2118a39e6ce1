/** A directory as a bucket. Its parent must exist, so that a missing mount does not count as empty. */
import { randomUUID } from 'node:crypto'
import { link, mkdir, open, readFile, readdir, rm, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { isGoetheError } from '@goethe/core'
import { replaceFile, syncDirectory } from '@goethe/store'
import {
  type ListedObject,
  type Listing,
  type ObjectStore,
  pageObjectsMax,
  unavailable,
  unusable,
} from './object-store.js'

export class FileObjects implements ObjectStore {
  readonly url: string
  readonly #root: string

  constructor(url: string, root: string) {
    this.url = url
    this.#root = root
  }

  get(name: string): Promise<Buffer | undefined> {
    return this.#attempt(() => this.#unlessMissing(readFile(join(this.#root, name))))
  }

  create(name: string, bytes: Uint8Array): Promise<boolean> {
    return this.#write(name, bytes, link)
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    await this.#write(name, bytes, replaceFile)
  }

  delete(name: string): Promise<void> {
    return this.#attempt(() => rm(join(this.#root, name), { force: true }))
  }

  list(folder: string, after = ''): Promise<Listing> {
    return this.#attempt(async () => {
      const names = (await this.#namesIn(folder)).filter((name) => name > after).sort()
      const objects: ListedObject[] = []
      let at = 0
      for (; at < names.length && objects.length < pageObjectsMax; at++) {
        const name = names[at]!
        const found = await this.#unlessMissing(stat(join(this.#root, name)))
        if (found !== undefined) objects.push({ name, bytes: found.size, time: found.mtimeMs })
      }
      return { objects, hasMore: at < names.length, now: Date.now() }
    })
  }

  async #namesIn(folder: string): Promise<string[]> {
    const reading = readdir(join(this.#root, folder), { withFileTypes: true })
    const names: string[][] = []
    for (const entry of (await this.#unlessMissing(reading)) ?? []) {
      const name = folder + entry.name
      if (entry.name.startsWith('.') || name === 'lost+found') continue
      names.push(entry.isDirectory() ? await this.#namesIn(`${name}/`) : [name])
    }
    return names.flat()
  }

  /** An object gets its name only when it is complete and durable. */
  #write(
    name: string,
    bytes: Uint8Array,
    publish: (from: string, to: string) => Promise<void>,
  ): Promise<boolean> {
    return this.#attempt(async () => {
      const path = join(this.#root, name)
      const fresh = join(this.#root, 'scratch', randomUUID())
      await this.#makeFolder(dirname(fresh))
      await this.#makeFolder(dirname(path))
      try {
        const file = await open(fresh, 'wx')
        try {
          await file.writeFile(bytes)
          await file.datasync()
        } finally {
          await file.close()
        }
        const isNew = await unlessExists(publish(fresh, path))
        await syncDirectory(dirname(path))
        return isNew
      } finally {
        await rm(fresh, { force: true })
      }
    })
  }

  async #makeFolder(path: string): Promise<void> {
    if ((await this.#unlessMissing(stat(path))) !== undefined) return
    if (path !== this.#root) await this.#makeFolder(dirname(path))
    await unlessExists(mkdir(path))
    await syncDirectory(dirname(path))
  }

  async #unlessMissing<Result>(work: Promise<Result>): Promise<Result | undefined> {
    try {
      return await work
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
      const parent = dirname(this.#root)
      await stat(parent).catch(() => {
        throw unusable(this.url, `the directory ${parent} does not exist; create it first`)
      })
      return undefined
    }
  }

  async #attempt<Result>(work: () => Promise<Result>): Promise<Result> {
    try {
      return await work()
    } catch (error) {
      if (isGoetheError(error)) throw error
      const { code = '', message } = error as NodeJS.ErrnoException
      const lasts = ['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'EISDIR', 'ENOTSUP'].includes(code)
      throw (lasts ? unusable : unavailable)(this.url, message)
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
