/** The directory of the damaged store. A repair only reads it. */
import { existsSync } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { GoetheError } from '@goethe/core'
import type { RepairReport } from '@goethe/core/repair'
import { type DirectoryLock, lockForReading } from '@goethe/directory-lock'
import { checkNotUnfinished } from '../directory/data-directory.js'
import { closeFile, openFile, readBytes, unlessMissing } from '../system/files.js'
import { PinnedDirectory, lockName } from '../directory/pinned-directory.js'
import { checkPlace } from './check-place.js'

const ofStore = /^(CURRENT|MANIFEST-\d+|segments|\d{6,}\.(log|ldb|sst))$/
const openMax = 32
const pageBytes = 4096

export class Original {
  readonly report: RepairReport = { events: 0, lost: [], unknown: [], damage: [], changes: [] }
  /** The folder of the store in `root`; empty unless it belongs to a member. */
  readonly #folder: string
  readonly #lock: DirectoryLock
  readonly #pinned: PinnedDirectory
  readonly #files = new Map<string, number>()
  readonly #damaged = new Set<string>()

  private constructor(pinned: PinnedDirectory, folder: string, lock: DirectoryLock) {
    this.#pinned = pinned
    this.#folder = folder
    this.#lock = lock
  }

  /** Keeps others from opening the log until `close`. Rejects with GOETHE_INVALID_STORE and GOETHE_LOCKED. */
  static async open(root: string): Promise<Original> {
    if ((await unlessMissing(stat(root))) === undefined) throw noLog(root)
    const pinned = new PinnedDirectory(root, { withLock: false })
    try {
      await checkNotUnfinished(pinned.path)
      const folder = relative(pinned.path, await findStore(pinned.path, root))
      for (const name of [lockName, join(folder, 'CURRENT')])
        if (existsSync(pinned.pathOf(name))) pinned.pin(name)
      const { lock, refusal } = lockForReading(pinned.path)
      if (refusal === undefined) return new Original(pinned, folder, lock)
      const holder = refusal.holder === undefined ? '' : ` in ${refusal.holder}`
      throw new GoetheError(
        'GOETHE_LOCKED',
        `The log in ${root} is open${holder}. Close it before the repair`,
      )
    } catch (error) {
      pinned.close()
      throw pinned.explain(error)
    }
  }

  /** The directory that the caller has named, without links. */
  get root(): string {
    return this.#pinned.path
  }

  /** Throws GOETHE_INVALID_STORE if the repair may have read the files of another directory. */
  check(): void {
    checkPlace(this.#pinned)
  }

  get isOfMember(): boolean {
    return this.#folder !== ''
  }

  /** Returns a path that leads to a file of the store even if its usual path leads elsewhere. Otherwise the file would count as lost. */
  pinnedPathOf(name = ''): string {
    try {
      return this.#pinned.pathOf(this.#folder, name)
    } catch (error) {
      this.check()
      throw error
    }
  }

  async list(folder: string): Promise<string[]> {
    return ((await unlessMissing(readdir(this.pinnedPathOf(folder)))) ?? []).sort()
  }

  /** Resolves with undefined if the file is missing. */
  async readAll(name: string): Promise<Buffer | undefined> {
    const found = await unlessMissing(stat(this.pinnedPathOf(name)))
    return found && this.read(name, 0, found.size)
  }

  /** One call at a time. Pages that the disk cannot read are zeros, which checksums then reveal. */
  async read(name: string, offset: number, length: number): Promise<Buffer | undefined> {
    const file = await this.#open(name)
    if (file === undefined) return undefined
    const whole = await unlessUnreadable(readBytes(file, offset, length))
    if (whole !== undefined) return whole
    this.noteDamage(name, 'The disk cannot read a part of it')
    const bytes = Buffer.alloc(length)
    for (let at = 0; at < length;) {
      const count = Math.min(pageBytes - ((offset + at) % pageBytes), length - at)
      bytes.set((await unlessUnreadable(readBytes(file, offset + at, count))) ?? [], at)
      at += count
    }
    return bytes
  }

  /** Reports the first damage of each file. */
  noteDamage(name: string, message: string): void {
    if (this.#damaged.has(name)) return
    this.#damaged.add(name)
    this.report.damage.push({ file: this.#pathOf(name), message })
  }

  noteUnknown(name: string, message: string): void {
    this.report.unknown.push({ file: this.#pathOf(name), message })
  }

  async close(): Promise<void> {
    this.#lock.release()
    this.#pinned.close()
    await this.#closeFiles()
  }

  async #closeFiles(): Promise<void> {
    for (const file of this.#files.values()) await closeFile(file)
    this.#files.clear()
  }

  async #open(name: string): Promise<number | undefined> {
    if (this.#files.has(name)) return this.#files.get(name)
    if (this.#files.size === openMax) await this.#closeFiles()
    const file = await unlessMissing(openFile(this.pinnedPathOf(name), 'r'))
    if (file !== undefined) this.#files.set(name, file)
    this.check()
    return file
  }

  #pathOf(name: string): string {
    return join(this.#folder, name)
  }
}

/** A member has its store in a folder. While a snapshot replaces it, that is `incoming` for a moment. */
async function findStore(root: string, name: string): Promise<string> {
  const namesIn = async (folder: string): Promise<string[]> =>
    (await unlessMissing(readdir(join(root, folder)))) ?? []
  if (basename(resolve(root)) === 'store' && (await namesIn('../journal')).includes('meta')) {
    const message = `${root} is a part of a cluster member: repair ${dirname(resolve(root))}`
    throw new GoetheError('GOETHE_INVALID_STORE', message)
  }
  const isReplacing = (await namesIn('.')).includes('outgoing')
  for (const folder of ['.', 'store', ...(isReplacing ? ['incoming'] : [])]) {
    if ((await namesIn(folder)).some((one) => ofStore.test(one))) return join(root, folder)
  }
  throw noLog(name)
}

function noLog(directory: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', `There is no log in ${directory}; check the path`)
}

export async function unlessUnreadable<Result>(
  reading: Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await reading
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') return undefined
    throw error
  }
}
