/**
 * Lets a process read a log in a directory that it must not write. LevelDB writes at each opening, and so does the
 * recovery after a crash. Both work in a temporary directory, which has links to the large files and copies of the others.
 */
import { accessSync, constants, rmSync } from 'node:fs'
import { chmod, copyFile, mkdir, mkdtemp, readdir, realpath, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, parse } from 'node:path'
import { GoetheError } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import { type DirectoryLock, lockForReading } from '@goethe/directory-lock'
import type { FileProblem } from '../damage.js'
import { absolutePath } from '../directory/absolute-path.js'
import { isAnybodys } from '../directory/data-directory.js'
import { isRunName } from '../format/run-format.js'
import { hasCode, unlessMissing } from '../system/files.js'
import { otherUserError } from '../directory/other-user.js'
import { PinnedDirectory } from '../directory/pinned-directory.js'
import { segmentNumber } from '../segments/segment.js'
import { readState } from '../format/store-state.js'

/** Locks, sockets and LevelDB's file of messages are not part of the log. */
const ofLog = /^(CURRENT|MANIFEST-\d+|\d+\.(log|ldb|sst)|goethe\.(durable|upgrade))$/

interface OpenedDatabase {
  verifyFiles(): AsyncGenerator<FileProblem, void, undefined>
  once(event: 'closed', listener: () => void): unknown
}

/** True if the file or directory exists, and a mount or its permissions keep this process from writing it. */
export function isUnwritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK)
    return false
  } catch (error) {
    return hasCode(error, 'EROFS', 'EACCES', 'EPERM')
  }
}

/** True if a reader cannot write the directory or its files, or if new files would lock its user out. */
export function needsCopy(directory: string): boolean {
  if (isUnwritable(directory) || isUnwritable(join(directory, 'LOCK'))) return true
  return otherUserError(directory, { evenIfEmpty: false }) !== undefined && !isUnwritable(tmpdir())
}

export class WorkingCopy {
  /** It ends with the path of the original, so that each message about a file names the original too. */
  readonly path: string
  /** The links lead through it, so they never reach another directory at its path. */
  readonly #original: PinnedDirectory
  readonly #temporary: string
  readonly #lock: DirectoryLock
  readonly #remove = (): void => this.remove()

  private constructor(original: string, temporary: string, lock: DirectoryLock) {
    this.path = join(temporary, original.slice(parse(original).root.length))
    this.#original = new PinnedDirectory(original, { withLock: false })
    this.#temporary = temporary
    this.#lock = lock
    process.once('exit', this.#remove)
  }

  /**
   * Keeps writers out of the original until `remove`. Without `mayLink` it copies all files. Rejects with
   * GOETHE_LOCKED and GOETHE_INVALID_STORE.
   */
  static async of(directory: string, { mayLink }: { mayLink: boolean }): Promise<WorkingCopy> {
    let lock: DirectoryLock | undefined
    let copy: WorkingCopy | undefined
    try {
      const original = absolutePath(directory)
      lock = lockOf(original)
      const temporary = await mkdtemp(join(await realpath(tmpdir()), 'goethe-read-'))
      copy = new WorkingCopy(original, temporary, lock)
      await copy.#fill(mayLink)
      return copy
    } catch (cause) {
      if (copy !== undefined) copy.#original.explain(cause)
      lock?.release()
      copy?.remove()
      if (cause instanceof GoetheError) throw cause
      throw new GoetheError(
        'GOETHE_INVALID_STORE',
        `The log in ${directory} cannot be read: ${(cause as Error).message}. A read-only directory needs ` +
          'permission to read its files, and room in the temporary directory (TMPDIR)',
        { cause },
      )
    }
  }

  /** Lasts as long as the database of the copy, whose checks then name the files of the original. */
  serve(database: OpenedDatabase): void {
    const verifyFiles = database.verifyFiles.bind(database)
    const named = (text: string): string => this.#named(text)
    database.verifyFiles = async function* () {
      for await (const problem of verifyFiles())
        yield { ...problem, file: named(problem.file), message: named(problem.message) }
    }
    database.once('closed', this.#remove)
  }

  /** Puts the path of the original into the message of an error. */
  explain(error: unknown): unknown {
    if (isError(error)) error.message = this.#named(error.message)
    return error
  }

  /** Idempotent. */
  remove(): void {
    process.off('exit', this.#remove)
    rmSync(this.#temporary, { recursive: true, force: true })
    this.#original.close()
    this.#lock.release()
  }

  #named(text: string): string {
    return text.replaceAll(this.path, () => this.#original.path)
  }

  async #fill(mayLink: boolean): Promise<void> {
    await mkdir(this.path, { recursive: true })
    for (const name of await readdir(this.#original.pathOf())) {
      if (ofLog.test(name)) await this.#add(name, mayLink && /\.(ldb|sst)$/.test(name))
    }
    const folder = this.#original.pathOf('segments')
    const names = await unlessMissing(readdir(folder))
    if (names === undefined) return
    await mkdir(join(this.path, 'segments'))
    // The opening reports a damaged state. It continues an erasure, and cuts the segments behind the checkpoint.
    const state = await readState(folder).catch(() => undefined)
    const firstChanged = state?.mustErase ? 0 : (state?.flushed.segment ?? Infinity)
    // `isAnybodys` is true for the operating system's files. A run is a file of the event index, and never changes.
    for (const name of names.filter((one) => !isAnybodys(one))) {
      const isSealed = isRunName(name) || (segmentNumber(name) ?? Infinity) < firstChanged
      await this.#add(join('segments', name), mayLink && isSealed)
    }
  }

  /**
   * Nothing may change a read-only directory, so this links only those of its files that the process cannot write.
   * In another directory, the opening may correct a flipped bit through a link. That file keeps its user.
   */
  async #add(name: string, mayLink: boolean): Promise<void> {
    const [from, to] = [this.#original.pathOf(name), join(this.path, name)]
    const mayChange = !isUnwritable(this.#original.pathOf())
    if (mayLink && (mayChange || isUnwritable(from))) return symlink(from, to)
    await copyFile(from, to, constants.COPYFILE_FICLONE)
    await chmod(to, 0o600)
  }
}

function lockOf(directory: string): DirectoryLock {
  const { lock, refusal } = lockForReading(directory)
  if (refusal === undefined) return lock
  const holder = refusal.holder === undefined ? '' : ` in ${refusal.holder}`
  throw new GoetheError(
    'GOETHE_LOCKED',
    `The log in ${directory} is open${holder}. This process may not write the directory, so it can read the log only while the log is closed`,
  )
}
