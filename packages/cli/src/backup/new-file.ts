import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { type FileHandle, open, readlink, rm, stat } from 'node:fs/promises'
import { dirname, isAbsolute, sep } from 'node:path'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { keepMode, modeToCreate } from '../output/file-modes.js'

/**
 * Writes a file that exists either completely or not at all. It has a temporary name until all of
 * it is on disk.
 */
export class NewFile {
  readonly #handle: FileHandle
  readonly #partial: string
  #done = false
  /** True once `finish` has checked that the temporary name still leads to this file. */
  #wasNameChecked = false

  private constructor(handle: FileHandle, partial: string) {
    this.#handle = handle
    this.#partial = partial
  }

  static async create(path: string): Promise<NewFile> {
    const partial = `${path}.partial`
    try {
      // Another command may still write this file. It then fails, and the two do not mix their bytes.
      await rm(partial, { force: true })
      return new NewFile(await open(partial, 'wx', await modeToCreate(path)), partial)
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException
      if (code === 'ENOENT' || code === 'ENOTDIR') {
        throw new Failure(`${path} cannot be written: there is no directory ${dirname(path)}`, {
          advice: 'Create or mount the directory, or pass another path',
          cause,
        })
      }
      throw new Failure(`${partial} cannot be written: ${(cause as Error).message}`, { cause })
    }
  }

  async write(chunk: Uint8Array): Promise<void> {
    for (let written = 0; written < chunk.length;) {
      written += (await this.#handle.write(chunk, written)).bytesWritten
    }
  }

  /** Tells whether another file has the same bytes as this one so far. */
  async equals(path: string): Promise<boolean> {
    if ((await stat(path)).size !== (await this.#handle.stat()).size) return false
    return (await hashOf(path)) === (await hashOf(this.#partial))
  }

  /** Waits until the file is on disk, and then gives it its name. `freeName` runs just before that. */
  async finish(path: string, freeName?: () => Promise<void>): Promise<void> {
    const { replaceFile, syncDirectory, syncHandle } = await import('@goethe/server/store')
    await keepMode(this.#handle, path)
    await syncHandle(this.#handle)
    if (!(await this.#hasItsName())) {
      throw new Failure(`${this.#partial} was removed, moved or replaced while it was written`, {
        advice: 'Run the command again',
      })
    }
    this.#wasNameChecked = true
    await this.#handle.close()
    await freeName?.()
    await replaceFile(this.#partial, path)
    this.#done = true
    // A directory may allow new files, but no reading.
    await syncDirectory(dirname(path)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EACCES' && error.code !== 'EPERM') throw error
    })
  }

  /** Removes the temporary file, unless `finish` has renamed it. */
  async close(): Promise<void> {
    if (this.#done) return
    const isOwn = this.#wasNameChecked || (await this.#hasItsName())
    await this.#handle.close()
    if (isOwn) await rm(this.#partial, { force: true })
  }

  /** Whether the temporary name still leads to this file. If the directory was replaced, it may name another backup. */
  async #hasItsName(): Promise<boolean> {
    const own = await this.#handle.stat({ bigint: true })
    const found = await stat(this.#partial, { bigint: true }).catch(() => undefined)
    return found?.ino === own.ino && found.dev === own.dev
  }
}

async function hashOf(path: string): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer)
  return hash.digest('hex')
}

/** Where the file has to go that a user has named. A `NewFile` must not take the place of a link, a pipe or a device. */
export async function fileAt(path: string): Promise<string> {
  const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ELOOP') throw new Failure(`${path} is a loop of symbolic links`)
  })
  if (found?.isFile() === false) {
    throw new Failure(`${path} is not a regular file`, {
      advice: 'Pass the name of a file, or write to standard output',
      exitCode: exitCode.wrongUsage,
    })
  }
  const target = await readlink(path).catch(() => undefined)
  if (target === undefined) return path
  // The system resolves `..` in the target, which `join` would remove first.
  return fileAt(isAbsolute(target) ? target : `${dirname(path)}${sep}${target}`)
}
